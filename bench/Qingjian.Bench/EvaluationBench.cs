using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Bench.Whole;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;

namespace Qingjian.Bench;

/// <summary>The evaluation of a city's year against the year before: 1,200 officers, and in each year 50,000 inspections and 5,000 cases.</summary>
internal static class EvaluationBench
{
    private const string County = "substr('611002611021611022611023611024611025611026', 1 + (n.i % 7) * 6, 6)";

    public static int Run(string[] args)
    {
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        return Measure(args.Length > 1 ? IngestLoad.Int(args[1]) : 100).GetAwaiter().GetResult();
    }

    private static async Task<int> Measure(int percent)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        await using var scope = installation.Services.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        var played = await PlayedCase.ToServed(installation, scope.ServiceProvider.GetRequiredService<RegistryDb>());
        await played.Close(installation);
        await ActivatorUtilities.CreateInstance<KeepTallies>(scope.ServiceProvider).Run(default);
        await using (var connection = await installation.Services.GetRequiredService<MainDatabase>().Open(default))
            await Fill(new(connection), await db.Set<Case>().AsNoTracking().SingleAsync(), percent);

        using var leader = await installation.As(Role.BureauLeader);
        var days = $"from={played.Today.AddDays(-364):O}&to={played.Today:O}";
        foreach (var (what, path) in new[] { ("evaluation (goal 3000 ms)", "/api/evaluation"), ("integrity hints", "/api/evaluation/hints") })
        {
            var (taken, bytes) = (new List<long>(), 0);
            for (var time = 0; time < 6; time++)
            {
                var watch = Stopwatch.StartNew();
                bytes = (await leader.GetByteArrayAsync($"{path}?{days}")).Length;
                taken.Add(watch.ElapsedMilliseconds);
            }
            Console.WriteLine($"{what}: first {taken[0]} ms, then {string.Join(", ", taken.Skip(1))} ms; {bytes / 1024} KiB");
        }
        return 0;
    }

    // The played case and its task, copied over two years. Every visit has the tracks of both officers.
    private static async Task Fill(Copies copies, Case caseFile, int percent)
    {
        var (officers, firms, visits, cases) = (12 * percent, 50 * percent, 2 * 500 * percent, 2 * 50 * percent);
        var pair = caseFile.Investigators.Select(role => role.PersonId).ToList();
        var (first, second) = ($"'officer' || (1 + n.i % {officers})", $"'officer' || (1 + (n.i + 1) % {officers})");
        var (firm, county, own) = (("enterprise_id", $"'firm' || (1 + n.i % {firms})"), ("division", County), ("id", "n.i || '-' || one.id"));
        var (number, thread) = (("number", "one.number || n.i"), ("thread_id", "'thread' || n.i"));
        const string id = "'case' || n.i";

        await copies.Rows(
            "registry_enterprise",
            $"id = '{caseFile.EnterpriseId}'",
            Of(firms),
            ("id", "'firm' || n.i"),
            ("name", "one.name || n.i"),
            ("credit_code", "NULL"),
            county
        );
        await copies.Rows("registry_person", $"id = '{pair[0]}'", Of(officers), ("id", "'officer' || n.i"), ("name", "one.name || n.i"));
        await copies.Rows("registry_certificate", $"person_id = '{pair[0]}'", Of(officers), own, number, ("person_id", "'officer' || n.i"));
        await copies.Rows(
            "matters_field_task",
            "TRUE",
            Of(visits),
            own,
            number,
            thread,
            firm,
            county,
            ("state", "'Closed'"),
            ("inspection_id", "'record' || n.i"),
            ("found", "n.i % 20 = 0"),
            ("feedback_at", "one.initiated_at - n.days * 86400000"),
            ("crew", $"json_array({Member(first)}, {Member(second)})")
        );
        foreach (var person in new[] { first, second })
            await copies.Run(
                $"INSERT INTO matters_presence SELECT 'record' || n.i, {person}, '测量', '测量笔录' || n.i, {County}, {firm.Item2}, date('now', -n.days || ' days'), n.i % 50 > 0, 1 "
                    + $"FROM ({Of(visits).Batches.Single()}) n"
            );
        var roles = $"replace(replace(one.roles, '{pair[0]}', {first}), '{pair[1]}', {second})";
        await copies.Rows("matters_case", "TRUE", Of(cases), ("id", id), ("clue_id", id), number, thread, firm, county, ("roles", roles));
        await copies.Rows("matters_case_tally", "TRUE", Of(cases), ("id", id), firm, county);
        await copies.Rows("matters_deadline_instance", $"owner_id = '{caseFile.Id}'", Of(cases), own, ("owner_id", id), county);
        await copies.Rows("matters_fine_stretch", "TRUE", Of(cases), own, ("account_id", id), firm, county);
        await copies.Rows("insight_publication", "TRUE", Of(cases), own, ("case_id", id), ("paper_id", id), number, county);

        Series Of(int count) => new([$"{Copies.Down(count, 1)} SELECT i, i * 729 / {count} AS days FROM r"], copies.Earlier);
        static string Member(string person) => $"json_object('personId', {person}, 'name', '测量', 'certificate', '26100000000', 'unit', '商州分局')";
    }
}
