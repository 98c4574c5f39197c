using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a task, until its officers have been on site. From then on its inspection record counts, which is amended and never
/// rewritten.</summary>
internal sealed class CorrectTask(
    MattersDb db,
    ISources sources,
    InquiryLaw law,
    VisitBudget budget,
    TaskClock clock,
    HiddenInformants informants,
    IExpertAdvice advice
)
{
    private static readonly TimeSpan SelfCorrectionWindow = TimeSpan.FromMinutes(15);

    public static void Declare(CorrectionRules<FieldTask> it)
    {
        it.RequiresAny(Permission.HandleTasks, Permission.TriageClues);
        it.EnterpriseField(task => task.EnterpriseId, task => task.Target)
            .OnlyWhile(task => IsUpcoming(task) && task.ClueId is null && !HasExternalOrigin(task));
        it.Field(task => task.Place).MayNameInformant().OnlyWhile(IsUpcoming);
        it.Field(task => task.Facts).MayNameInformant().OnlyWhile(IsUpcoming);
        it.Field(task => task.Element).ChosenFrom((all, _, _) => ListElementChoices(all)).OnlyWhile(task => IsUpcoming(task) && task.ClueId is null);
        it.FieldOnceSet(task => task.VisitOn).OnlyWhile(IsDispatched);
        it.FieldOnceSet(task => task.LeadPersonId).ChosenFrom(ListOfficerChoices).OnlyWhile(task => IsDispatched(task) && task.DrawId is null);
        it.FieldOnceSet(task => task.SecondPersonId).ChosenFrom(ListOfficerChoices).OnlyWhile(task => IsDispatched(task) && task.DrawId is null);
        it.FieldOnceSet(task => task.Instruction).MayNameInformant().OnlyWhile(IsUpcoming);
        it.Field(task => task.Priority).OnlyWhile(task => IsUpcoming(task) && task.State != TaskState.Initiated);
        it.FieldOnceSet(task => task.DueAt).OnlyWhile(task => !TaskStateMachine.Ended.Contains(task.State) && task.DrawId is null);
        it.MustMeet<TaskRules>((rules, _) => rules.Stored);
        it.AfterChange(correction => correction.Get<CorrectTask>().Correct(correction));
        it.NotCorrected("随线索发起的任务，对象请在线索或举报件上更正。到场以后的内容以笔录为准，请补正笔录。");
        it.Withdraws(correction => correction.Get<CorrectTask>().Withdraw(correction));
        it.NotWithdrawnWhen(task => WasVisited(task) || task.MergedInto is not null, "已经检查过的任务不能撤回：入企检查已实际发生，须如实计数。");
        it.NotWithdrawnWhen(
            task => HasExternalOrigin(task) && task.State == TaskState.Dismissed,
            "任务已经撤销；该任务属于抽查、行动、案件或回头看，须保留在相应清单中。"
        );
    }

    public static Task<IEnumerable<CorrectionChoice>> ListElementChoices(IServiceProvider services) =>
        Task.FromResult(
            services
                .GetRequiredService<InquiryLaw>()
                .Sources(services.GetRequiredService<MattersDb>().Today)
                .Elements.Select(each => new CorrectionChoice(each.Code, each.Name))
        );

    public static bool WasVisited(FieldTask task) =>
        task.FeedbackAt is not null || task.State is TaskState.OnSite or TaskState.Feedback or TaskState.Verified or TaskState.Rework or TaskState.Closed;

    private static bool IsUpcoming(FieldTask task) => !WasVisited(task) && task.State is not (TaskState.Dismissed or TaskState.Remote);

    private static bool IsDispatched(FieldTask task) => task.State is TaskState.Dispatched or TaskState.Accepted;

    // Whether others rely on the task. They do not if the caller dispatched it a few minutes ago, its officers have not accepted it and no head has signed its
    // form.
    private async Task<bool> IsReliedOn(FieldTask task, UnitOfWork work)
    {
        if (task.State != TaskState.Dispatched || !work.Caller.SeesPlannedVisits)
            return IsDispatched(task);
        var forms = db.Set<Paper>().Where(paper => paper.OwnerId == task.Id && paper.Code == PaperCode.VisitApproval).NewestFirst();
        var latestForm = await forms.Select(paper => new { paper.IssuedBy, paper.IssuedAt }).FirstOrDefaultAsync(work.Cancellation);
        return latestForm is null
            || !work.Caller.Is(latestForm.IssuedBy)
            || work.Now - latestForm.IssuedAt > SelfCorrectionWindow
            || await db.QuerySignedOwnerIds().AnyAsync(owner => owner == task.Id, work.Cancellation);
    }

    // Whether a draw, a campaign point, a problem or a case chose the task's target and lists the task.
    private static bool HasExternalOrigin(FieldTask task) => (task.DrawId ?? task.PointId ?? task.ProblemId ?? task.CaseId) is not null;

    private static async Task<IEnumerable<CorrectionChoice>> ListOfficerChoices(IServiceProvider services, FieldTask task, CancellationToken ct)
    {
        var now = services.GetRequiredService<MattersDb>().Now;
        var day = task.VisitOn > BeijingTime.DayOf(now) ? BeijingTime.StartOf(task.VisitOn.Value) : now;
        var qualified = await services.GetRequiredService<IOfficers>().ListQualified(task.Division, day, ct);
        return task
            .Crew.Select(member => new CorrectionChoice(member.PersonId, member.Name))
            .Concat(qualified.Select(officer => new CorrectionChoice(officer.PersonId, officer.Name)))
            .DistinctBy(each => each.Key);
    }

    /// <summary>Checks the task's new values as a dispatch does, and dispatches it again if it had been approved.</summary>
    public async Task<Refusal?> Correct(CorrectionContext<FieldTask> correction)
    {
        var (task, work) = (correction.Entity, correction.Work);
        await informants.Hide(correction);
        var relied = await IsReliedOn(task, work);
        if (relied)
            correction.RequireApproval("任务已经派发");
        if (
            correction.Changed(nameof(task.Target))
            && correction.GetOldValue(each => each.Target) is var old
            && task.Title.StartsWith(old, StringComparison.Ordinal)
        )
            correction.Set(each => each.Title, task.Target + task.Title[old.Length..]);
        if (correction.Changed(nameof(task.EnterpriseId)) && await ChangeEnterprise(correction) is { } refusal)
            return refusal;

        if (correction.Changed(nameof(task.DueAt), nameof(task.Priority)))
        {
            var (roles, form) = (task.StepRoles, task.StepForm);
            clock.Start(task, task.StepSince);
            (task.StepRoles, task.StepForm) = (roles, form);
            correction.NoteConsequence("当前环节的期限", "按更正后的紧急程度和办结期限重新计算");
        }
        string[] approvedFields = [nameof(task.EnterpriseId), nameof(task.Target), nameof(task.Place), nameof(task.Facts), nameof(task.VisitOn)];
        if (!IsDispatched(task) || !correction.Changed([.. approvedFields, nameof(task.LeadPersonId), nameof(task.SecondPersonId)]))
            return null;
        var visit = new ResendTask.Visit(task.LeadPersonId!, task.SecondPersonId!, task.VisitOn > work.Today ? task.VisitOn.Value : work.Today);
        // Restores the old day, so that the yearly cap is checked when the visit moves into another year.
        task.VisitOn = correction.GetOldValue(each => each.VisitOn);
        correction.NoteConsequence(
            "检查审批表和通知书",
            relied ? "执法负责人或局领导批准后换发新的，两名执法人员重新接受，手机随之同步；批准前不能开始检查" : "换发新的，手机随之同步"
        );
        return await work.RunAction<FieldTask, ResendTask, ResendTask.Visit>(task, visit);
    }

    /// <summary>Withdraws the task and cancels it if it is still running. Its clues wait for a review again.</summary>
    public async Task<Refusal?> Withdraw(CorrectionContext<FieldTask> correction, bool withClue = false)
    {
        var (task, work) = (correction.Entity, correction.Work);
        await informants.Hide(correction);
        (task.OuterChannel, task.OuterDueAt) = (null, null);
        var clues = await db.Clues.Where(clue => clue.TaskId == task.Id && clue.State == ClueState.Inspecting).ToListAsync(work.Cancellation);
        foreach (var clue in withClue ? [] : clues)
            correction.NoteConsequence($"线索 {clue.Number}", "回到已核实，可以另派任务或排除；期限不变");
        if (IsDispatched(task))
        {
            var relied = await IsReliedOn(task, work);
            if (relied)
                correction.RequireApproval("任务已经派发");
            correction.NoteConsequence("执法人员", $"任务从相关人员的待办和手机上撤下{(relied ? "；批准前不能开始检查" : "")}");
            if (await budget.CountVisits(task, task.VisitOn ?? work.Today, work.Cancellation) is { } visits)
                correction.NoteConsequence("今年入企检查次数", $"含已安排的检查：{task.Target} {visits.Made + 1} → {visits.Made} 次");
        }
        if (task.DrawId is not null)
            correction.RequireApproval("任务是随机抽中的");
        if (HasExternalOrigin(task))
            correction.NoteUnchanged("抽查、行动、案件或回头看", "任务仍在清单中，标为撤销，不计为完成");
        foreach (var check in await db.Set<RemoteCheck>().Where(each => each.TaskId == task.Id).ToListAsync(work.Cancellation))
            correction.IncludeEntity(check).Withdraw();
        foreach (var invitation in (await advice.ListFor([task.Id], work.Cancellation)).Where(each => each.Open))
            correction.NoteUnchanged($"对专家{invitation.Expert}的邀请", "不随任务撤回；如不再需要，请邀请人到“专家咨询”点击“撤回邀请”");
        correction.Withdraw(listed: HasExternalOrigin(task));
        var reason = correction.Reason.Length > 0 ? correction.Reason : "登记有误";
        return task.State == TaskState.Dismissed ? null : await work.RunAction<FieldTask, DismissTask, ReasonRequest>(task, new(task.Version, reason));
    }

    /// <summary>The name of a task in a consequence note, without its number for a reader who may not know of the visit. A stored note is read by others
    /// too.</summary>
    public async Task<string> DescribeTask(FieldTask task, bool preview, CancellationToken ct) =>
        await (preview ? db.WithheldVisits() : db.ComingVisits.AsQueryable()).AnyAsync(visit => visit.ObjectId == task.Id, ct)
            ? "检查任务"
            : $"任务 {task.Number}";

    private async Task<Refusal?> ChangeEnterprise(CorrectionContext<FieldTask> correction)
    {
        var (task, work) = (correction.Entity, correction.Work);
        if (task.EnterpriseId is null)
        {
            correction.Set(each => each.OutletId, null).Set(each => each.OutletName, null);
            return null;
        }
        if (await sources.FindEnterprise(task.EnterpriseId, work.Cancellation) is not { } firm)
            return Refusal.OfField("check-source", "enterpriseId", "未找到该单位，或不在您的管辖范围内。");
        correction.Set(each => each.OutletId, null).Set(each => each.OutletName, null);
        if (task.ClueId is null && !correction.Changed(nameof(task.Place)))
            correction.Set(each => each.Place, RaisedClues.DescribePlace(firm, outlet: null), "检查地点");
        (task.ExtraReason, task.ExtraAskedBy, task.ExtraApprovedBy) = (null, null, null);
        var applicableMatters = law.Matters(work.Today).Body.ListCodesFor(firm);
        if (
            task.Matters.Count > 0
            && !task.Matters.SequenceEqual(applicableMatters)
            && correction.Decide("检查清单", "原来的检查事项是按另一家企业选的", "换为该企业适用的事项")
        )
            task.Matters = applicableMatters;
        if (task.FollowsUp)
        {
            correction.NoteUnchanged("今年入企检查次数", "核查线索的检查不计入年度频次");
            return null;
        }

        var day = task.VisitOn ?? work.Today;
        if (!IsDispatched(task) || await budget.CountVisits(task, day, work.Cancellation) is not { } visits)
            return null;
        if (visits.Made >= visits.Cap)
            return Refusal.OfField(
                "visit-cap",
                "enterpriseId",
                $"{firm.Name}{day.Year}年已安排检查{visits.Made}次，达到上限。请撤回任务，另行申请超频次检查。"
            );
        var was = correction.GetOldValue(each => each.EnterpriseId);
        var oldFirmVisits = await VisitBudget
            .DispatchedInYear(db.Tasks.EvenWithheld(), day.Year)
            .CountAsync(each => each.EnterpriseId == was && each.ClueId == null && each.ProblemId == null, work.Cancellation);
        correction.NoteConsequence(
            "今年入企检查次数",
            $"含已安排的检查：{correction.GetOldValue(each => each.Target)} {oldFirmVisits} → {oldFirmVisits - 1} 次；{firm.Name} {visits.Made} → {visits.Made + 1} 次"
        );
        return null;
    }
}
