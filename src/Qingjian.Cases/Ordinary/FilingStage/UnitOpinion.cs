namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>机构意见: the step of the head of the unit (大队长) between the proposal and the approval of a filing.</summary>
internal sealed record UnitOpinion(UnitStanding Standing)
{
    /// <summary>The approval is in no inbox meanwhile. False where a head of the unit may approve the filing himself.</summary>
    public bool Holds { get; init; }

    /// <summary>The unit head's opinion, or the reason for sending the proposal back.</summary>
    public string? Text { get; init; }
    public string? ById { get; init; }
    public string? ByName { get; init; }
    public DateTimeOffset? At { get; init; }

    /// <summary>Whether the opinion is required and has not been given.</summary>
    public bool IsPending() => Standing is UnitStanding.Asked or UnitStanding.SentBack;

    /// <summary>Whether an earlier version allowed the filing to be approved without the opinion, and the case is still undecided.</summary>
    public static bool IsOwedAfterFiling(Case caseFile) => caseFile.Filing.Unit?.IsPending() == true && CaseStateMachine.Undecided.Contains(caseFile.State);
}

internal enum UnitStanding
{
    Asked,
    SentBack,
    Given,

    /// <summary>The unit head proposed the filing.</summary>
    Proposer,

    /// <summary>The unit head approved the filing.</summary>
    Approver,

    /// <summary>Nobody holds such a post for the place.</summary>
    NoPost,

    /// <summary>The unit head will review the whole file (办法30 art 38), so the filing does not wait for him. No article demands his opinion.</summary>
    Reviewer,
}

/// <summary>Determines whether a filing must wait for a unit head. Anybody who dispatches the tasks of a place counts as one.</summary>
internal sealed class UnitHeads(IPostHolders holders)
{
    /// <summary>Requests the unit's opinion when a filing is proposed or resubmitted.</summary>
    public async Task RequestOpinion(Case caseFile, Caller proposer, CancellationToken ct)
    {
        var heads = await holders.ListHoldersIn(Permission.DispatchTasks, caseFile.Division, ct);
        var unit =
            heads.Count == 0 ? new UnitOpinion(UnitStanding.NoPost)
            : heads.Contains(proposer.PersonId)
                ? new UnitOpinion(UnitStanding.Proposer)
                {
                    ById = proposer.PersonId,
                    ByName = proposer.Name,
                    At = caseFile.Filing.ProposedAt,
                }
            : heads.IsSubsetOf(await holders.ListHoldersIn(Permission.ReviewCases, caseFile.Division, ct)) ? new UnitOpinion(UnitStanding.Reviewer)
            : new UnitOpinion(UnitStanding.Asked) { Holds = !heads.Overlaps(await holders.ListHoldersIn(Permission.ApproveFiling, caseFile.Division, ct)) };
        caseFile.Filing = caseFile.Filing with { Unit = unit };
    }

    /// <summary>Asks for the unit's opinion on the cases that an action has created.</summary>
    public async Task AskForNew(UnitOfWork work)
    {
        foreach (var caseFile in work.Created.OfType<Case>().Where(each => each is { State: CaseState.Filing, Filing.Unit: null }).ToList())
            await RequestOpinion(caseFile, work.Caller, work.Cancellation);
    }

    /// <summary>The current state of the opinion for the caller who decides on the filing, because posts may have changed since the proposal.</summary>
    public async Task<UnitOpinion?> ResolveOpinion(CaseWork work)
    {
        if (work.Case.Filing.Unit is not { } unit || !unit.IsPending())
            return work.Case.Filing.Unit;
        var heads = await holders.ListHoldersIn(Permission.DispatchTasks, work.Case.Division, work.Cancellation);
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
            async it => await ResolveOpinion(it) is { Standing: UnitStanding.SentBack },
            "承办机构负责人已退回本案，须由承办人修改后重新提请。"
        );

    /// <summary>The opinion can be given after the approval too, so the decision asks for it again.</summary>
    public Rule<CaseWork> Endorsed =>
        new(
            "unit-opinion",
            "承办机构负责人已经对立案签署意见",
            "",
            async it => it.Case.Decision is null ? (await ResolveForEndorsement(it))?.IsPending() == true : it.Case.Filing.Unit?.IsPending() == true,
            "承办机构负责人尚未对立案签署意见。案件已在其待办中，签署后才能继续办理。"
        )
        {
            MustKeepHolding = true,
        };

    // Somebody who approves the filing and also heads the unit acts in both roles. After the filing, only the absence of the post excuses a missing opinion.
    private async Task<UnitOpinion?> ResolveForEndorsement(CaseWork work) =>
        await ResolveOpinion(work) is var current && current is { Standing: UnitStanding.Approver } && work.Case.State != CaseState.Filing
            ? work.Case.Filing.Unit
            : current;
}
