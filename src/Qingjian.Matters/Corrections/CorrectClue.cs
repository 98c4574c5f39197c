using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a clue. Its task is updated too as long as nobody has been on site, and the complaints behind the clue name the same
/// enterprise.</summary>
internal sealed class CorrectClue(MattersDb db, ISources sources, FilingClock filing, HiddenInformants informants)
{
    /// <summary>The target name used when a matter's enterprise was wrong and the right one is not known yet.</summary>
    public const string UnknownTarget = "未认定";

    private const string PublicComplaintSource = "public_complaint";

    public static void Declare(CorrectionRules<Clue> it)
    {
        it.RequiresAny(Permission.RegisterClues, Permission.TriageClues);
        it.NotWhen(clue => clue.CaseId is not null || clue.State == ClueState.Punished, "线索已经提请立案或当场处罚，当事人和事实请在案件中更正。");
        it.NotFor((clue, caller) => caller.SeesOnlyOwnReports && IsBeingHandled(clue), "线索已经在办理。如有错误，请联系承办机构更正。");
        it.EnterpriseField(clue => clue.EnterpriseId, clue => clue.Target).OnlyWhile(IsOpenToChange);
        it.Field(clue => clue.Target).MayNameInformant().OnlyWhile(clue => IsOpenToChange(clue) && clue.EnterpriseId is null);
        it.DivisionField(clue => clue.Division).OnlyWhile(clue => IsOpenToChange(clue) && clue.EnterpriseId is null);
        it.Field(clue => clue.Place).MayNameInformant().OnlyWhile(IsEnteredByHand);
        it.Field(clue => clue.Content).MayNameInformant().OnlyWhile(IsEnteredByHand);
        it.Field(clue => clue.Element).ChosenFrom((all, _, _) => CorrectTask.ListElementChoices(all)).OnlyWhile(IsOpenToChange);
        it.Field(clue => clue.FoundAt).OnlyWhile(clue => IsEnteredByHand(clue) && clue.FilingDone is null);
        it.Field(clue => clue.SourceCode).ChosenFrom((all, _, _) => ListSourceChoices(all)).Only(Permission.ReadClues);
        it.OnlyWhile(clue => IsEnteredByHand(clue) && clue.SourceCode != PublicComplaintSource && clue.PatrolId is null);
        // The opinion says how a planned visit is to be made, and the history of the clue would show it.
        it.FieldOnceSet(clue => clue.Opinion).MayNameInformant().Only(Permission.TriageClues).OnlyWhile(clue => clue.State != ClueState.Inspecting);
        it.FieldOnceSet(clue => clue.Reply).MayNameInformant().Only(Permission.ReadClues);
        it.FieldOnceSet(clue => clue.TransferOutcome).Only(Permission.ReadClues);
        it.MustMeet<ClueRules>((rules, clue) => rules.BuildStoredRules(clue));
        it.NeedsApprovalWhen(clue => clue.FindingsAt is not null, "线索已经核查");
        it.AfterChange(correction => correction.Get<CorrectClue>().Correct(correction));
        it.Withdraws(correction => correction.Get<CorrectClue>().Withdraw(correction));
        it.NotWithdrawnWhen(clue => !IsEnteredByHand(clue), "该条线索不是人工登记的。如不属实，请予排除，结果将反馈给线索来源方。");
        it.NotWithdrawnWhen(clue => !IsOpenToChange(clue), "线索已经核查、移送或作出决定，不能撤回。");
    }

    /// <summary>A person entered it, and nothing but its own task has come of it.</summary>
    public static bool IsOpenToChange(Clue clue) =>
        IsEnteredByHand(clue)
        && clue is { CaseId: null, FindingsAt: null, State: ClueState.Registered or ClueState.Verified or ClueState.Inspecting or ClueState.Dismissed };

    // Whether the clue is being handled. A user who only reports may not see what others added or what the bureau plans, and the form and the preview would
    // show both.
    private static bool IsBeingHandled(Clue clue) =>
        clue.State != ClueState.Registered || clue.TaskId is not null || AddToClue.GetOriginalContent(clue.Content) != clue.Content;

    private static bool IsEnteredByHand(Clue clue) => (clue.OrderId ?? clue.HitId ?? clue.Origin ?? clue.BreachKind ?? clue.CameFrom) is null;

    private static Task<IEnumerable<CorrectionChoice>> ListSourceChoices(IServiceProvider services) =>
        Task.FromResult(
            services
                .GetRequiredService<InquiryLaw>()
                .Sources(services.GetRequiredService<MattersDb>().Today)
                .Sources.Select(each => new CorrectionChoice(each.Code, each.Name))
        );

    /// <summary>The tasks that were created for the clue or investigate it, including those withheld from the caller.</summary>
    public Task<List<FieldTask>> ListTasks(Clue clue, CancellationToken ct) =>
        db.Tasks.EvenWithheld().Where(task => task.Id == clue.TaskId || task.ClueId == clue.Id).OrderBy(task => task.InitiatedAt).ToListAsync(ct);

    /// <summary>Why the clue's target can no longer change; null while it can.</summary>
    public async Task<string?> CheckTargetChange(Clue clue, CancellationToken ct)
    {
        if (!IsOpenToChange(clue) || (await ListTasks(clue, ct)).Exists(CorrectTask.WasVisited))
            return "已经核查或处理过";
        return clue.TaskId is { } task && await db.Clues.EvenWithheld().AnyAsync(each => each.TaskId == task && each.Id != clue.Id, ct)
            ? "正和其他线索一并核查"
            : null;
    }

    /// <summary>Applies the consequences of a clue's new values, also when the change comes from a complaint.</summary>
    public async Task<Refusal?> Correct(CorrectionContext<Clue> correction)
    {
        var (clue, ct) = (correction.Entity, correction.Work.Cancellation);
        await informants.Hide(correction);
        if (correction.Changed(nameof(clue.SourceCode)))
            correction.Set(each => each.SourceSubcode, null);
        if (correction.Changed(nameof(clue.FoundAt)))
            RecalculateFilingDue(correction);
        var targetChanged = correction.Changed(nameof(clue.EnterpriseId), nameof(clue.Division));
        if (targetChanged && await CheckTargetChange(clue, ct) is { } why)
            return Refusal.OfField("correction-visited", "enterpriseId", $"该条线索{why}，不能再改对象。请先撤回任务，或另行登记线索。");
        if (correction.Changed(nameof(clue.EnterpriseId)))
            await ChangeEnterprise(correction);
        string[] sharedFields = [nameof(clue.Target), nameof(clue.Place), nameof(clue.Content), nameof(clue.Element)];
        if (!targetChanged && !correction.Changed(sharedFields))
            return null;
        if (await CheckWithheldVisit(correction) is { } refusal)
            return refusal;
        if (await FindSighting(clue, ct) is { } sighting)
        {
            if (sighting.EnterpriseId != clue.EnterpriseId)
                correction.Work.Publish(new SightingLinked(sighting.Id, Registered: false));
            correction
                .IncludeEntity(sighting)
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.Target, clue.Target)
                .Set(each => each.Place, clue.Place)
                .Set(each => each.Matter, clue.Content);
        }
        foreach (var task in await ListTasks(clue, ct))
            if (await UpdateTask(correction, task) is { } refused)
                return refused;
        return null;
    }

    /// <summary>Withdraws the clue with its tasks, or detaches it from a task that other clues still need.</summary>
    public async Task<Refusal?> Withdraw(CorrectionContext<Clue> correction, bool withComplaints = false)
    {
        var (clue, work) = (correction.Entity, correction.Work);
        if (!withComplaints && await db.Set<Complaint>().AnyAsync(each => each.ClueId == clue.Id, work.Cancellation))
            return Refusal.Of("correction-complaint", "该条线索来自举报件。请在举报件上更正或撤回，线索和任务会随之办理。");
        if (await CheckWithheldVisit(correction) is { } refusal)
            return refusal;
        await informants.Hide(correction);
        (clue.OuterChannel, clue.OuterDueAt) = (null, null);
        var tasks = correction.Get<CorrectTask>();
        foreach (var task in await ListTasks(clue, work.Cancellation))
        {
            var name = await tasks.DescribeTask(task, correction.IsPreview, work.Cancellation);
            if (CorrectTask.WasVisited(task))
                return Refusal.Of("correction-visited", "执法人员已经到场检查，线索不能撤回。");
            if (task.MergedInto is not null || await db.Clues.EvenWithheld().AnyAsync(each => each.TaskId == task.Id && each.Id != clue.Id, work.Cancellation))
                correction.NoteUnchanged(name, "仍需核查其他线索，照常办理");
            else if (await tasks.Withdraw(correction.IncludeEntity(task), withClue: true) is { } why)
                return why;
            else
                correction.NoteConsequence(name, "一并撤回");
        }
        correction.Withdraw();
        if (await FindSighting(clue, work.Cancellation) is { } sighting)
            correction.IncludeEntity(sighting).Withdraw();
        return clue.State == ClueState.Dismissed ? null : await work.RunAction<Clue, WithdrawClue, EmptyRequest>(clue, new(clue.Version));
    }

    // A caller who may not know of the visit gets the same refusal at every stage of it, and cannot delay it by a request.
    private async Task<Refusal?> CheckWithheldVisit(CorrectionContext<Clue> correction)
    {
        var pendingTaskIds = (await ListTasks(correction.Entity, correction.Work.Cancellation))
            .Where(task => !CorrectTask.WasVisited(task))
            .Select(task => task.Id)
            .ToList();
        return !correction.IsApproved && await db.WithheldVisits().AnyAsync(visit => pendingTaskIds.Contains(visit.ObjectId), correction.Work.Cancellation)
            ? Refusal.Of("correction-barred", "线索已经在办理。如有错误，请联系大队长更正或撤回。")
            : null;
    }

    private Task<Sighting?> FindSighting(Clue clue, CancellationToken ct) => db.Set<Sighting>().FirstOrDefaultAsync(each => each.ClueId == clue.Id, ct);

    private void RecalculateFilingDue(CorrectionContext<Clue> correction)
    {
        var (clue, before) = (correction.Entity, correction.Entity.FilingDue);
        clue.FilingFrom = BeijingTime.DayOf(clue.FoundAt);
        (clue.FilingWarn, clue.FilingDue) = clue.FilingExtendedOn is { } asked
            ? filing.CalculateExtended(clue.FilingFrom, asked)
            : filing.CalculateDays(clue.FilingFrom);
        if (before == clue.FilingDue)
            return;
        correction.NoteConsequence("立案期限", clue.FilingDue is { } last ? $"从新的发现时间起算，改为{BeijingTime.InChinese(last)}" : "从新的发现时间起算");
        if (clue.FilingDue > before && before < correction.Work.Today)
            correction.RequireApproval("原来的立案期限已过，更正后会延后");
    }

    private async Task ChangeEnterprise(CorrectionContext<Clue> correction)
    {
        var (clue, ct) = (correction.Entity, correction.Work.Cancellation);
        var firm = clue.EnterpriseId is { } id ? await sources.FindEnterprise(id, ct) : null;
        if (clue.EnterpriseId is null)
            correction.Set(each => each.Target, UnknownTarget);
        var oldFirm = correction.GetOldValue(each => each.EnterpriseId) is { } was ? await sources.FindEnterprise(was, ct) : null;
        // A place copied from the wrong enterprise's file is replaced; a place that somebody typed stays.
        if (
            oldFirm is not null
            && !correction.Changed(nameof(clue.Place))
            && clue.Place.StartsWith(RaisedClues.DescribePlace(oldFirm, outlet: null), StringComparison.Ordinal)
        )
            correction.Set(each => each.Place, RaisedClues.DescribePlace(firm, outlet: null), "地点");
        correction.Set(each => each.OutletId, null).Set(each => each.OutletName, null);
        clue.ThreadId = clue.Id;
        var complaints = await db.Set<Complaint>().Where(each => each.ClueId == clue.Id).ToListAsync(ct);
        foreach (var complaint in complaints.Where(each => each.EnterpriseId != clue.EnterpriseId))
        {
            correction.IncludeEntity(complaint).AddHistory("被反映方", complaint.EnterpriseName ?? UnknownTarget, clue.Target);
            correction
                .IncludeEntity(complaint)
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.EnterpriseName, clue.EnterpriseId is null ? null : clue.Target);
            correction.IncludeEntity(complaint).Set(each => each.Division, clue.Division);
            correction.NoteConsequence(db.Caller.May(Permission.ReadCases) ? $"举报件 {complaint.Number}" : "举报件", $"被反映方改为{clue.Target}");
        }
    }

    private static async Task<Refusal?> UpdateTask(CorrectionContext<Clue> correction, FieldTask task)
    {
        var (clue, tasks) = (correction.Entity, correction.Get<CorrectTask>());
        var name = await tasks.DescribeTask(task, correction.IsPreview, correction.Work.Cancellation);
        if (CorrectTask.WasVisited(task))
        {
            correction.NoteUnchanged(name, "已经到场检查，任务和笔录保持原样");
            return null;
        }
        var taskCorrection = correction.IncludeEntity(task);
        if (correction.Changed(nameof(clue.EnterpriseId), nameof(clue.Target), nameof(clue.Division)))
            taskCorrection
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.Target, clue.Target, "检查对象", guarded: correction.GetOldValue(each => each.EnterpriseId) is null)
                .Set(each => each.Division, clue.Division)
                .Set(each => each.ThreadId, clue.ThreadId);
        if (task.Place == correction.GetOldValue(each => each.Place))
            taskCorrection.Set(each => each.Place, clue.Place, "检查地点", guarded: true);
        if (task.ClueId == clue.Id)
            taskCorrection.Set(each => each.Element, clue.Element);
        if (correction.GetOldValue(each => each.Content) is { Length: > 0 } content)
            taskCorrection.Set(each => each.Facts, task.Facts.Replace(content, clue.Content, StringComparison.Ordinal), "检查事项", guarded: true);
        correction.NoteConsequence(name, correction.Changed(nameof(clue.Target)) ? $"对象改为{clue.Target}，地址一并修改" : "内容一并改");
        return await tasks.Correct(taskCorrection);
    }
}
