using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>The cases that share the act of a case, and what its article says of responsible persons.</summary>
internal static class ReadLinked
{
    /// <param name="Provided">What the article says of responsible persons; empty where it fines none.</param>
    /// <param name="WhyNot">The reason that was given for fining none.</param>
    /// <param name="Cases">The other cases, that of the firm first.</param>
    internal sealed record Family(IReadOnlyList<string> Provided, Forgone? WhyNot, IReadOnlyList<Line> Cases);

    /// <param name="Position">Null for the firm.</param>
    /// <param name="Basis">The articles and tiers that it rests on; empty before they are chosen.</param>
    /// <param name="Penalty">What was decided; null before.</param>
    /// <param name="Fell">The case ended without a penalty, or its decision no longer stands.</param>
    internal sealed record Line(string Id, string Number, string Party, string? Position, CaseState State, string Basis, string? Penalty, bool Fell);

    public static void Map(RouteGroupBuilder cases) => cases.MapGet("/{id}/linked", Handle).Requires(Permission.ReadCases).WithSummary("双罚的关联案件");

    private static async Task<Outcome<Family>> Handle([ById<MattersDb>] Case caseFile, MattersDb db, LinkedCases linked, CancellationToken ct)
    {
        var firmCaseId = caseFile.FirmCaseId ?? caseFile.Id;
        var others = await db.Set<Case>()
            .AsNoTracking()
            .Where(each => each.Id != caseFile.Id && (each.Id == firmCaseId || each.FirmCaseId == firmCaseId))
            .OrderBy(each => each.CreatedAt)
            .ToListAsync(ct);
        var provided = linked.CanOpenCases(caseFile) ? caseFile.Violations().SelectMany(linked.ListPersonProvisions) : [];
        return new Family(
            [.. provided.Select(each => $"{each.Tier!.Persons!.Penalty ?? each.PenaltyLaw}：{each.Tier.Persons.Describe()}").Distinct()],
            caseFile.Forgone.Find(each => each.Step == LinkedCases.Step),
            [.. others.OrderBy(each => each.Id != firmCaseId).Select(ToLine)]
        );
    }

    private static Line ToLine(Case other) =>
        new(
            other.Id,
            other.Number,
            other.Party.Name,
            other.Party.Post?.Position,
            other.State,
            other.JoinDistinct(one => one.Law?.Chosen is { } chosen ? chosen.PenaltyLaw + (chosen.Tier?.When is { } tier ? $"（{tier}）" : "") : null),
            other.Decision is { } decision ? CaseText.PenaltyLine(decision.Penalty) : null,
            other.State is CaseState.NotFiled or CaseState.FilingRevoked or CaseState.Terminated or CaseState.Revoked || other.Decision?.NoPenalty == true
        );
}
