using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Cluster;

public sealed class LeasesAndNewsTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private readonly MainDatabase database = new(
        Options.Create(
            new StorageOptions
            {
                Kind = StorageKind.Postgres,
                ConnectionString = PostgresServer.NewDatabase(),
                Folder = Path.GetTempPath(),
            }
        )
    );

    [Fact]
    public async Task A_lease_has_one_holder_and_passes_on_when_his_line_breaks()
    {
        await using Leases one = new(database, Named("one")),
            two = new(database, Named("two"));
        var first = (await one.TryTake("log", default)).ShouldNotBeNull();
        (await one.TryTake("log", default)).ShouldBeNull();
        (await two.TryTake("log", default)).ShouldBeNull();
        await using (var other = await two.TryTake("facts", default))
            other.ShouldNotBeNull();
        (await one.TryTake("facts", default)).ShouldNotBeNull();

        var waiting = two.Hold("log", _ => Task.CompletedTask, default);
        waiting.IsCompleted.ShouldBeFalse();
        await Cut("qingjian one leases");
        await waiting.WaitAsync(Patience);
        await Should.ThrowAsync<TaskCanceledException>(() => Task.Delay(Patience, first.Lost));
        (await one.TryTake("log", default)).ShouldBeNull("its work has not ended yet");
        await first.DisposeAsync();
        (await one.TryTake("log", default)).ShouldNotBeNull();
    }

    [Fact]
    public async Task News_reaches_the_others_and_a_broken_line_makes_them_look_at_everything()
    {
        using ClusterNotifications one = new(database, Named("one"), NullLogger<ClusterNotifications>.Instance),
            two = new(database, Named("two"), NullLogger<ClusterNotifications>.Instance);
        var heard = Channel.CreateUnbounded<string?>();
        two.On("live.", topic => heard.Writer.TryWrite(topic));
        Task<string?> Next() => heard.Reader.ReadAsync().AsTask().WaitAsync(Patience);
        await Task.WhenAll(one.StartAsync(default), two.StartAsync(default));
        (await Next()).ShouldBeNull();

        two.Notify("live.own");
        one.Notify("law");
        one.Notify("live.orders");
        (await Next()).ShouldBe("orders");

        await Cut("qingjian % news");
        (await Next()).ShouldBeNull();
        one.Notify("live.clues");
        (await Next()).ShouldBe("clues");
        await Task.WhenAll(one.StopAsync(default), two.StopAsync(default));
    }

    private static Node Named(string name) => new(Options.Create(new ClusterOptions { Roles = NodeRoles.Worker, Name = name }));

    private async Task Cut(string sessions)
    {
        await using var cut = database.Postgres.CreateCommand(
            "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE application_name LIKE $1 AND datname = current_database()"
        );
        cut.Parameters.Add(new() { Value = sessions });
        await cut.ExecuteNonQueryAsync();
    }

    public void Dispose() => database.Dispose();
}
