using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using static Qingjian.Bench.Asking;

namespace Qingjian.Bench;

/// <summary>The lists of clues and tasks after ten years, and the file of the enterprise that had one of each every day.</summary>
internal static class MatterBench
{
    private const int Days = 3_650;

    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 100_000).GetAwaiter().GetResult();

    private static async Task<int> Measure(int count)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        await using var scope = installation.Services.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = Caller.System;
        var firm = await scope.ServiceProvider.GetRequiredService<RegistryDb>().Enterprises.Select(e => e.Id).FirstAsync();
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        using var page = await installation.As(Role.EnforcementLead);
        await Fill(db, page, firm, count);
        Console.WriteLine(FormattableString.Invariant($"{count} clues and as many tasks; {Times} calls each"));
        await Say("counting the clues in plain SQL", null, () =>
            db.Database.SqlQueryRaw<int>("SELECT count(*) AS \"Value\" FROM matters_clue GROUP BY state").ToListAsync()
        );
        foreach (
            var (what, goal, path) in new[]
            {
                ("clues", 150, "/api/clues"),
                ("clues of a county and a state", 150, "/api/clues?division=611021&state=registered"),
                ("clues by priority", 150, "/api/clues?sort=-priority"),
                ("clues by a word", 150, $"/api/clues?q={Uri.EscapeDataString("测量4217")}"),
                ("tasks", 150, "/api/tasks"),
                ("tasks of a county and a state", 150, "/api/tasks?division=611021&state=initiated"),
                ("tasks that are late", 150, "/api/tasks?late=true"),
                ("tasks by a word", 150, $"/api/tasks?q={Uri.EscapeDataString("测量4217")}"),
                ("file with ten years of events", 300, $"/api/sources/{firm}"),
                ("its time line", 300, $"/api/sources/{firm}/history"),
                ("what is open in it", 300, $"/api/sources/{firm}/open"),
            }
        )
            await Say(what, goal, () => page.GetByteArrayAsync(path));
        return 0;
    }

    // One clue and its task are created through their actions, then copied. The latest two thousand are open.
    private static async Task Fill(MattersDb db, HttpClient page, string firm, int count)
    {
        const string content = "窑尾排气筒二氧化硫小时均值 152 mg/m³，超过限值 100 mg/m³，超标 0.52 倍。";
        await Post(
            "/api/clues",
            new
            {
                sourceCode = "public_complaint",
                foundAt = db.Now,
                enterpriseId = firm,
                element = "air",
                content,
                fileIds = Array.Empty<string>(),
            }
        );
        var clue = await db.Clues.AsNoTracking().SingleAsync();
        await Post($"/api/clues/{clue.Id}/verify", new { version = clue.Version, opinion = "现场核查" });
        var when = FormattableString.Invariant($"{db.Now.ToUnixTimeMilliseconds()} - i * {Days * 86_400_000L / count}");
        var alike = new Dictionary<string, string>
        {
            ["id"] = "lower(hex(randomblob(16)))",
            ["number"] = "number || i",
            ["thread_id"] = "'thread' || i",
            ["enterprise_id"] = FormattableString.Invariant($"CASE i % {Math.Max(1, count / Days)} WHEN 0 THEN enterprise_id ELSE 'firm' || (i % 5000) END"),
            ["target"] = "'测量' || (i % 5000) || '号水泥有限公司'",
            ["division"] = "substr('611002611021611022611023611024611025611026', 1 + (i % 7) * 6, 6)",
        };
        await Copy(
            "matters_clue",
            new(alike)
            {
                ["state"] = "iif(i < 2000, 'Registered', 'Unfounded')",
                ["registered_at"] = when,
                ["points"] = "i % 60",
            }
        );
        await Copy(
            "matters_field_task",
            new(alike)
            {
                ["state"] = "iif(i < 2000, 'Initiated', 'Closed')",
                ["initiated_at"] = when,
                ["step_due"] = $"iif(i < 2000, {when}, NULL)",
            }
        );

        async Task Post(string path, object body) => (await page.PostAsJsonAsync(path, body)).EnsureSuccessStatusCode();

        async Task Copy(string table, Dictionary<string, string> other)
        {
            var columns = await db.Database.SqlQuery<string>($"SELECT name AS \"Value\" FROM pragma_table_info({table})").ToListAsync();
            var values = string.Join(", ", columns.Select(name => other.GetValueOrDefault(name, $"\"{name}\"")));
            var sql = $"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {{0}}) INSERT INTO {table} SELECT {values} FROM {table}, n";
            await db.Database.ExecuteSqlRawAsync(sql, count - 1);
        }
    }
}
