using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.TimeLimits;
using Qingjian.Matters;
using Qingjian.Matters.Deadlines;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using static Qingjian.Bench.Asking;

namespace Qingjian.Bench;

/// <summary>A province's cases of ten years: times a case page, lists, an action, and the sweep over the deadlines of the tenth of them that is open.</summary>
internal static class CaseBench
{
    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 200_000).GetAwaiter().GetResult();

    private static async Task<int> Measure(int count)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        var played = await PlayedCase.ToServed(installation, scope.ServiceProvider.GetRequiredService<RegistryDb>());
        await Copy(db, played.Id, count);
        Console.WriteLine(FormattableString.Invariant($"{count} cases, {count / 10} of them open; {Times} calls each"));
        await Say("counting the cases in plain SQL", null, () =>
            db.Database.SqlQueryRaw<int>("SELECT count(*) AS \"Value\" FROM matters_case GROUP BY state").ToListAsync()
        );
        foreach (
            var (what, goal, path) in new (string, int?, string)[]
            {
                ("page of a case", 200, $"/api/cases/{played.Id}"),
                ("list of cases", null, "/api/cases"),
                ("list of clocks", null, "/api/clocks"),
                ("clocks by day", null, "/api/clocks/days"),
            }
        )
            await Say(what, goal, () => played.Officer.GetByteArrayAsync(path));
        var receipt = 0;
        await Say("an act on the case", null, () => played.Pay(1, $"NO.{++receipt}"));
        foreach (var what in new[] { "first sweep of the clocks", "the next, with nothing new" })
        {
            await using var own = installation.Services.CreateAsyncScope();
            own.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
            var watch = Stopwatch.StartNew();
            await ActivatorUtilities.CreateInstance<WatchClocks>(own.ServiceProvider).Run(default);
            Console.WriteLine(
                FormattableString.Invariant(
                    $"{what}: {watch.ElapsedMilliseconds} ms (goal 2000 ms), {await db.Set<DeadlineInstance>().CountAsync(clock => clock.WarnedOn != null)} reminded of"
                )
            );
        }
        return 0;
    }

    // Copies the played case with its deadlines, evidence, history, inbox entries and papers. The deadlines of the open cases end over the next ninety days.
    private static async Task Copy(MattersDb db, string id, int count)
    {
        var open = FormattableString.Invariant($"i < {count / 10}");
        const string file = "printf('%032d', i)",
            due = "date('now', '+8 hours', '+' || (i % 90) || ' days')";
        await Rows(
            "matters_case",
            "id",
            new()
            {
                ["number"] = "number || i",
                ["clue_id"] = file,
                ["thread_id"] = file,
                ["enterprise_id"] = "'firm' || (i % 50000)",
                ["state"] = $"iif({open}, state, 'Closed')",
                ["created_at"] = FormattableString.Invariant($"created_at - i * {3_650 * 86_400_000L / count}"),
            }
        );
        await Rows(
            "matters_deadline_instance",
            "owner_id",
            new()
            {
                ["done_on"] = $"iif({open}, iif(key = 'decision', NULL, done_on), start_on)",
                ["due_on"] = due,
                ["unshifted_on"] = due,
                ["working"] = "'[]'",
            }
        );
        await Rows("matters_case_evidence", "case_id", []);
        await Rows("platform_step", "object_id", new() { ["position"] = "NULL" });
        await Rows("platform_turn", "object_id", [], $"(ordinal = 0 OR {open})");
        await Rows("platform_paper", "owner_id", new() { ["number"] = $"{file} || number", ["content"] = "''" });

        async Task Rows(string table, string owner, Dictionary<string, string> other, string only = "true")
        {
            (other["id"], other["division"]) = ($"{file} || id", "substr('611002611021611022611023611024611025611026', 1 + (i % 7) * 6, 6)");
            other[owner] = file;
            var columns = await db.Database.SqlQuery<string>($"SELECT name AS \"Value\" FROM pragma_table_info({table})").ToListAsync();
            var values = string.Join(", ", columns.Select(name => other.GetValueOrDefault(name, $"\"{name}\"")));
            var sql =
                $"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {{0}}), one AS MATERIALIZED (SELECT * FROM {table} WHERE {owner} = {{1}}) "
                + $"INSERT INTO {table} SELECT {values} FROM n CROSS JOIN one WHERE {only}";
            db.Database.SetCommandTimeout(0);
            await db.Database.ExecuteSqlRawAsync(sql, count - 1, id);
        }
    }
}
