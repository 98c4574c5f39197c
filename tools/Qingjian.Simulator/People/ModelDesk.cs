using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The demo city follows its models up: parks are drawn, hits become clues and tasks, and a list to inspect is made.</summary>
internal sealed class ModelDesk(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const int Tasks = 3;

    private const string Parks = """
        名称,类别,边界
        演示商州工业园,园区,109.85 33.95 110.12 33.95 110.12 34.15 109.85 34.15
        演示洛南循环经济园,园区,110.35 34.17 110.55 34.17 110.55 34.36 110.35 34.36
        演示商南产业园,园区,110.85 33.44 111.03 33.44 111.03 33.58 110.85 33.58
        演示山阳高新区,园区,109.86 33.45 110.02 33.45 110.02 33.61 109.86 33.61
        演示柞水工业集中区,园区,109.35 33.73 109.48 33.73 109.48 33.89 109.35 33.89
        """;

    /// <summary>Runs only once for a demo city; false while the nightly checks have found nothing yet.</summary>
    public async Task<bool> Work(CancellationToken ct)
    {
        var lead = await signIn("zhidui", ct);
        if ((await lead.Rows("api/target-lists?size=1", ct)).Count > 0)
            return true;
        await DrawParks(ct);
        var hits = await lead.Rows("api/findings?state=standing&sort=-score&size=200", ct);
        if (hits.Count == 0)
            return false;
        var done = 0;
        var toured = await lead.Find("api/sources", FieldOffice.Toured, ct);
        var field = new FieldOffice(signIn, clock);
        foreach (var hit in hits.OrderByDescending(each => each.Text("code")[0]).DistinctBy(each => each.Text("enterpriseId")))
            if (done < Tasks && hit.Text("enterpriseId") != toured && await ClueOf(lead, hit, ct) is { } clue)
            {
                await field.LookInto(lead, $"api/clues/{clue}", ct);
                done++;
            }
        await lead.Post("api/target-lists", new { size = 10 }, ct);
        return true;
    }

    // The clue that the hit stands behind, or a new one; null where somebody has turned to it already.
    private static async Task<string?> ClueOf(Person lead, JsonElement hit, CancellationToken ct)
    {
        var path = $"api/model-clues/of-hit/{hit.Text("id")}";
        if ((await lead.Get(path, ct)).GetProperty("clues").EnumerateArray().ToList() is not [var known, ..])
            return (await lead.Post(path, new { reason = "曲线与工况不符，没有对应的标记" }, ct)).Text("id");
        return (await lead.Get($"api/clues/{known.Text("id")}", ct)).Text("state") == "registered" ? known.Text("id") : null;
    }

    private async Task DrawParks(CancellationToken ct)
    {
        var engineer = await signIn("jiankong", ct);
        if ((await engineer.Get("api/portraits/park", ct)).GetProperty("total").GetInt32() > 0)
            return;
        await engineer.Import("zones", "园区", Parks, ct);
    }
}
