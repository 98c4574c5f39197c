using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Events;

[Trait("run", "quick")]
public sealed class StoredNameTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Kept = "tests/Qingjian.Tests/Platform/Events/stored-names.txt";

    [Fact]
    public async Task The_names_in_stored_rows_are_those_on_the_list()
    {
        var now = await host.InScope(services => Task.FromResult(StoredNames.Of(services).ToList()));
        var kept = await File.ReadAllLinesAsync(Path.Combine(HostFixture.Repository, Kept));
        var made = Path.Combine(AppContext.BaseDirectory, "stored-names.txt");
        await File.WriteAllLinesAsync(made, now);
        // A word added to an enumeration is a new name, not a lost one.
        kept.Where(line => !now.Exists(each => Words(line).IsSubsetOf(Words(each))))
            .ShouldBeEmpty(
                $"Stored rows bear these names. After a move or a new name of a fact or listener, leave its [StoredName] as it was; "
                    + "other names need a migration of the rows, or stay."
            );
        now.Except(kept).ShouldBeEmpty($"New names: copy {made} to {Kept}.");

        static HashSet<string> Words(string line) => [.. line.Split([' ', '{', '}', '[', ']'], StringSplitOptions.RemoveEmptyEntries)];
    }

    [Fact]
    public async Task Every_fact_and_listener_of_the_house_declares_its_name_and_shares_it_with_no_other()
    {
        var heard = await host.InScope(services => Task.FromResult(services.GetServices<Subscription>().ToList()));
        foreach (var types in new[] { heard.Select(s => s.EventType).Distinct().ToList(), heard.Select(s => s.HandlerType).Distinct().ToList() })
        {
            types.Where(type => !type.IsDefined(typeof(StoredNameAttribute), false)).ShouldBeEmpty();
            types.Select(StoredNameAttribute.Of).ShouldBeUnique();
        }
    }

    [Fact]
    public async Task A_fact_of_a_name_that_nobody_knows_is_kept()
    {
        var row = await Told("Qingjian.Matters.Contract.SomethingOfTomorrow", "{}");
        row.ToldAt.ShouldBeNull();
        row.Fault.ShouldNotBeNull().ShouldContain("无法识别");
        row.NextAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task A_fact_that_the_house_knows_and_nobody_hears_is_done() =>
        (await Told("Qingjian.Registry.Contract.SourceChanged", """{"enterpriseId":"e","outletId":null,"monitorId":null}""")).ToldAt.ShouldNotBeNull();

    private async Task<OutboxRow> Told(string type, string content)
    {
        var row = new OutboxRow
        {
            Type = type,
            Content = content,
            At = host.Clock.GetUtcNow(),
        };
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<PlatformDb>();
            db.Add(row);
            await db.Commit(new AuditRecord("test.fact", "fact", "test", "测试事实"), default);
            return true;
        });
        await host.DeliverEvents();
        return await host.InScope(services => services.GetRequiredService<PlatformDb>().Outbox.AsNoTracking().SingleAsync(r => r.Position == row.Position));
    }
}
