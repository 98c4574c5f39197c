namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The catalogue of matters in force.</summary>
internal static class ListMatters
{
    /// <param name="Industries">Names; empty for all.</param>
    /// <param name="Concerns">It concerns the source that was asked about.</param>
    internal sealed record Row(
        string Code,
        string Name,
        string Element,
        string Body,
        IReadOnlyList<string> Industries,
        int Percent,
        IReadOnlyList<string> Questions,
        bool Concerns,
        string? Basis
    );

    public static void Map(RouteGroupBuilder tasks) => tasks.MapGet("/matters", Handle).Requires(Permission.ReadClues).WithSummary("检查事项目录");

    private static async Task<Ok<List<Row>>> Handle(
        string? enterpriseId,
        InquiryLaw law,
        ISources sources,
        IDivisions divisions,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var source = enterpriseId is null ? null : await sources.FindEnterprise(enterpriseId, ct);
        return TypedResults.Ok(
            law.Matters(BeijingTime.DayOf(clock.GetUtcNow()))
                .Body.Matters.Select(each => new Row(
                    each.Code,
                    each.Name,
                    each.Element,
                    each.Body,
                    [.. each.Industries.Select(divisions.IndustryName)],
                    each.Percent,
                    [.. each.Form.Select(one => one.Question)],
                    source is not null && each.Concerns(source),
                    each.Basis
                ))
                .ToList()
        );
    }
}
