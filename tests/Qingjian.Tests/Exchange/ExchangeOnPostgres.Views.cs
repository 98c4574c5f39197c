using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

public sealed partial class ExchangeOnPostgres
{
    [Fact]
    public async Task The_role_of_the_manual_reads_the_views_and_nothing_else_also_after_an_upgrade()
    {
        var kiln = await SupervisionScene.Kiln(Host);
        kiln.Dust(8, 35.2m);
        await kiln.Judge();
        var site = await Site("611024", "视图站", 110, "a34004", (At(1), 12.5m));
        var database = Host.Services.GetRequiredService<MainDatabase>();
        var login = new NpgsqlConnectionStringBuilder(database.Postgres.ConnectionString) { Password = "…", Pooling = false };
        var (owner, role) = (login.Username, login.Username = $"analyst_{login.Database}");
        var manual = await File.ReadAllTextAsync(Path.Combine(HostFixture.Repository, "docs", "reference", "exchange.md"));
        var granting = Regex.Match(manual, "```sql\n(CREATE ROLE.*?)```", RegexOptions.Singleline).Groups[1].Value;
        await Rows(database.Postgres, granting.Replace("analyst", role, StringComparison.Ordinal).Replace("qingjian", owner, StringComparison.Ordinal));
        await using var analyst = new PostgresServers(login.ToString());

        (await Rows(analyst, $"SELECT at = '2026-11-16 17:00Z', factor, value * 2 FROM site_values WHERE site_id = '{site}'")).ShouldBe(["True a34004 25.0"]);
        await Import(kiln, "2025-03-01 08:00,5.5");
        (await Rows(analyst, $"SELECT at = '2025-03-01 00:00Z', period, value, flag FROM imported_values WHERE outlet_id = '{kiln.OutletId}'")).ShouldBe([
            "True Hour 5.5 N",
        ]);
        var exceeded = $"""
            SELECT e.industry, o.code, v.start_at = '2026-11-18 08:00+08', v.value > 35, v.limit_text, d.day = '2026-11-18'
            FROM enterprises e JOIN outlets o ON o.enterprise_id = e.id JOIN verdicts v ON v.outlet_id = o.id JOIN orders d ON d.outlet_id = o.id
            WHERE e.id = '{kiln.EnterpriseId}' AND v.outcome = 'Exceeded'
            """;
        (await Rows(analyst, exceeded)).ShouldBe(["3011 DA001 True True 30 True"]);

        // While a case is sealed, neither the views nor the feed of an outsider know it.
        var story = await CaseStory.Begin(Host);
        await story.ToInvestigation();
        using var outsider = await Host.As(Role.BureauLeader);
        var (clue, team) = (
            $"SELECT state FROM clues WHERE id = '{story.Clue}'",
            new
            {
                name = "丹江专案",
                aim = "查清废水去向",
                @sealed = true,
            }
        );
        var special = await story.Begins("begin-special", team, story.Leader);
        (await Rows(analyst, clue)).ShouldBeEmpty();
        (await Moved(outsider)).ToJsonString().ShouldNotContain(story.Case);
        (await Moved(story.Leader)).ToJsonString().ShouldContain(story.Case);
        await story.Leader.Does(special, "unseal", new { reason = "调查终结" });
        (await Rows(analyst, clue)).ShouldBe(["Filed"]);
        await story.Refresh();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Discuss();
        story.Day(10, 23);
        await story.Act(story.Leader, "decide", new { });
        await Host.DeliverEvents();
        var decided = $"SELECT fine, no_penalty, decided_on - filed_on FROM decided_cases WHERE id = '{story.Case}'";
        (await Rows(analyst, decided)).ShouldBe(["390000.00 False 37"]);

        // A later program changes a column under a view.
        var later = Host.Services.GetServices<MigrationSource>().Append(new MigrationSource("later", typeof(ExchangeOnPostgres).Assembly));
        await new Migrations(database, later, Host.Clock, NullLogger<Migrations>.Instance).Run(default);
        await Rows(database.Postgres, $"INSERT INTO platform_case_seal VALUES ('{story.Case}', '{story.Case}', '')");
        (await Rows(analyst, decided)).ShouldBeEmpty();

        const string readable = """
            SELECT n.nspname || '.' || c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname NOT IN ('pg_catalog', 'information_schema', 'pg_toast') AND c.relkind IN ('r', 'p', 'v') AND has_table_privilege(c.oid, 'SELECT')
            """;
        const string columns = """
            SELECT table_name || ': ' || string_agg(column_name || ' ' || udt_name, ', ' ORDER BY ordinal_position)
            FROM information_schema.columns WHERE table_schema = 'analytics' GROUP BY table_name
            """;
        var promised = await File.ReadAllLinesAsync(Path.Combine(HostFixture.Repository, "tests", "released", "views.txt"));
        (await Rows(analyst, columns)).ShouldBe(promised, ignoreOrder: true, "A view only gains columns, at its end. Add them to tests/released/views.txt.");
        var views = promised.Select(line => line.Split(':')[0]).ToList();
        (await Rows(analyst, readable)).ShouldBe(views.Select(view => $"analytics.{view}"), ignoreOrder: true);
        foreach (var view in views)
        {
            await Rows(analyst, $"SELECT * FROM {view}");
            manual.ShouldContain($"`{view}`");
            (
                await Rows(analyst, $"SELECT attname FROM pg_attribute WHERE attrelid = '{view}'::regclass AND col_description(attrelid, attnum) IS NULL")
            ).ShouldBeEmpty(view);
        }
        foreach (
            var sql in new[]
            {
                "SELECT contact_phone FROM public.registry_enterprise",
                "UPDATE enterprises SET name = ''",
                "CREATE TABLE own (n int)",
                "CREATE TABLE public.own (n int)",
            }
        )
            (await Should.ThrowAsync<PostgresException>(() => Rows(analyst, sql))).SqlState.ShouldBe(PostgresErrorCodes.InsufficientPrivilege, sql);
        await Rows(database.Postgres, $"DROP OWNED BY {role}; DROP ROLE {role}");
    }

    private static async Task<List<string>> Rows(PostgresServers database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<string>();
        while (await reader.ReadAsync())
            rows.Add(string.Join(' ', Enumerable.Range(0, reader.FieldCount).Select(reader.GetValue)));
        return rows;
    }
}
