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
internal sealed record PortraitSubject(string Key, string Name, string About, string Peers, decimal Members, decimal Monitored, string Area);

/// <summary>Lists all subjects of a kind in an area. The enterprises are today's, whichever days are requested.</summary>
internal sealed class ListSubjects(ISources sources, IParks parks, IDivisions divisions, Counter counter)
{
    /// <summary>An industry with fewer enterprises is too small for comparison; its enterprises are compared with those of all such industries.</summary>
    private const int MinIndustrySize = 5;

    public async Task<Outcome<List<PortraitSubject>>> ListAll(PortraitKind kind, Extent extent, CancellationToken ct)
    {
        if (kind.Traits.Select(trait => trait.Dataset).Except(counter.Models.Select(model => model.Key)).Any())
            return Counter.UnknownDataset;
        if (kind == PortraitKind.Agency)
            return await ListAgencies(extent, ct);
        var area = DivisionScope.Prefix(extent.Division);
        var firms = (await sources.AllEnterprises(ct))
            .Where(firm => firm.Industry.Length > 1 && firm.State != EnterpriseState.Closed && firm.Division.StartsWith(area, StringComparison.Ordinal))
            .ToList();
        var monitored = (await sources.MonitoredOutlets(ct)).Select(outlet => outlet.EnterpriseId).ToHashSet();
        var industries = firms.ToLookup(firm => firm.Industry[..2]);
        if (kind == PortraitKind.Industry)
            return industries.Select(same => ToGroupSubject(same.Key, divisions.IndustryName(same.Key), "行业", [.. same])).ToList();
        if (kind == PortraitKind.Park)
        {
            var allParks = await parks.ListAll(ct);
            var firmsByPark = firms.ToLookup(firm => allParks.FirstOrDefault(park => park.Holds(firm)));
            return allParks.Where(firmsByPark.Contains).Select(park => ToGroupSubject(park.Id, park.Name, "园区", [.. firmsByPark[park]])).ToList();
        }
        var largeIndustries = industries.Where(same => same.Count() >= MinIndustrySize).Select(same => same.Key).ToHashSet();
        return firms.ConvertAll(firm => new PortraitSubject(
            firm.Id,
            firm.Name,
            $"{firm.DivisionName} · {firm.IndustryName}",
            largeIndustries.Contains(firm.Industry[..2]) ? $"{divisions.IndustryName(firm.Industry[..2])}企业" : "小行业的企业",
            1,
            monitored.Contains(firm.Id) ? 1 : 0,
            DivisionScope.CityOf(firm.Division)
        ));

        PortraitSubject ToGroupSubject(string key, string name, string peers, List<SourceEnterprise> members)
        {
            var monitoredCount = members.Count(firm => monitored.Contains(firm.Id));
            return new(key, name, $"{members.Count}家企业，{monitoredCount}家有自动监测", peers, members.Count, monitoredCount, extent.Division);
        }
    }

    private async Task<Outcome<List<PortraitSubject>>> ListAgencies(Extent extent, CancellationToken ct)
    {
        if (!(await counter.Table("head-count", extent.ToQuestion("average", "unit"), ct)).Try(out var table, out var why))
            return why;
        return (
            from unit in table.Groups
            let heads = unit.Cells[0].Part
            where unit.Members[0].Key.Length > 0
            select new PortraitSubject(unit.Members[0].Key, unit.Members[0].Name, $"平均在岗执法人员{heads:0.#}人", "执法机构", heads, 0, extent.Division)
        ).ToList();
    }
}
