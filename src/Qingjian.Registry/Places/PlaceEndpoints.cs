using System.Text.Json.Nodes;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Places;

/// <summary>Divisions, borders and industries for pickers and maps.</summary>
internal static class PlaceEndpoints
{
    public static void Map(IEndpointRouteBuilder app)
    {
        var places = app.MapGroup("/api").WithTags("places");
        places.MapGet("/divisions/tree", GetDivisionTree).Requires(Permission.SignedIn).WithSummary("行政区划树");
        places
            .MapGet("/regions/{code}", GetRegionBorders)
            .Open()
            .Produces<JsonObject>(StatusCodes.Status200OK, "application/geo+json")
            .WithSummary("行政区的边界（GeoJSON）");
        places.MapGet("/industries", ListIndustries).Requires(Permission.SignedIn).WithSummary("行业分类");
    }

    // Three levels at most below the root: a city shows its townships, a province or the nation stops at counties.
    // With `own` a post that reaches further than the installation is shown the installation's division alone.
    private static async Task<Ok<List<StableDivision>>> GetDivisionTree(
        bool? own,
        Divisions divisions,
        CallerContext caller,
        IHomeBureau home,
        CancellationToken ct
    )
    {
        var scope = caller.Current.Division;
        if (own == true && await home.Division(ct) is { } code && DivisionScope.Prefix(code).StartsWith(scope, StringComparison.Ordinal))
            scope = DivisionScope.Prefix(code);
        if (scope.Length == 0)
            return TypedResults.Ok(divisions.ListChildren(null).Select(p => BuildNode(p, divisions, withTownships: false)).ToList());
        var root = divisions.Find(scope) ?? divisions.Find(scope.PadRight(6, '0'));
        return TypedResults.Ok(root is null ? [] : new List<StableDivision> { BuildNode(root, divisions, withTownships: scope.Length >= 4) });
    }

    private static StableDivision BuildNode(Division division, Divisions divisions, bool withTownships)
    {
        var children = divisions.ListChildren(division.Code).Where(d => withTownships || d.Level != "township").ToList();
        return new(division.Code, division.Name, children.Count == 0 ? null : [.. children.Select(d => BuildNode(d, divisions, withTownships))]);
    }

    private static Outcome<ContentHttpResult> GetRegionBorders(string code, Borders borders, Divisions divisions) =>
        borders.BuildGeoJson(code) is { } found
            ? TypedResults.Text(found, "application/geo+json")
            : Refusal.Of("no-border", $"未载入{divisions.NameOf(code)}的边界，地图上只显示点位。").WithStatus(404);

    private static Ok<List<StableIndustry>> ListIndustries(Divisions divisions) =>
        TypedResults.Ok(divisions.Industries.All.Select(i => new StableIndustry(i.Code, i.Name, i.Parent, i.Level)).ToList());
}
