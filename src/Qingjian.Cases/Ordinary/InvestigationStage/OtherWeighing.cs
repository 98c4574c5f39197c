using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>The fine that the discretion table gives for the same facts under the other law (old or new) when the law has changed.</summary>
/// <param name="Key">The tier of that law.</param>
/// <param name="Fine">Null where that law has another table, so that the facts cannot be carried over.</param>
/// <param name="Steps">The calculation.</param>
internal sealed record OtherWeighing(string Key, Money? Fine, IReadOnlyList<FineStep> Steps)
{
    /// <summary>Returns null if the law has not changed, or if the fine is to be mapped to the same relative position in the other range.</summary>
    public static async Task<OtherWeighing?> Of(CaseWork work, IWeighing weighing, Violation one, AssessFine.Request request, FineAssessment own, FineCut? cut)
    {
        if (work.Law.Compared(work.Case, one, work.Today, Imposed.Unknown) is not { Other: { } other, Options.Count: > 0 } || other.Terms().Fine is null)
            return null;
        var tables = await weighing.Tables(work.Case, one with { Law = one.Law! with { Chosen = other } }, work.Cancellation);
        if (tables.FirstOrDefault(each => each.Rule.Id == own.TableId) is not { } table)
            return own is { TableId.Length: > 0, ExampleOnly: false } && tables.Any(each => !each.ExampleOnly) ? new(other.Key, null, []) : null;
        var adjustment = new Adjustment(request.Adjustment, request.AdjustmentPercent, request.Reason) { Cut = cut };
        return own.Suggested == own.Confirmed && Judgement.Discretion.Discretion.Suggest(table, AssessFine.ByFactor(request.Choices), adjustment).Try(out var result, out _)
            ? new(other.Key, result.Final, result.Steps)
            : null;
    }
}
