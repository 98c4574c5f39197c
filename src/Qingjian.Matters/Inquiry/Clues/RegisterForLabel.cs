namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>按标签登记线索: registers one clue for each source that has a label, as a campaign needs. Each is verified and dispatched like any other.</summary>
internal static class RegisterForLabel
{
    /// <summary>Nobody could verify more clues than this at once.</summary>
    private const int Max = 200;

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

    private static async Task<Outcome<Answer>> Handle(
        Request request,
        MattersDb db,
        ISources sources,
        ClueRules rules,
        EnterClue entry,
        CancellationToken ct
    )
    {
        var bearing = await db.Segments.Where(m => m.Name == request.Label).Select(m => m.EnterpriseId).ToHashSetAsync(ct);
        var found = (await sources.AllEnterprises(ct)).Where(e => bearing.Contains(e.Id) && e.State == EnterpriseState.Operating).ToList();
        if (found.Count is 0 or > Max)
            return Refusal
                .OfField(
                    "label-sources",
                    "label",
                    found.Count == 0
                        ? "管辖范围内没有在产企业带这个标签，请选择其他标签。"
                        : $"带这个标签的在产企业有{found.Count}家，一次最多{Max}家，请用条件更窄的标签。"
                );

        var clues = new List<NewClue>();
        foreach (var source in found)
        {
            var one = new RegisterClue.Request(
                request.SourceCode,
                request.SourceSubcode,
                request.FoundAt,
                source.Id,
                null,
                null,
                null,
                null,
                request.Element,
                request.Content,
                null
            );
            if (!RegisterClue.Decide(one, source, null, rules, db).Try(out var what, out var why))
                return why;
            clues.Add(what);
        }
        foreach (var clue in clues)
            await entry.Enter(clue, ct);
        return new Answer(clues.Count);
    }
}
