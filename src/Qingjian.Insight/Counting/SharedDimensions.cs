using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>The dimensions that follow from what all counted rows have: area, enterprise, industry, park, officer and time.</summary>
internal sealed class SharedDimensions(IDivisions divisions, ISources sources, IParks parks)
{
    private const string NoTownshipNote = "部分记录的对象未建档或未登记乡镇，未计入各乡镇。可在企业档案中补填乡镇";

    // A member is identified by its key, so all rows without a key form one member.
    private static readonly Member Unregistered = new("", "未建档的对象"),
        NoIndustry = new("", "行业不详"),
        NoTownship = new("", "乡镇不详"),
        NoTag = new("", "无标签"),
        NoPark = new("", "不在园区内或未建档");
    private static readonly RowFields Division = RowFields.Named(nameof(CountedRow.Division)),
        OfficersField = RowFields.Named(nameof(CountedRow.Officers)),
        EnterpriseField = RowFields.Named(nameof(CountedRow.EnterpriseId));
    private readonly Dictionary<string, SourceEnterprise?> enterprises = [];
    private readonly Dictionary<string, string?> industries = [];
    private IReadOnlyList<IndustrialPark>? allParks;

    public static bool IsArea(string dimension) => dimension is "county" or "city";

    /// <summary>All dimensions of a dataset, including its own.</summary>
    public IReadOnlyList<Dimension> ListDimensions(DatasetModel model)
    {
        List<Dimension> all =
        [
            new("county", "区县", row => [ToAreaMember(row.Division[..6], "00")], Several: false, Division),
            new("city", "地市", row => [ToAreaMember(DivisionScope.CityOf(row.Division), "0000")], Several: false, Division),
            .. model.Dimensions,
        ];
        if (model.OfOfficers)
            all.Add(new("officer", "执法人员", row => row.Officers.Count > 0 ? row.Officers : [Member.None], Several: true, OfficersField));
        if (model.OfEnterprises)
        {
            // 大类 of GB/T 4754: a city has too few enterprises of any one class to compare them.
            all.Add(IndustryDimension("industry", "行业", code => code[..Math.Min(code.Length, 2)]));
            all.Add(IndustryDimension("industry-class", "行业小类", code => code));
            all.Add(EnterpriseDimension("park", "园区", FindParkMember, NoPark));
            all.Add(EnterpriseDimension("township", "乡镇（街道）", FindTownshipMember, NoTownship) with { UnplacedNote = NoTownshipNote });
            all.Add(new("tag", "企业标签", ListTagMembers, Several: true, EnterpriseField));
            all.Add(EnterpriseDimension("enterprise", "企业", one => new(one.Id, one.Name), Unregistered));
        }
        return model.DayWord is null ? all : [.. all, .. Periods.ListDownTo(model.Grain)];
    }

    /// <summary>Looks up the enterprises of some rows, where one of these dimensions needs them.</summary>
    public async Task LoadEnterprises(IEnumerable<Dimension> dimensions, IEnumerable<CountedRow> rows, CancellationToken ct)
    {
        var keys = dimensions.Select(dimension => dimension.Key).ToHashSet();
        var enterpriseIds = rows.Select(row => row.EnterpriseId).OfType<string>();
        if (keys.Overlaps(["industry", "industry-class"]) && enterpriseIds.Where(id => !industries.ContainsKey(id)).ToHashSet() is { Count: > 0 } unknown)
        {
            foreach (var (id, code) in await sources.LoadIndustries(unknown, ct))
                industries[id] = code;
            foreach (var id in unknown)
                industries.TryAdd(id, null);
        }
        if (!keys.Overlaps(["park", "township", "tag", "enterprise"]))
            return;
        allParks ??= await parks.ListAll(ct);
        foreach (var ids in enterpriseIds.Except(enterprises.Keys).ToList().Chunk(2_000))
        {
            var found = await sources.LoadEnterprises(ids, ct);
            foreach (var id in ids)
                enterprises[id] = found.GetValueOrDefault(id);
        }
    }

    private Dimension EnterpriseDimension(string key, string title, Func<SourceEnterprise, Member> toMember, Member none) =>
        new(
            key,
            title,
            row => [enterprises.GetValueOrDefault(row.EnterpriseId ?? "") is { } enterprise ? toMember(enterprise) : none],
            Several: false,
            EnterpriseField
        );

    private Dimension IndustryDimension(string key, string title, Func<string, string> toGroupCode) =>
        new(
            key,
            title,
            row => [industries.GetValueOrDefault(row.EnterpriseId ?? "") is { } code ? ToIndustryMember(toGroupCode(code)) : NoIndustry],
            Several: false,
            EnterpriseField
        );

    private Member ToIndustryMember(string code) => code.Length > 0 ? new(code, divisions.IndustryName(code)) : NoIndustry;

    // Where borders overlap, the first by name.
    private Member FindParkMember(SourceEnterprise enterprise) =>
        allParks?.FirstOrDefault(park => park.Holds(enterprise)) is { } found ? new(found.Id, found.Name) : NoPark;

    private IReadOnlyList<Member> ListTagMembers(CountedRow row) =>
        [.. (enterprises.GetValueOrDefault(row.EnterpriseId ?? "")?.Tags ?? []).Distinct().Select(Member.Of).DefaultIfEmpty(NoTag)];

    private Member FindTownshipMember(SourceEnterprise enterprise) =>
        enterprise.Division.Length >= 9 && divisions.Find(enterprise.Division[..9]) is { } township ? new(township.Code, township.Name) : NoTownship;

    private Member ToAreaMember(string code, string upperLevelSuffix) =>
        new(code, (divisions.Find(code)?.Name ?? code) + (code.EndsWith(upperLevelSuffix, StringComparison.Ordinal) ? "本级" : ""));
}
