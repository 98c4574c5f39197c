namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>机构意见: the step of the head of the unit (大队长) between the proposal and the approval of a filing.</summary>
internal sealed record UnitOpinion(UnitStanding Standing)
{
    /// <summary>The approval is in no inbox meanwhile. False where a head of the unit may approve the filing himself.</summary>
    public bool Holds { get; init; }

    /// <summary>His opinion, or why he sent the proposal back.</summary>
    public string? Text { get; init; }
    public string? ById { get; init; }
    public string? ByName { get; init; }
    public DateTimeOffset? At { get; init; }

    /// <summary>It is due and not given.</summary>
    public bool Lacking() => Standing is UnitStanding.Asked or UnitStanding.SentBack;

    /// <summary>An earlier version let the filing be approved without it, and the case is not decided yet.</summary>
    public static bool IsOwedAfterFiling(Case caseFile) => caseFile.Filing.Unit?.Lacking() == true && CaseStateMachine.Undecided.Contains(caseFile.State);
}

internal enum UnitStanding
{
    Asked,
    SentBack,
    Given,

    /// <summary>He proposed the filing himself.</summary>
    Proposer,

    /// <summary>He approved it himself.</summary>
    Approver,

    /// <summary>Nobody holds such a post for the place.</summary>
    NoPost,
}

/// <summary>Knows whether a filing has a head of the unit to wait for. Whoever dispatches the tasks of a place is one.</summary>
internal sealed class UnitHeads(IPostHolders holders)
{
    /// <summary>With a proposal, and with one that is made again.</summary>
    public async Task Ask(Case caseFile, Caller proposer, CancellationToken ct)
    {
        var heads = await holders.HoldingIn(Permission.DispatchTasks, caseFile.Division, ct);
        var unit =
            heads.Count == 0 ? new UnitOpinion(UnitStanding.NoPost)
            : heads.Contains(proposer.PersonId)
                ? new UnitOpinion(UnitStanding.Proposer)
                {
                    ById = proposer.PersonId,
                    ByName = proposer.Name,
                    At = caseFile.Filing.ProposedAt,
                }
            : new UnitOpinion(UnitStanding.Asked) { Holds = !heads.Overlaps(await holders.HoldingIn(Permission.ApproveFiling, caseFile.Division, ct)) };
        caseFile.Filing = caseFile.Filing with { Unit = unit };
    }

    /// <summary>The same for the cases that began with an act.</summary>
    public async Task AskForNew(UnitOfWork work)
    {
        foreach (var caseFile in work.Created.OfType<Case>().Where(each => each is { State: CaseState.Filing, Filing.Unit: null }).ToList())
            await Ask(caseFile, work.Caller, work.Cancellation);
    }

    /// <summary>The step as it stands for the caller who decides on the filing now: posts may have changed since the proposal.</summary>
    public async Task<UnitOpinion?> AtDecision(CaseWork work)
    {
        if (work.Case.Filing.Unit is not { } unit || !unit.Lacking())
            return work.Case.Filing.Unit;
        var heads = await holders.HoldingIn(Permission.DispatchTasks, work.Case.Division, work.Cancellation);
        return heads.Count == 0 ? new(UnitStanding.NoPost)
            : work.Caller.IsAmong(heads)
                ? new(UnitStanding.Approver)
                {
                    ById = work.Caller.PersonId,
                    ByName = work.Caller.Name,
                    At = work.Now,
                }
            : unit;
    }

    /// <summary>Nobody approves a filing that was sent back.</summary>
    public Rule<CaseWork> NotSentBack =>
        new(
            "unit-opinion",
            "承办机构负责人没有退回本案",
            "",
            async it => await AtDecision(it) is { Standing: UnitStanding.SentBack },
            "承办机构负责人已退回本案，须由承办人修改后重新提请。"
        );

    /// <summary>The opinion can be given after the approval too, so the decision asks for it again.</summary>
    public Rule<CaseWork> Endorsed =>
        new(
            "unit-opinion",
            "承办机构负责人已经对立案签署意见",
            "",
            async it => it.Case.Decision is null ? (await Asked(it))?.Lacking() == true : it.Case.Filing.Unit?.Lacking() == true,
            "承办机构负责人还没有对立案签署意见。案件已在他的待办中，签署后才能继续办理。"
        )
        {
            Lasts = true,
        };

    // Whoever approves the filing and heads the unit stands for both. Later only the absence of the post excuses it.
    private async Task<UnitOpinion?> Asked(CaseWork work) =>
        await AtDecision(work) is var now && now is { Standing: UnitStanding.Approver } && work.Case.State != CaseState.Filing ? work.Case.Filing.Unit : now;
}
