namespace Qingjian.Cases.Ordinary.SubProcedures;

/// <summary>Records that the penalty on which a sub-procedure rested is gone, with what is needed to revert a wrong entry.</summary>
/// <param name="On">Beijing day on which the penalty fell.</param>
/// <param name="Reason">What happened, as a sentence without any text that an officer typed.</param>
/// <param name="StateBefore">Name of the state of the sub-procedure until then.</param>
/// <param name="ClockIds">Its clocks that were running.</param>
internal sealed record Fall(DateOnly On, string Reason, string StateBefore, IReadOnlyList<string> ClockIds)
{
    /// <summary>The decision that was revoked; null where the case ended without a penalty.</summary>
    public string? DecisionPaperId { get; init; }

    /// <summary>Number of the letter that told the other authority; null while there is none.</summary>
    public string? LetterNumber { get; init; }
}

/// <summary>A sub-procedure that carries out a penalty or builds on it, and so cannot outlast it (行政强制法 art 41).</summary>
internal interface IRestsOnPenalty
{
    /// <summary>Null while the penalty stands.</summary>
    Fall? Fall { get; set; }

    /// <summary>The name of the present state.</summary>
    string GetStateName();

    /// <summary>Whether a fall of the penalty concerns the sub-procedure.</summary>
    bool CanFall();

    /// <summary>Ends what the agency itself has in hand. <see cref="Fall"/> is already set.</summary>
    /// <returns>Whether the sub-procedure is over, so that its clocks end and its unserved papers are void.</returns>
    bool Lapse(Case caseFile);

    /// <summary>Reverts <see cref="Lapse"/>. <see cref="Fall"/> is still set.</summary>
    void Revive(Case caseFile);

    /// <summary>The authority that was asked to act on the penalty, and what was sent to it; null if there is none.</summary>
    AskedAuthority? FindAskedAuthority();
}

/// <param name="Name">Name of the authority.</param>
/// <param name="Request">What it was asked, as a letter says it, e.g. 移送行政拘留.</param>
internal sealed record AskedAuthority(string Name, string Request);

internal static class Falls
{
    /// <summary>The label of the step that tells another authority.</summary>
    public const string TellStep = "函告处罚依据已不存在";

    /// <summary>The rule for the steps that build on a penalty which is still to be decided, or has been.</summary>
    public static readonly Rule<CaseWork> PenaltyRemains = new("penalty-gone", "案件未终止调查、撤销立案或决定不予处罚，处罚决定未被撤销", "", it =>
        it.Case switch
        {
            { Decision.NoPenalty: true } => "本案已决定不予处罚，不能再以该行为追究责任。",
            { State: CaseState.Revoked } => "本案的处罚决定已被撤销。仍应追究责任时，请局领导先“重新调查”。",
            { Decision: null, State: CaseState.Terminated or CaseState.FilingRevoked or CaseState.Closed } =>
                "本案未作处罚即已终结。如有新的事实，请登记线索，重新立案。",
            _ => null,
        }
    );

    /// <summary>The authority that has still to be told that the penalty is gone; null if none has.</summary>
    public static AskedAuthority? FindUntold(this IRestsOnPenalty procedure) =>
        procedure.Fall is { LetterNumber: null } ? procedure.FindAskedAuthority() : null;

    /// <summary>The letter that has to go out before the case is closed; null if none is due.</summary>
    public static string? DescribeDueLetter(this IRestsOnPenalty procedure) =>
        procedure.FindUntold() is { } authority ? $"函告{authority.Name}，{authority.Request}所依据的处罚已不存在" : null;
}
