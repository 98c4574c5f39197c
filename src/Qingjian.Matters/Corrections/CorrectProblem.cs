using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a problem, also after it was assigned or urged. An extension of a due date that was right is requested by
/// 申请延期.</summary>
internal sealed class CorrectProblem(MattersDb db, ISources sources, IUnits units)
{
    public static void Declare(CorrectionRules<Problem> it)
    {
        it.RequiresAny(Permission.CheckOrders, Permission.TriageClues);
        it.NotWhen(one => one.State == ProblemState.Withdrawn, "问题已经撤销，需要的请重新列入清单。");
        it.NotFor(
            (one, caller) => one.AssignedIn?.StartsWith(caller.Division, StringComparison.Ordinal) == false,
            "这个问题是上级交办的，由交办的单位更正或撤回。来不及整改的，请申请延期。"
        );
        it.Firm(one => one.EnterpriseId, one => one.Target).While(IsMovable);
        it.Field(one => one.Target).While(one => one.EnterpriseId is null);
        it.County(one => one.Division).While(one => one.EnterpriseId is null && IsMovable(one));
        it.Field(one => one.Matter);
        it.Field(one => one.Place);
        it.Field(one => one.Source);
        it.Field(one => one.FoundOn);
        it.LaterField(one => one.Owner);
        it.LaterField(one => one.Demand);
        it.LaterField(one => one.MendBy).While(one => ProblemStateMachine.Open.Contains(one.State));
        it.LaterField(one => one.Mending).While(one => one.EnterpriseId is null || one.FollowedIn is not null);
        it.Meets<ProblemRules>((rules, _) => rules.Stored);
        it.ReliedOn(one => one.State != ProblemState.Listed, "问题已经交办");
        it.AfterChange(correction => correction.Get<CorrectProblem>().Correct(correction));
        it.Withdraws(Withdraw);
        it.KeptWhen(one => one.RecheckTaskId is not null, "已经安排回头看的问题不能撤回。");
    }

    // The enterprise cannot be changed for a problem that an inspection or a campaign found, because the record names it.
    private static bool IsMovable(Problem one) => (one.TaskId ?? one.CampaignId ?? one.RecurrenceOf) is null && one.MendedAt is null;

    private static async Task<Refusal?> Withdraw(CorrectionContext<Problem> correction)
    {
        var one = correction.Entity;
        if (one.Owner is { } owner)
            correction.NoteConsequence(owner, "问题从它的待办和月调度表里撤下；已经发给它的文书请另行告知作废");
        return await correction.Work.RunAction<Problem, WithdrawProblem, EmptyRequest>(one, new(one.Version));
    }

    private async Task<Refusal?> Correct(CorrectionContext<Problem> correction)
    {
        var (one, work) = (correction.Entity, correction.Work);

        if (correction.Changed(nameof(one.EnterpriseId)) && one.EnterpriseId is null)
        {
            if (one.Owner == one.Target)
                return Refusal.OfField("correction-value", "owner", "责任单位还是这家企业，请一并更正。");
            correction.Set(each => each.Target, CorrectClue.Unknown);
        }
        else if (correction.Changed(nameof(one.EnterpriseId)))
            await Move(correction);
        if (correction.Changed(nameof(one.Owner), nameof(one.Division)) && one.Owner is { } owner)
        {
            var book = await units.Book(work.Cancellation);
            if (correction.Changed(nameof(one.Owner)) && owner != one.Target && book.Unknown("owner", owner, one.Division, work) is { } unknown)
                return unknown;
            one.HandTo(owner, book.Find(owner, one.Division));
            correction.NoteConsequence("待办和月调度表", $"问题转到{owner}名下");
        }
        if (correction.Changed(nameof(one.MendBy)))
        {
            (one.DelayUntil, one.DelayReason, one.DelayAskedBy, one.DelayAskedAt) = (null, null, null, null);
            correction.NoteConsequence("是否逾期", $"按{BeijingTime.InChinese(one.MendBy!.Value)}计算；还没有签发的督办建议和延期申请作罢");
        }
        if (correction.Changed(nameof(one.Matter)) && one.Demand == ProblemPapers.DraftDemand(correction.Was(each => each.Matter), correction.Was(each => each.Target)))
            correction.Set(each => each.Demand, ProblemPapers.DraftDemand(one.Matter, one.Target), "整改要求");
        var unjust = correction.Changed(nameof(one.Owner), nameof(one.EnterpriseId)) || (correction.Changed(nameof(one.MendBy)) && one.MendBy >= work.Today);
        if (unjust && one.State is ProblemState.Urged or ProblemState.Summoned or ProblemState.HandedOver)
            if (correction.Decide($"已经{one.State.InChinese().TrimStart('已')}", "这一步是按原来的单位或期限作出的", "恢复为整改中"))
            {
                one.PressedOn = null;
                if (await work.RunAction<Problem, RelieveProblem, EmptyRequest>(one, new(one.Version)) is { } why)
                    return why;
            }
        return await Reissue(correction);
    }

    private async Task Move(CorrectionContext<Problem> correction)
    {
        var (one, ct) = (correction.Entity, correction.Work.Cancellation);
        var old = correction.Was(each => each.EnterpriseId) is { } was ? await sources.Enterprise(was, ct) : null;
        if (one.Place == old?.Address && await sources.Enterprise(one.EnterpriseId!, ct) is { Address.Length: > 0 } firm)
            correction.Set(each => each.Place, firm.Address, "地点");
        if (one.Owner == correction.Was(each => each.Target))
            correction.Set(each => each.Owner, one.Target, "责任单位");
    }

    private async Task<Refusal?> Reissue(CorrectionContext<Problem> correction)
    {
        var one = correction.Entity;
        var printed = correction.Changed(nameof(one.Owner), nameof(one.Demand), nameof(one.MendBy), nameof(one.Target), nameof(one.Place), nameof(one.Matter));
        if (!printed || !ProblemStateMachine.Open.Contains(one.State) || one is not { Demand: { } demand, MendBy: { } last })
            return null;
        var papers = db.Set<Paper>().Where(paper => paper.OwnerId == one.Id && paper.Code == "PROBLEM");
        if (!await papers.AnyAsync(correction.Work.Cancellation) || !correction.Decide("交办单", "已经发出的交办单写的是原来的内容", "另出一份交办单"))
            return null;
        return await correction.Work.Issue("PROBLEM", ProblemPapers.Facts(one, ("整改要求", demand), ("整改期限", PaperWords.Of(last))));
    }
}
