using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Events;

/// <summary>An event whose handler fails is delivered again until it is handled, holds up no other event, and is shown to the operator.</summary>
[Drives(typeof(PendingEvents))]
public abstract class WaitingFactTests(HostFixture host)
{
    private const string Notice = "Qingjian.Platform.Messages.OutsideNotice";
    private const string Unreadable = """{"nothing":"of a notice"}""";

    [Fact]
    public async Task A_fact_that_an_older_version_gave_up_is_taken_up_again()
    {
        var position = await Write(1, "Qingjian.Registry.Contract.SourceChanged", """{"enterpriseId":"e","outletId":null,"monitorId":null}""", attempts: 20);
        await host.DeliverEvents();
        (await Fact(position)).ToldAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task Many_facts_that_fail_do_not_hold_up_a_new_one()
    {
        await Write(150, Notice, Unreadable, attempts: 3);
        var position = await Write(1, "Qingjian.Registry.Contract.SourceChanged", """{"enterpriseId":"e","outletId":null,"monitorId":null}""");
        await host.Services.GetRequiredService<Dispatcher>().DeliverPending(default);
        (await Fact(position)).ToldAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task The_operator_sees_what_failed_and_has_it_done_at_once()
    {
        var position = await Write(1, Notice, Unreadable);
        await host.DeliverEvents();
        using var administrator = await host.As(Role.SystemAdministrator);
        var row = (await Listed(administrator)).Single(each => each.GetProperty("id").GetInt64() == position);
        row.GetProperty("undone").GetString().ShouldBe("生成外发消息");
        row.GetProperty("attempts").GetInt32().ShouldBe(1);
        row.GetProperty("fault").GetString().ShouldNotBeNull().ShouldContain("JsonException");

        await Mend(position, """{"kind":"order.issued","level":"red","number":"督-1","division":"611002","enterpriseId":null,"to":[]}""");
        (await administrator.PostAsync($"/api/facts/{position}/retry", null)).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        await host.DeliverEvents();
        (await Fact(position)).ToldAt.ShouldNotBeNull();
        (await Listed(administrator)).ShouldNotContain(each => each.GetProperty("id").GetInt64() == position);
        var again = await administrator.PostAsync($"/api/facts/{position}/retry", null);
        (await again.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("code").GetString().ShouldBe("fact-done");
        (await administrator.PostAsync("/api/facts/999999/retry", null)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    private static async Task<List<JsonElement>> Listed(HttpClient client) =>
        [.. (await client.GetFromJsonAsync<JsonElement>("/api/facts?sort=-since&size=200")).GetProperty("items").EnumerateArray()];

    private Task<OutboxRow> Fact(long position) =>
        host.InScope(services => services.GetRequiredService<PlatformDb>().Outbox.AsNoTracking().SingleAsync(row => row.Position == position));

    private Task<int> Mend(long position, string content) =>
        host.InScope(services =>
            services
                .GetRequiredService<PlatformDb>()
                .Outbox.Where(row => row.Position == position)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Content, content))
        );

    /// <summary>Puts facts into the outbox, due now; returns the position of the last.</summary>
    private Task<long> Write(int count, string type, string content, int attempts = 0) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<PlatformDb>();
            var now = host.Clock.GetUtcNow();
            var rows = Enumerable
                .Range(0, count)
                .Select(_ => new OutboxRow
                {
                    Type = type,
                    Content = content,
                    At = now,
                    Attempts = attempts,
                    NextAt = attempts > 0 ? now : null,
                })
                .ToList();
            db.AddRange(rows);
            await db.Commit(new AuditRecord("test.fact", "fact", "test", "测试事实"), default);
            return rows[^1].Position;
        });
}

[Trait("run", "quick")]
public sealed class WaitingFactsOnSqlite(SqliteHost host) : WaitingFactTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class WaitingFactsOnPostgres(PostgresHost host) : WaitingFactTests(host), IClassFixture<PostgresHost>;
