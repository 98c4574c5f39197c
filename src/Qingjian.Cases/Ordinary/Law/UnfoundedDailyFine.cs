namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A daily fine that the first fine no longer supports (按日办法 arts 5, 19), and the step that ends it.</summary>
/// <param name="Word">The label of the step.</param>
/// <param name="Act">Name of its action in camel case.</param>
/// <param name="Why">What happened and what has to be done, in whole sentences.</param>
internal sealed record UnfoundedDailyFine(string Word, string Act, string Why)
{
    /// <summary>For the steps that lead to a daily fine or put it into effect.</summary>
    public static readonly Rule<CaseWork> FirstFineStands = new("no-original-fine", "按日连续处罚的，原罚款未被撤销或降低", "按日连续处罚办法第十九条", it =>
        it.Case is { Decision: null, Daily.FirstFine: { } change }
            ? $"原{change.Sentence}{(change.PerDay > Money.Zero ? "请在调查阶段“重新计罚”。" : "请局领导撤销立案或决定不予处罚。")}"
            : null
    );

    /// <summary>Finds a decided daily fine that exceeds what is left of the first fine; null for any other case.</summary>
    public static UnfoundedDailyFine? FindDecided(Case caseFile)
    {
        if (caseFile is not { Daily: { FirstFine: { } change } daily, Decision.Penalty.Fine: { } fine } || fine <= change.PerDay * daily.Days)
            return null;
        // An unserved decision cannot be changed, so it is revoked.
        return change.PerDay > Money.Zero && caseFile.State != CaseState.Decided
            ? new("变更决定", "changeDecision", $"原{change.Sentence}按日连续处罚不得超过{change.PerDay * daily.Days}元，须由局领导“变更决定”。")
            : new("撤销决定", "revokeDecision", $"原{change.Sentence}按日连续处罚已无依据，须由局领导“撤销决定”。");
    }
}
