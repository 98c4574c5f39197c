using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>The two causes under which an exceedance can be filed: exceeding the permit (法典 art 1103) and exceeding the standard (art 1107).</summary>
/// <param name="Codes">Both causes, the likelier first.</param>
/// <param name="Decided">The cause to preselect; null where the file does not decide.</param>
/// <param name="Reason">What the file says about the permit, and what follows from it.</param>
internal sealed record ExceedanceCauses(IReadOnlyList<string> Codes, string? Decided, string Reason)
{
    /// <param name="ofStandard">The cause of exceeding the standard, for water or for air.</param>
    /// <param name="exceedsPermit">Whether every limit that was exceeded is taken from a permit.</param>
    public static ExceedanceCauses Propose(string ofStandard, bool exceedsPermit, IReadOnlyList<PermitStatement> statements)
    {
        const string ofPermit = RivalCauses.OverPermit;
        var (isAffirmed, isDenied) = (statements.Any(each => each.Holds), statements.Any(each => !each.Holds));
        var found = string.Join('；', statements.Select(each => each.Said).Concat(exceedsPermit ? ["超过的是排污许可证载明的限值"] : []));
        if (exceedsPermit && !isDenied)
            return new([ofPermit, ofStandard], ofPermit, $"{found}，已预选超过许可排污的案由。");
        if (isDenied && !isAffirmed && !exceedsPermit)
            return new([ofStandard, ofPermit], ofStandard, $"{found}，已预选超标排放的案由。");
        // A permit need not state a concentration for every pollutant, so holding one does not decide.
        var advice = isDenied
            ? "以上记载不一致，请核实后选择案由。"
            : "请查看排污许可证：如已载明该项许可排放浓度，请选择超过许可排污的案由，并在案情中注明该浓度；如未载明或无证，请选择超标排放的案由。";
        return new(
            isAffirmed || exceedsPermit ? [ofPermit, ofStandard] : [ofStandard, ofPermit],
            Decided: null,
            $"{(found.Length > 0 ? found : "企业档案和笔录均未记载排污许可情况")}。{advice}"
        );
    }
}
