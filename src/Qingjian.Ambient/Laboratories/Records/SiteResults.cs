using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>Turns the results of a signed sample into manual values of its site.</summary>
internal sealed class SiteResults(AmbientDb db, SiteLaw law, ValueGate gate)
{
    private sealed record Result(string Item, string Code, SiteValue Value);

    /// <summary>Refuses a reading above what is possible at its site. Waste water has no such bounds, save for a scale such as pH.</summary>
    public async Task<Refusal?> CheckPlausible(LabSample sample, AccreditedItem item, string field, decimal? reading, CancellationToken ct)
    {
        if (reading is not { } number)
            return null;
        var kinds = await db.Sites.IgnoreQueryFilters().Where(site => site.Id == sample.SiteId).Select(site => site.Kind).ToListAsync(ct);
        var boundedFactors = kinds
            .SelectMany(kind => law.GetNetwork(kind).Factors)
            .Concat(law.GetNetwork(SiteKind.Water).Factors.Where(factor => factor.Unit.Length == 0));
        return
            FindFactorsByName(boundedFactors, item.Name).FirstOrDefault(factor => ToSiteValue(factor, number, item.Unit)?.Number > factor.Most)
                is { } exceededFactor
            ? Refusal.OfField("lab-impossible", field, $"{item.Name}不可能高于{exceededFactor.Most}{exceededFactor.Unit}，请对照原始记录核对小数点和单位。")
            : null;
    }

    /// <summary>Checks that the caller's signature may enter the results at the site. At a higher-level site, a county may replace only values that came from
    /// this sample.</summary>
    public async Task<Refusal?> CheckMayEnter(LabSample sample, CancellationToken ct)
    {
        if (sample.SiteId is null)
            return null;
        if (await FindSite(sample, ct) is not { } site)
            return Refusal.Of("lab-site-foreign", "点位不在本岗位的辖区内，结果无法记入；请由上级负责人签发。");
        if (site.CheckMayCorrect(db.Caller) is null)
            return null;
        var enteredCodes = await ListEnteredCodes(sample, ct);
        return await gate.WouldReplace(
            site,
            SitePeriod.Sample,
            BuildEntry(sample, ListSiteResults(sample, site).Where(each => !enteredCodes.Contains(each.Code))),
            ct
        )
            ? Refusal.Of("site-level", $"{site.Name}是{site.Level.InChinese()}点位，该采样时间已有其他数值；请由上级负责人签发。")
            : null;
    }

    /// <summary>Enters the results in the same commit as the signature. Values from an earlier report of the sample that this report no longer contains become
    /// void.</summary>
    /// <returns>A note saying which items appear only in the report, and why; null if all were entered at the site.</returns>
    public async Task<string?> Enter(LabSample sample, CancellationToken ct)
    {
        if (await FindSite(sample, ct) is not { } site)
            return null;
        var siteResults = ListSiteResults(sample, site);
        var withdrawn = (await ListEnteredCodes(sample, ct)).Select(code => new Result("", code, new(Number: null, Flaw: ValueFlaw.Void)));
        await gate.Admit(site, SitePeriod.Sample, BuildEntry(sample, siteResults.Concat(withdrawn)), ct);
        var excludedNotes =
            from each in sample.ListValidAnalyses().ExceptBy(siteResults.Select(result => result.Item), analysis => analysis.Item)
            group each.Item by each.Overheld ? "超过了保存期，仅供参考" : "点位没有该项目、单位不能换算，或数值不合理" into same
            select $"{string.Join("、", same)}只列入报告，未计入点位：{same.Key}。";
        return string.Concat(excludedNotes) is { Length: > 0 } words ? words : null;
    }

    private Task<Site?> FindSite(LabSample sample, CancellationToken ct) => db.Sites.FirstOrDefaultAsync(each => each.Id == sample.SiteId, ct);

    private List<Result> ListSiteResults(LabSample sample, Site site) =>
        [
            .. from each in sample.ListValidAnalyses()
            where !each.Overheld
            from factor in FindFactorsByName(law.GetNetwork(site.Kind).Factors, each.Item)
            let value = ToSiteValue(factor, each.DetectionLimit is { } limit && each.Result < limit ? limit / 2 : each.Result, each.Unit)
            where value is { Flaw: null }
            select new Result(each.Item, factor.Code, value),
        ];

    // Lists the factor codes whose current value at the site came from this sample.
    private async Task<List<string>> ListEnteredCodes(LabSample sample, CancellationToken ct) =>
        await db.Values.FindAsync([sample.SiteId, SitePeriod.Sample, sample.TakenAt], ct) is { } row
            ?
            [
                .. row
                    .Entries.SelectMany(entry => entry.Values.Keys)
                    .Distinct()
                    .Where(code => row.SourceOf(code) is { Way: ValueWay.Laboratory } source && source.Note == sample.Number),
            ]
            : [];

    private (DateTimeOffset, ValueEntry)[] BuildEntry(LabSample sample, IEnumerable<Result> results)
    {
        var values = results.DistinctBy(each => each.Code).ToDictionary(each => each.Code, each => each.Value);
        return [(sample.TakenAt, new(ValueWay.Laboratory, db.Caller.Name, db.Now, sample.Number, values))];
    }

    private static IEnumerable<FactorRule> FindFactorsByName(IEnumerable<FactorRule> factors, string item) =>
        factors.Where(factor => (factor.Names ?? []).Append(factor.Name).Any(name => ItemName.IsSame(name, item)));

    // A number without a unit is rejected, because the factor would assume its own unit.
    private static SiteValue? ToSiteValue(FactorRule factor, decimal number, string unit) =>
        UnitText.Normalise(unit).Length == 0 && factor.Unit.Length > 0 ? null : factor.Read(number, unit);
}
