using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Disclosure;

/// <summary>How long a decision is shown, in months from its day.</summary>
/// <param name="LeastMonths">Before these are over, credit cannot be repaired.</param>
/// <param name="MostMonths">After these it is taken down.</param>
internal sealed record ShowingTerm(int LeastMonths, int MostMonths);

/// <summary>One version of <c>law/showing-terms</c>.</summary>
internal sealed record TermTable(
    ShowingTerm Ordinary,
    ShowingTerm Serious,
    IReadOnlyList<string> SeriousKinds,
    IReadOnlyList<string> SeriousCauses,
    int AnswerWorkingDays
);

/// <summary>公示期: how long a decision is shown, under the law in force on the day of the decision.</summary>
internal sealed class ShowingTerms(IOptions<StorageOptions> storage)
{
    private readonly LawTable<TermTable> tables = new(storage.Value, "showing-terms");

    public LawVersion<TermTable> On(DateOnly day) => tables.On(day);

    /// <summary>Sets the term of a publication. If the decision no longer exists, the ordinary term applies.</summary>
    public void AssignTerm(Publication publication, DecisionText? decision)
    {
        var table = On(publication.PenalisedOn()).Body;
        publication.PartyId = decision?.EnterpriseId;
        publication.Serious =
            decision is not null && (decision.CauseCodes.Intersect(table.SeriousCauses).Any() || decision.Kinds.Intersect(table.SeriousKinds).Any());
        var term = publication.Serious ? table.Serious : table.Ordinary;
        publication.RepairFrom = publication.PenalisedOn().AddMonths(term.LeastMonths).AddDays(1);
        publication.ShownUntil = publication.PenalisedOn().AddMonths(term.MostMonths);
    }
}
