using System.Text.Json.Nodes;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Places;

/// <summary>Divisions, borders and industries for pickers and maps.</summary>
internal static class PlaceEndpoints
{
    [StableSchema("Division")]
    internal sealed record Node(string Code, string Name, IReadOnlyList<Node>? Children);

    [StableSchema("Industry")]
    internal sealed record IndustryNode(string Code, string Name, string? Parent, string Level);

    public static void Map(IEndpointRouteBuilder app)
    {
        var places = app.MapGroup("/api").WithTags("places");
        places.MapGet("/divisions/tree", Tree).Requires(Permission.SignedIn).WithSummary("行政区划树");
        places
            .MapGet("/regions/{code}", Region)
            .Open()
            .Produces<JsonObject>(StatusCodes.Status200OK, "application/geo+json")
            .WithSummary("行政区的边界（GeoJSON）");
        places.MapGet("/industries", Industries).Requires(Permission.SignedIn).WithSummary("行业分类");
    }

    // Three levels at most below the root: a city shows its townships, a province or the nation stops at counties.
    // With `own` a post that reaches further than the installation is shown the installation's division alone.
    private static async Task<Ok<List<Node>>> Tree(bool? own, Divisions divisions, CallerContext caller, IHome home, CancellationToken ct)
    {
        var scope = caller.Current.Division;
        if (own == true && await home.Division(ct) is { } code && DivisionScope.Prefix(code).StartsWith(scope, StringComparison.Ordinal))
            scope = DivisionScope.Prefix(code);
        if (scope.Length == 0)
            return TypedResults.Ok(divisions.Below(null).Select(p => Branch(p, divisions, withTownships: false)).ToList());
        var root = divisions.Find(scope) ?? divisions.Find(scope.PadRight(6, '0'));
        return TypedResults.Ok(root is null ? [] : new List<Node> { Branch(root, divisions, withTownships: scope.Length >= 4) });
    }

    private static Node Branch(Division division, Divisions divisions, bool withTownships)
    {
        var below = divisions.Below(division.Code).Where(d => withTownships || d.Level != "township").ToList();
        return new(division.Code, division.Name, below.Count == 0 ? null : [.. below.Select(d => Branch(d, divisions, withTownships))]);
    }

    private static Outcome<ContentHttpResult> Region(string code, Borders borders, Divisions divisions) =>
        borders.GeoJson(code) is { } found
            ? TypedResults.Text(found, "application/geo+json")
            : Refusal.Of("no-border", $"没有载入{divisions.NameOf(code)}的边界，地图上只显示点位。").WithStatus(404);

    private static Ok<List<IndustryNode>> Industries(Divisions divisions) =>
        TypedResults.Ok(divisions.Industries.All.Select(i => new IndustryNode(i.Code, i.Name, i.Parent, i.Level)).ToList());
}
