using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a problem, also after it was assigned or urged. An extension of a due date that was right is requested by
/// 申请延期.</summary>
internal sealed class CorrectProblem(MattersDb db, ISources sources, IUnits units)
{
    public static void Declare(CorrectionRules<Problem> it)
    {
        it.RequiresAny(Permission.CheckOrders, Permission.TriageClues);
        it.NotWhen(problem => problem.State == ProblemState.Withdrawn, "问题已经撤销，如有需要，请重新列入清单。");
        it.NotFor(
            (problem, caller) => problem.AssignedIn?.StartsWith(caller.Division, StringComparison.Ordinal) == false,
            "该问题是上级交办的，由交办的单位更正或撤回。如无法按期完成整改，请申请延期。"
        );
        it.EnterpriseField(problem => problem.EnterpriseId, problem => problem.Target).OnlyWhile(IsMovable);
        it.Field(problem => problem.Target).OnlyWhile(problem => problem.EnterpriseId is null);
        it.DivisionField(problem => problem.Division).OnlyWhile(problem => problem.EnterpriseId is null && IsMovable(problem));
        it.Field(problem => problem.Matter);
        it.Field(problem => problem.Place);
        it.Field(problem => problem.Source);
        it.Field(problem => problem.FoundOn);
        it.FieldOnceSet(problem => problem.Owner);
        it.FieldOnceSet(problem => problem.Demand);
        it.FieldOnceSet(problem => problem.MendBy).OnlyWhile(problem => ProblemStateMachine.Open.Contains(problem.State));
        it.FieldOnceSet(problem => problem.Mending).OnlyWhile(problem => problem.EnterpriseId is null || problem.FollowedIn is not null);
        it.MustMeet<ProblemRules>((rules, _) => rules.Stored);
        it.NeedsApprovalWhen(problem => problem.State != ProblemState.Listed, "问题已经交办");
        it.AfterChange(correction => correction.Get<CorrectProblem>().Correct(correction));
        it.Withdraws(Withdraw);
        it.NotWithdrawnWhen(problem => problem.RecheckTaskId is not null, "已经安排回头看的问题不能撤回。");
    }

    // The enterprise cannot be changed for a problem that an inspection or a campaign found, because the record names it.
    private static bool IsMovable(Problem problem) => (problem.TaskId ?? problem.CampaignId ?? problem.RecurrenceOf) is null && problem.MendedAt is null;

    private static async Task<Refusal?> Withdraw(CorrectionContext<Problem> correction)
    {
        var problem = correction.Entity;
        if (problem.Owner is { } owner)
            correction.NoteConsequence(owner, "问题从该单位的待办和月调度表中撤下；已发出的文书请另行告知作废");
        return await correction.Work.RunAction<Problem, WithdrawProblem, EmptyRequest>(problem, new(problem.Version));
    }

    private async Task<Refusal?> Correct(CorrectionContext<Problem> correction)
    {
        var (problem, work) = (correction.Entity, correction.Work);

        if (correction.Changed(nameof(problem.EnterpriseId)) && problem.EnterpriseId is null)
        {
            if (problem.Owner == problem.Target)
                return Refusal.OfField("correction-value", "owner", "责任单位仍是该企业，请一并更正。");
            correction.Set(each => each.Target, CorrectClue.UnknownTarget);
        }
        else if (correction.Changed(nameof(problem.EnterpriseId)))
            await ChangeEnterprise(correction);
        if (correction.Changed(nameof(problem.Owner), nameof(problem.Division)) && problem.Owner is { } owner)
        {
            var book = await units.LoadBook(work.Cancellation);
            if (correction.Changed(nameof(problem.Owner)) && owner != problem.Target && book.CheckKnown("owner", owner, problem.Division, work) is { } unknown)
                return unknown;
            problem.HandTo(owner, book.Find(owner, problem.Division));
            correction.NoteConsequence("待办和月调度表", $"问题转到{owner}名下");
        }
        if (correction.Changed(nameof(problem.MendBy)))
        {
            (problem.DelayUntil, problem.DelayReason, problem.DelayAskedBy, problem.DelayAskedAt) = (null, null, null, null);
            correction.NoteConsequence("是否逾期", $"按{BeijingTime.InChinese(problem.MendBy!.Value)}计算；尚未签发的督办建议和延期申请不再办理");
        }
        if (
            correction.Changed(nameof(problem.Matter))
            && problem.Demand == ProblemPapers.DraftDemand(correction.GetOldValue(each => each.Matter), correction.GetOldValue(each => each.Target))
        )
            correction.Set(each => each.Demand, ProblemPapers.DraftDemand(problem.Matter, problem.Target), "整改要求");
        var escalationUnfounded =
            correction.Changed(nameof(problem.Owner), nameof(problem.EnterpriseId))
            || (correction.Changed(nameof(problem.MendBy)) && problem.MendBy >= work.Today);
        if (escalationUnfounded && problem.State is ProblemState.Urged or ProblemState.Summoned or ProblemState.HandedOver)
            if (correction.Decide($"已经{problem.State.InChinese().TrimStart('已')}", "该步骤是按原来的单位或期限作出的", "恢复为整改中"))
            {
                problem.PressedOn = null;
                if (await work.RunAction<Problem, RelieveProblem, EmptyRequest>(problem, new(problem.Version)) is { } why)
                    return why;
            }
        return await ReissuePaper(correction);
    }

    private async Task ChangeEnterprise(CorrectionContext<Problem> correction)
    {
        var (problem, ct) = (correction.Entity, correction.Work.Cancellation);
        var old = correction.GetOldValue(each => each.EnterpriseId) is { } was ? await sources.FindEnterprise(was, ct) : null;
        if (problem.Place == old?.Address && await sources.FindEnterprise(problem.EnterpriseId!, ct) is { Address.Length: > 0 } firm)
            correction.Set(each => each.Place, firm.Address, "地点");
        if (problem.Owner == correction.GetOldValue(each => each.Target))
            correction.Set(each => each.Owner, problem.Target, "责任单位");
    }

    private async Task<Refusal?> ReissuePaper(CorrectionContext<Problem> correction)
    {
        var problem = correction.Entity;
        var printedFieldChanged = correction.Changed(
            nameof(problem.Owner),
            nameof(problem.Demand),
            nameof(problem.MendBy),
            nameof(problem.Target),
            nameof(problem.Place),
            nameof(problem.Matter)
        );
        if (!printedFieldChanged || !ProblemStateMachine.Open.Contains(problem.State) || problem is not { Demand: { } demand, MendBy: { } last })
            return null;
        var papers = db.Set<Paper>().Where(paper => paper.OwnerId == problem.Id && paper.Code == "PROBLEM");
        if (!await papers.AnyAsync(correction.Work.Cancellation) || !correction.Decide("交办单", "已经发出的交办单写的是原来的内容", "另出一份交办单"))
            return null;
        return await correction.Work.Issue("PROBLEM", ProblemPapers.BuildFields(problem, ("整改要求", demand), ("整改期限", PaperWords.Of(last))));
    }
}
