using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Proposes the organisations that a place usually has and that are not registered yet, under their usual names. Nothing is stored: a person corrects
/// and registers them.</summary>
internal static class ProposeOrganisations
{
    /// <param name="DocumentPrefix">The bureau's prefix of document numbers; empty for other organisations.</param>
    /// <param name="ReviewBody">For a bureau, the government of its level, and for the branch of a city also the government of its seat (行政复议法 art 24); null
    /// for other organisations.</param>
    internal sealed record Proposal(
        OrganisationKind Kind,
        string Name,
        string ShortName,
        string Division,
        string DocumentPrefix = "",
        string? ReviewBody = null
    );

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api")
            .MapGet("/organisations/proposals", Handle)
            .Requires(Permission.ManagePeople)
            .WithTags("people")
            .WithSummary("一个区划通常设有、还没有登记的机构");

    private static async Task<Ok<List<Proposal>>> Handle(string? division, RegistryDb db, IDivisions divisions, CancellationToken ct)
    {
        if (divisions.Find(division ?? "") is not { } place)
            return TypedResults.Ok<List<Proposal>>([]);
        var registered = await db.Organisations.AsNoTracking().Where(o => !o.Closed).ToListAsync(ct);
        var bureau = registered.Find(o => o.Kind == OrganisationKind.Bureau && o.Division == place.Code)?.Name;
        return TypedResults.Ok(
            ListUsualOrganisations(place, bureau, divisions).Where(one => !registered.Exists(o => o.Kind == one.Kind && o.Division == one.Division)).ToList()
        );
    }

    private static IEnumerable<Proposal> ListUsualOrganisations(Division place, string? bureau, IDivisions divisions)
    {
        var (name, code) = (place.Name, place.Code);
        if (place.Level == "county")
        {
            var city = divisions.NameOf(code)[..^name.Length];
            yield return city.Length == 0
                ? new(OrganisationKind.Bureau, $"{name}生态环境局", $"{ShortenCounty(name)}分局", code, $"{ShortenCounty(name)}环", FormatGovernmentName(name))
                : new(
                    OrganisationKind.Bureau,
                    $"{city}生态环境局{ShortenCounty(name)}分局",
                    $"{ShortenCounty(name)}分局",
                    code,
                    $"{city[0]}{ShortenCounty(name)}环",
                    city.EndsWith('市') ? $"{FormatGovernmentName(city)}或者{FormatGovernmentName(name)}" : FormatGovernmentName(city)
                );
            yield return new(OrganisationKind.Team, $"{name}生态环境保护综合执法大队", "执法大队", code);
            yield break;
        }
        var isProvince = place.Level == "province" && !name.EndsWith('市');
        bureau ??= $"{name}生态环境{(isProvince ? "厅" : "局")}";
        yield return new(
            OrganisationKind.Bureau,
            bureau,
            isProvince ? "省厅"
                : name.EndsWith('市') ? "市局"
                : "局机关",
            code,
            place.Level == "province" ? "" : $"{name[0]}环",
            FormatGovernmentName(name)
        );
        var team = place.Level == "province" ? "总队" : "支队";
        yield return new(OrganisationKind.Team, $"{name}生态环境保护综合执法{team}", $"执法{team}", code);
        if (isProvince)
            yield break;
        foreach (var county in divisions.ListChildren(code).SelectMany(each => each.Level == "city" ? divisions.ListChildren(each.Code) : [each]))
            yield return new(OrganisationKind.Branch, $"{bureau}{ShortenCounty(county.Name)}分局", $"{ShortenCounty(county.Name)}分局", county.Code);
    }

    private static string FormatGovernmentName(string place) =>
        place.EndsWith("地区", StringComparison.Ordinal) || place.EndsWith('盟') ? $"{place}行政公署" : $"{place}人民政府";

    // 兴庆区 is 兴庆 in the name of its branch; 泾县 stays whole.
    private static string ShortenCounty(string county) =>
        county.Length > 2
        && county[^1] is ('区' or '县' or '市')
        && !county.EndsWith("自治县", StringComparison.Ordinal)
        && !county.EndsWith("园区", StringComparison.Ordinal)
        && !county.EndsWith("开发区", StringComparison.Ordinal)
            ? county[..^1]
            : county;
}
