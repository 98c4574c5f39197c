using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>Turns the results of a signed sample into manual values of its site.</summary>
internal sealed class SiteResults(AmbientDb db, SiteLaw law, ValueGate gate)
{
    private sealed record Result(string Item, string Code, SiteValue Value);

    /// <summary>Refuses a reading above what is possible at its site. Waste water has no such bounds, save for a scale such as pH.</summary>
    public async Task<Refusal?> Impossible(LabSample sample, AccreditedItem item, string field, decimal? reading, CancellationToken ct)
    {
        if (reading is not { } number)
            return null;
        var kinds = await db.Sites.IgnoreQueryFilters().Where(site => site.Id == sample.SiteId).Select(site => site.Kind).ToListAsync(ct);
        var bounded = kinds.SelectMany(kind => law.Of(kind).Factors).Concat(law.Of(SiteKind.Water).Factors.Where(factor => factor.Unit.Length == 0));
        return Named(bounded, item.Name).FirstOrDefault(factor => Read(factor, number, item.Unit)?.Number > factor.Most) is { } passed
            ? Refusal.OfField("lab-impossible", field, $"{item.Name}不可能高于{passed.Most}{passed.Unit}，请对照原始记录核对小数点和单位。")
            : null;
    }

    /// <summary>Checks that the caller's signature may enter the results at the site. At a higher-level site, a county may replace only values that came from
    /// this sample.</summary>
    public async Task<Refusal?> Bar(LabSample sample, CancellationToken ct)
    {
        if (sample.SiteId is null)
            return null;
        if (await SiteOf(sample, ct) is not { } site)
            return Refusal.Of("lab-site-foreign", "点位不在本岗位的辖区内，结果无法记入；请由上级负责人签发。");
        if (site.NotCorrectedBy(db.Caller) is null)
            return null;
        var own = await Brought(sample, ct);
        return await gate.Replaces(site, SitePeriod.Sample, Arrival(sample, Counting(sample, site).Where(each => !own.Contains(each.Code))), ct)
            ? Refusal.Of("site-level", $"{site.Name}是{site.Level.InChinese()}点位，这个采样时间已有别的数值；请由上级负责人签发。")
            : null;
    }

    /// <summary>Enters the results in the same commit as the signature. Values from an earlier report of the sample that this report no longer contains become
    /// void.</summary>
    /// <returns>A note saying which items appear only in the report, and why; null if all were entered at the site.</returns>
    public async Task<string?> Enter(LabSample sample, CancellationToken ct)
    {
        if (await SiteOf(sample, ct) is not { } site)
            return null;
        var counting = Counting(sample, site);
        var withdrawn = (await Brought(sample, ct)).Select(code => new Result("", code, new(null, Flaw: ValueFlaw.Void)));
        await gate.Admit(site, SitePeriod.Sample, Arrival(sample, counting.Concat(withdrawn)), ct);
        var apart =
            from each in sample.Counting().ExceptBy(counting.Select(result => result.Item), analysis => analysis.Item)
            group each.Item by each.Overheld ? "超过了保存期，仅供参考" : "点位没有这个项目、单位不能换算，或者数值不合理" into same
            select $"{string.Join("、", same)}只列入报告，没有计入点位：{same.Key}。";
        return string.Concat(apart) is { Length: > 0 } words ? words : null;
    }

    private Task<Site?> SiteOf(LabSample sample, CancellationToken ct) => db.Sites.FirstOrDefaultAsync(each => each.Id == sample.SiteId, ct);

    private List<Result> Counting(LabSample sample, Site site) =>
        [
            .. from each in sample.Counting()
            where !each.Overheld
            from factor in Named(law.Of(site.Kind).Factors, each.Item)
            let value = Read(factor, each.DetectionLimit is { } limit && each.Result < limit ? limit / 2 : each.Result, each.Unit)
            where value is { Flaw: null }
            select new Result(each.Item, factor.Code, value),
        ];

    // Lists the factor codes whose current value at the site came from this sample.
    private async Task<List<string>> Brought(LabSample sample, CancellationToken ct) =>
        await db.Values.FindAsync([sample.SiteId, SitePeriod.Sample, sample.TakenAt], ct) is { } row
            ?
            [
                .. row
                    .Entries.SelectMany(entry => entry.Values.Keys)
                    .Distinct()
                    .Where(code => row.SourceOf(code) is { Way: ValueWay.Laboratory } source && source.Note == sample.Number),
            ]
            : [];

    private (DateTimeOffset, ValueEntry)[] Arrival(LabSample sample, IEnumerable<Result> results)
    {
        var values = results.DistinctBy(each => each.Code).ToDictionary(each => each.Code, each => each.Value);
        return [(sample.TakenAt, new(ValueWay.Laboratory, db.Caller.Name, db.Now, sample.Number, values))];
    }

    private static IEnumerable<FactorRule> Named(IEnumerable<FactorRule> factors, string item) =>
        factors.Where(factor => (factor.Names ?? []).Append(factor.Name).Any(name => ItemName.Same(name, item)));

    // A number without a unit is rejected, because the factor would assume its own unit.
    private static SiteValue? Read(FactorRule factor, decimal number, string unit) =>
        UnitText.Normalise(unit).Length == 0 && factor.Unit.Length > 0 ? null : factor.Read(number, unit);
}
