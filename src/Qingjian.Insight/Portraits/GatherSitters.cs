using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Portraits;

/// <summary>An enterprise, industry, park or agency of which a portrait can be made.</summary>
/// <param name="Key">Its member of the kind's dimension.</param>
/// <param name="About">A few words beside the name.</param>
/// <param name="Peers">The name of its peer group, e.g. 同行业企业. Subjects in the same group are compared with one another.</param>
/// <param name="Members">The number of its enterprises, or of its officers on post on an average day.</param>
/// <param name="Monitored">Its enterprises that have a logger.</param>
/// <param name="Area">Where its peers are: the city of an enterprise, else the area that was asked.</param>
internal sealed record Sitter(string Key, string Name, string About, string Peers, decimal Members, decimal Monitored, string Area);

/// <summary>Lists all subjects of a kind in an area. The enterprises are today's, whichever days are requested.</summary>
internal sealed class GatherSitters(ISources sources, IParks parks, IDivisions divisions, Counter counter)
{
    /// <summary>An industry with fewer enterprises is too small for comparison; its enterprises are compared with those of all such industries.</summary>
    private const int MinOfIndustry = 5;

    public async Task<Outcome<List<Sitter>>> Of(PortraitKind kind, Extent extent, CancellationToken ct)
    {
        if (kind.Traits.Select(trait => trait.Dataset).Except(counter.Models.Select(model => model.Key)).Any())
            return Counter.Unknown;
        if (kind == PortraitKind.Agency)
            return await Agencies(extent, ct);
        var area = DivisionScope.Prefix(extent.Division);
        var firms = (await sources.AllEnterprises(ct))
            .Where(firm => firm.Industry.Length > 1 && firm.State != EnterpriseState.Closed && firm.Division.StartsWith(area, StringComparison.Ordinal))
            .ToList();
        var monitored = (await sources.MonitoredOutlets(ct)).Select(outlet => outlet.EnterpriseId).ToHashSet();
        var industries = firms.ToLookup(firm => firm.Industry[..2]);
        if (kind == PortraitKind.Industry)
            return industries.Select(same => Group(same.Key, divisions.IndustryName(same.Key), "行业", [.. same])).ToList();
        if (kind == PortraitKind.Park)
        {
            var all = await parks.All(ct);
            var within = firms.ToLookup(firm => all.FirstOrDefault(park => park.Holds(firm)));
            return all.Where(within.Contains).Select(park => Group(park.Id, park.Name, "园区", [.. within[park]])).ToList();
        }
        var large = industries.Where(same => same.Count() >= MinOfIndustry).Select(same => same.Key).ToHashSet();
        return firms.ConvertAll(firm => new Sitter(
            firm.Id,
            firm.Name,
            $"{firm.DivisionName} · {firm.IndustryName}",
            large.Contains(firm.Industry[..2]) ? $"{divisions.IndustryName(firm.Industry[..2])}企业" : "小行业的企业",
            1,
            monitored.Contains(firm.Id) ? 1 : 0,
            DivisionScope.CityOf(firm.Division)
        ));

        Sitter Group(string key, string name, string peers, List<SourceEnterprise> members)
        {
            var watched = members.Count(firm => monitored.Contains(firm.Id));
            return new(key, name, $"{members.Count}家企业，{watched}家有自动监测", peers, members.Count, watched, extent.Division);
        }
    }

    private async Task<Outcome<List<Sitter>>> Agencies(Extent extent, CancellationToken ct)
    {
        if (!(await counter.Table("head-count", extent.Question("average", "unit"), ct)).Try(out var table, out var why))
            return why;
        return (
            from unit in table.Groups
            let heads = unit.Cells[0].Part
            where unit.Members[0].Key.Length > 0
            select new Sitter(unit.Members[0].Key, unit.Members[0].Name, $"平均在岗执法人员{heads:0.#}人", "执法机构", heads, 0, extent.Division)
        ).ToList();
    }
}
