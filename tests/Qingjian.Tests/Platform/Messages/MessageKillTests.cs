using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.EvidenceLog;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>The real program, killed between the commit of an action and the sending of its message.</summary>
[Trait("run", "long")]
public sealed class MessageKillTests : IDisposable
{
    private readonly EvidenceInstallation installation = new(StorageKind.Embedded);

    public void Dispose() => installation.Dispose();

    [Fact]
    public async Task A_kill_between_commit_and_sending_loses_nothing()
    {
        var port = Ports.Free();
        await installation.Start(run: false);
        await installation.InScope(async db =>
        {
            db.Channels.Add(
                new MessageChannel
                {
                    Id = "c1",
                    Kind = ChannelKind.WeCom,
                    Name = "群",
                    Enabled = true,
                    Settings = new(Url: $"http://127.0.0.1:{port}/robot"),
                    ChangedBy = "测试",
                }
            );
            db.Subscriptions.Add(
                new MessageSubscription
                {
                    Id = "s1",
                    ChannelId = "c1",
                    Level = "group",
                    Division = "6110",
                    Contact = "群",
                    Address = "",
                    LeastLevel = "",
                }
            );
            await db.Commit(
                new AuditRecord("test.notice", "order", "1", "测试").Publish(new OutsideNotice("order.issued", "red", "督-1", "611002", null, [])),
                default
            );
            return 0;
        });
        // Killed right after the commit: no handler has received the event yet.
        await installation.Stop(crash: true);

        using (var program = Start())
        {
            await Until(program, () => Task.FromResult(Attempts() > 0));
            program.Kill();
            await program.WaitForExitAsync();
        }

        using var web = new WebReceiver(port);
        using (var program = Start())
        {
            await Until(program, () => Task.FromResult(!web.Calls.IsEmpty));
            program.Kill();
            await program.WaitForExitAsync();
        }
        web.Calls.Select(call => call.Body).Distinct().ShouldHaveSingleItem().ShouldContain("督-1");
    }

    private long Attempts()
    {
        using var connection = new SqliteConnection($"Data Source={Path.Combine(installation.Folder, "house.db")};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT COALESCE(MAX(attempts), 0) FROM platform_outside_message WHERE fault IS NOT NULL";
        return (long)command.ExecuteScalar()!;
    }

    private static async Task Until(Process program, Func<Task<bool>> reached)
    {
        var begun = Stopwatch.StartNew();
        while (!await reached())
        {
            program.HasExited.ShouldBeFalse("the program ended by itself");
            begun.Elapsed.ShouldBeLessThan(TimeSpan.FromMinutes(30));
            await Task.Delay(100);
        }
    }

    private Process Start()
    {
        string[] settings = [.. installation.Settings.Where(s => s.Value is not null).Select(s => $"--{s.Key}={s.Value}")];
        return Process.Start(
            new ProcessStartInfo(
                "dotnet",
                [
                    Path.Combine(AppContext.BaseDirectory, "Qingjian.Host.dll"),
                    .. settings,
                    "--Urls=http://127.0.0.1:0",
                    "--Gateway:Address=127.0.0.1",
                    "--Gateway:Port=0",
                    "--Messages:Networks=127.0.0.1",
                    "--Backup:OffForTests=true",
                    "--Messages:RetrySeconds:0=1",
                    "--Logging:LogLevel:Default=Error",
                ]
            )
        )!;
    }
}
