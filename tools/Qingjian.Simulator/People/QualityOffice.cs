using System.Text.Json;
using Qingjian.Simulator.Sites;

namespace Qingjian.Simulator.People;

/// <summary>The demo city enters the earlier hours of its year, sets targets and issues the bulletin of the last month.</summary>
internal sealed class QualityOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    private DateOnly LastMonth => today.AddDays(1 - today.Day).AddMonths(-1);

    public async Task<bool> Work(CancellationToken ct)
    {
        var engineer = await signIn("jiankong", ct);
        var head = await signIn("juzhang", ct);
        if ((await engineer.Get("api/quality-bulletins", ct)).GetProperty("total").GetInt32() > 0)
            return true;
        await History(engineer, ct);
        await Targets(head, ct);
        var path = $"api/quality-bulletins/{(await engineer.Post("api/quality-bulletins", new { period = $"{LastMonth:yyyy-MM}" }, ct)).GetProperty("id")}";
        await engineer.Take(path, "edit", new { remarks = "受到预警的区县要查明原因，制定措施，并在下月通报前报告落实情况。" }, ct);
        await engineer.Take(path, "submit", new { }, ct);
        await head.Take(path, "issue", new { }, ct);
        return true;
    }

    // The network has sent the last two months. Of the year before, two months are enough to compare with.
    private async Task History(Person engineer, CancellationToken ct)
    {
        (DateOnly From, DateOnly Until)[] spans = [(new(today.Year, 1, 1), today.AddDays(-60)), (LastMonth.AddYears(-1), LastMonth.AddYears(-1).AddMonths(2))];
        foreach (var known in (await engineer.Get("api/sites/all", ct)).EnumerateArray())
        {
            if (Array.Find(DemoSite.All, each => each.Code == known.GetProperty("code").GetString()) is not { Kind: "air" or "water" } site)
                continue;
            foreach (var (first, until) in spans.Where(span => span.From < span.Until))
            {
                var rows = Enumerable
                    .Range(HourOf(first), HourOf(until) - HourOf(first))
                    .Select(hour => new { at = DateTimeOffset.FromUnixTimeSeconds(hour * 3600L) - Beijing, values = site.At(hour) })
                    .Where(row => row.values is not null);
                await engineer.Post($"api/sites/{known.GetProperty("id")}/values", new { rows }, ct);
            }
        }
    }

    // Near what each has reached, so that some keep up and some fall behind.
    private static async Task Targets(Person head, CancellationToken ct)
    {
        var tracked = await head.Get("api/quality-targets", ct);
        var year = tracked.GetProperty("year").GetInt32();
        foreach (var (at, row) in tracked.GetProperty("air").EnumerateArray().Index())
        {
            var reached = row.GetProperty("fineParticles").GetProperty("soFar").Deserialize<double?>() ?? 35;
            var fineParticles = Math.Round(reached + (at is 1 or 5 ? -1 : 2));
            var goodDays = Math.Clamp((int)(365 - 6 * (fineParticles - 27)), 150, 350);
            var target = new
            {
                area = row.GetProperty("division"),
                year,
                version = row.GetProperty("version"),
                fineParticles,
                goodDays,
            };
            await head.Post("api/quality-targets/air", target, ct);
        }
        foreach (var (at, row) in tracked.GetProperty("water").EnumerateArray().Index())
        {
            var target = new
            {
                siteId = row.GetProperty("siteId"),
                year,
                version = row.GetProperty("version"),
                level = at is 1 or 3 ? 3 : 2,
            };
            await head.Post("api/quality-targets/water", target, ct);
        }
    }

    private static int HourOf(DateOnly day) => 24 * (day.DayNumber - new DateOnly(1970, 1, 1).DayNumber);
}
