using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>拒不改正 that the officers find without a re-inspection of the case. It needs an order from elsewhere, and legal review.</summary>
internal static class AssertedDefiance
{
    public static readonly Rule<Proposal> Proven = new(
        "defiance-unproven",
        "认定拒不改正的，有复查记录或此前的责令改正文书",
        "行政处罚法第四十条",
        async it =>
            IsAsserted(it) && !(await it.Work.LoadEvidence()).Any(piece => piece.Origin == "file" && piece.Name.Contains("责令", StringComparison.Ordinal)),
        "认定了拒不改正，但案卷中没有相应的责令改正和复查记录。请先责令改正并“登记复查”；如此前已另行责令，请将该文书登记为证据，名称中注明“责令”；否则请在“选定法律依据”中取消这一认定。"
    );

    public static IEnumerable<string> ListDoubts(Proposal it)
    {
        if (IsAsserted(it))
            yield return "拒不改正由承办人认定，本案没有相应的复查记录。请核对此前的责令改正文书已经送达，且当事人逾期仍未改正。";
    }

    // The order and its re-inspection are in the case of the firm, and not in that of a responsible person.
    private static bool IsAsserted(Proposal it) =>
        !it.Penalty.IsNone()
        && it.Case.Party.Post is null
        && !it.Case.HasDefiedOrder()
        && it.Case.PunishedViolations(it.Penalty).Any(one => one.Law?.Found.Contains(Aggravation.Defied) == true);
}
