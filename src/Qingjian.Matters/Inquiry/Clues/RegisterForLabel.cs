namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>按标签登记线索: registers one clue for each source that has a label, as a campaign needs. Each is verified and dispatched like any other.</summary>
internal static class RegisterForLabel
{
    /// <summary>Nobody could verify more clues than this at once.</summary>
    private const int MaxClues = 200;

    /// <param name="Label">Label of sources.</param>
    /// <param name="SourceCode">Where the clues come from.</param>
    /// <param name="SourceSubcode">The sub-source of the clues.</param>
    /// <param name="FoundAt">When.</param>
    /// <param name="Element">Element of the environment.</param>
    /// <param name="Content">What is to be looked at, the same for all.</param>
    internal sealed record Request(string Label, string SourceCode, string? SourceSubcode, DateTimeOffset FoundAt, string Element, string Content);

    /// <param name="Made">How many clues.</param>
    internal sealed record Answer(int Made);

    public static void Map(RouteGroupBuilder clues) => clues.MapPost("/for-label", Handle).Requires(Permission.RegisterClues).WithSummary("按标签批量登记线索");

    private static async Task<Outcome<Answer>> Handle(Request request, MattersDb db, ISources sources, ClueRules rules, EnterClue entry, CancellationToken ct)
    {
        var labelledIds = await db.Segments.Where(m => m.Name == request.Label).Select(m => m.EnterpriseId).ToHashSetAsync(ct);
        var enterprises = (await sources.AllEnterprises(ct)).Where(e => labelledIds.Contains(e.Id) && e.State == EnterpriseState.Operating).ToList();
        if (enterprises.Count is 0 or > MaxClues)
            return Refusal.OfField(
                "label-sources",
                "label",
                enterprises.Count == 0
                    ? "管辖范围内没有在产企业带该标签，请选择其他标签。"
                    : $"带该标签的在产企业有{enterprises.Count}家，一次最多{MaxClues}家，请选择范围更小的标签。"
            );

        var clues = new List<NewClue>();
        foreach (var source in enterprises)
        {
            var singleRequest = new StableClueRequest(
                request.SourceCode,
                request.SourceSubcode,
                request.FoundAt,
                source.Id,
                OutletId: null,
                Target: null,
                Division: null,
                Place: null,
                request.Element,
                request.Content,
                FileIds: null
            );
            if (!RegisterClue.BuildClue(singleRequest, source, outlet: null, rules, db).Try(out var newClue, out var why))
                return why;
            clues.Add(newClue);
        }
        foreach (var clue in clues)
            await entry.Register(clue, ct);
        return new Answer(clues.Count);
    }
}
