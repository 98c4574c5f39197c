using System.Globalization;

namespace Qingjian.Simulator.People;

/// <summary>The demo city keeps two exam sites quiet: rings, groups, results, and problems that wait for a letter. All of it is invented.</summary>
internal sealed class ExamWatch(Func<string, CancellationToken, Task<Person>> signIn, DateOnly today)
{
    private static readonly (string Name, double Longitude, double Latitude, string Group, string Members)[] Sites =
    [
        ("演示一中", 109.9310, 33.8740, "一组", "秦雪峰、陶雨桐"),
        ("演示学院", 109.9450, 33.8725, "二组", "秦佳佳、华思怡"),
    ];

    /// <summary>What lies around each site, and what is found there at the first; null for a point that still waits.</summary>
    private static readonly (string Name, string? Found)[] Around =
    [
        ("学府花园工地", "工地夜间浇筑，两次告知仍未停工"),
        ("利民石材店", "石材切割露天作业，噪声明显"),
        ("金源酒店", ""),
        ("市政管网工地", ""),
        ("汽修厂", ""),
        ("夜市", null),
        ("建材市场", null),
    ];

    public async Task<bool> Work(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if ((await lead.Get("api/exam-sites", ct)).GetProperty("total").GetInt32() > 0)
            return true;
        var usual = (await lead.Get("api/departments/offers", ct)).GetProperty("usual").EnumerateArray();
        foreach (var department in usual.Where(each => each.Text("division") == "611002"))
            await lead.Post("api/departments", new { name = department.Text("name") }, ct);
        var begun = new
        {
            kind = "exams",
            title = "绿色护考",
            scheme = "考点周边的工地和商户在禁噪时段停止产生噪声的作业，考试期间每个考点有人值守。",
            from = today.AddDays(-3),
            until = today.AddDays(3),
        };
        var id = (await lead.Post("api/campaigns", begun, ct)).Text("id");
        var at = $"api/campaigns/{id}";
        foreach (var site in Sites)
            await Ring(lead, at, site, ct);
        await lead.Take(at, "start", new { }, ct);
        foreach (var point in (await lead.Get($"api/campaign-points?campaignId={id}", ct)).GetProperty("items").EnumerateArray())
        {
            var found = Array.Find(Around, each => point.Text("name").EndsWith(each.Name, StringComparison.Ordinal)).Found;
            var note = point.Text("group") == Sites[0].Group ? found : "";
            if (note is not null)
                await lead.Take($"api/campaign-points/{point.Text("id")}", "record", new { result = note.Length > 0 ? "found" : "clean", note }, ct);
        }
        return true;
    }

    private async Task Ring(Person lead, string at, (string Name, double Longitude, double Latitude, string Group, string Members) site, CancellationToken ct)
    {
        await lead.Take(at, "group", new { name = site.Group, members = site.Members }, ct);
        var ring = new
        {
            places = Line(site.Name, site.Longitude, site.Latitude),
            beginsAt = $"{today.AddDays(2):O}T08:30:00+08:00",
            endsAt = $"{today.AddDays(3):O}T17:00:00+08:00",
            quietHours = "22:00-06:00、08:30-17:00",
            group = site.Group,
            keeper = site.Members,
        };
        await lead.Take(at, "sites", ring, ct);
        var places = Around.Select(
            (each, n) =>
                Line(
                    $"{site.Name}旁{each.Name}",
                    site.Longitude + ((0.0024 + (0.0003 * n)) * Math.Cos(n * 2.4)),
                    site.Latitude + ((0.0021 + (0.0003 * n)) * Math.Sin(n * 2.4))
                )
        );
        await lead.Post($"{at}/points", new { places = string.Join('\n', places), group = site.Group }, ct);
    }

    private static string Line(string name, double longitude, double latitude) =>
        string.Create(CultureInfo.InvariantCulture, $"{name} {longitude:F5} {latitude:F5}");
}
