using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>The dimensions that follow from what all counted rows have: area, enterprise, industry, park, officer and time.</summary>
internal sealed class SharedDimensions(IDivisions divisions, ISources sources, IParks parks)
{
    // A member is identified by its key, so all rows without a key form one member.
    private static readonly Member Unregistered = new("", "未建档的对象"),
        NoIndustry = new("", "行业不详"),
        NoPark = new("", "不在园区内或者未建档");
    private static readonly RowFields Division = RowFields.Named(nameof(CountedRow.Division)),
        Officers = RowFields.Named(nameof(CountedRow.Officers)),
        Enterprise = RowFields.Named(nameof(CountedRow.EnterpriseId));
    private readonly Dictionary<string, SourceEnterprise?> enterprises = [];
    private readonly Dictionary<string, string?> industries = [];
    private IReadOnlyList<IndustrialPark>? drawn;

    public static bool IsArea(string dimension) => dimension is "county" or "city";

    /// <summary>All dimensions of a dataset, including its own.</summary>
    public IReadOnlyList<Dimension> Of(DatasetModel model)
    {
        List<Dimension> all =
        [
            new("county", "区县", row => [Area(row.Division[..6], "00")], false, Division),
            new("city", "地市", row => [Area(DivisionScope.CityOf(row.Division), "0000")], false, Division),
            .. model.Dimensions,
        ];
        if (model.OfOfficers)
            all.Add(new("officer", "执法人员", row => row.Officers.Count > 0 ? row.Officers : [Member.None], Several: true, Officers));
        if (model.OfEnterprises)
        {
            // 大类 of GB/T 4754: a city has too few enterprises of any one class to compare them.
            all.Add(OfIndustry("industry", "行业", code => code[..Math.Min(code.Length, 2)]));
            all.Add(OfIndustry("industry-class", "行业小类", code => code));
            all.Add(OfEnterprise("park", "园区", Park, NoPark));
            all.Add(OfEnterprise("enterprise", "企业", one => new(one.Id, one.Name), Unregistered));
        }
        return model.DayWord is null ? all : [.. all, .. Periods.DownTo(model.Grain)];
    }

    /// <summary>Looks up the enterprises of some rows, where one of these dimensions needs them.</summary>
    public async Task Prepare(IEnumerable<Dimension> used, IEnumerable<CountedRow> rows, CancellationToken ct)
    {
        var keys = used.Select(dimension => dimension.Key).ToHashSet();
        var named = rows.Select(row => row.EnterpriseId).OfType<string>();
        if (keys.Overlaps(["industry", "industry-class"]) && named.Where(id => !industries.ContainsKey(id)).ToHashSet() is { Count: > 0 } unknown)
        {
            foreach (var (id, code) in await sources.Industries(unknown, ct))
                industries[id] = code;
            foreach (var id in unknown)
                industries.TryAdd(id, null);
        }
        if (!keys.Overlaps(["park", "enterprise"]))
            return;
        drawn ??= await parks.All(ct);
        foreach (var ids in named.Except(enterprises.Keys).ToList().Chunk(2_000))
        {
            var found = await sources.Enterprises(ids, ct);
            foreach (var id in ids)
                enterprises[id] = found.GetValueOrDefault(id);
        }
    }

    private Dimension OfEnterprise(string key, string title, Func<SourceEnterprise, Member> of, Member none) =>
        new(key, title, row => [enterprises.GetValueOrDefault(row.EnterpriseId ?? "") is { } one ? of(one) : none], false, Enterprise);

    private Dimension OfIndustry(string key, string title, Func<string, string> cut) =>
        new(key, title, row => [industries.GetValueOrDefault(row.EnterpriseId ?? "") is { } code ? Industry(cut(code)) : NoIndustry], false, Enterprise);

    private Member Industry(string code) => code.Length > 0 ? new(code, divisions.IndustryName(code)) : NoIndustry;

    // Where borders overlap, the first by name.
    private Member Park(SourceEnterprise one) => drawn?.FirstOrDefault(park => park.Holds(one)) is { } found ? new(found.Id, found.Name) : NoPark;

    private Member Area(string code, string above) =>
        new(code, (divisions.Find(code)?.Name ?? code) + (code.EndsWith(above, StringComparison.Ordinal) ? "本级" : ""));
}
