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
    public const string Unknown = "未认定";

    private const string FromPublic = "public_complaint";

    public static void Declare(CorrectionRules<Clue> it)
    {
        it.RequiresAny(Permission.RegisterClues, Permission.TriageClues);
        it.NotWhen(clue => clue.CaseId is not null || clue.State == ClueState.Punished, "线索已经提请立案或当场处罚，当事人和事实请在案件里更正。");
        it.NotFor((clue, caller) => caller.OnlyReports && IsInHand(clue), "线索已经在办理。有错的请告诉承办机构，由它更正。");
        it.Firm(clue => clue.EnterpriseId, clue => clue.Target).While(IsOpenToChange);
        it.Field(clue => clue.Target).Guarded().While(clue => IsOpenToChange(clue) && clue.EnterpriseId is null);
        it.County(clue => clue.Division).While(clue => IsOpenToChange(clue) && clue.EnterpriseId is null);
        it.Field(clue => clue.Place).Guarded().While(IsTyped);
        it.Field(clue => clue.Content).Guarded().While(IsTyped);
        it.Field(clue => clue.Element).Among((all, _, _) => CorrectTask.Elements(all)).While(IsOpenToChange);
        it.Field(clue => clue.FoundAt).While(clue => IsTyped(clue) && clue.FilingDone is null);
        it.Field(clue => clue.SourceCode).Among((all, _, _) => Sources(all)).Only(Permission.ReadClues);
        it.While(clue => IsTyped(clue) && clue.SourceCode != FromPublic && clue.PatrolId is null);
        // The opinion says how a planned visit is to be made, and the history of the clue would show it.
        it.LaterField(clue => clue.Opinion).Guarded().Only(Permission.TriageClues).While(clue => clue.State != ClueState.Inspecting);
        it.LaterField(clue => clue.Reply).Guarded().Only(Permission.ReadClues);
        it.LaterField(clue => clue.TransferOutcome).Only(Permission.ReadClues);
        it.Meets<ClueRules>((rules, clue) => rules.Stored(clue));
        it.ReliedOn(clue => clue.FindingsAt is not null, "线索已经核查");
        it.AfterChange(correction => correction.Get<CorrectClue>().Correct(correction));
        it.Withdraws(correction => correction.Get<CorrectClue>().Withdraw(correction));
        it.KeptWhen(clue => !IsTyped(clue), "这条线索不是人工登记的。不属实的请排除，结果会反馈给它的来源。");
        it.KeptWhen(clue => !IsOpenToChange(clue), "线索已经核查、移送或作出决定，不能撤回。");
    }

    /// <summary>A person entered it, and nothing but its own task has come of it.</summary>
    public static bool IsOpenToChange(Clue clue) =>
        IsTyped(clue)
        && clue is { CaseId: null, FindingsAt: null, State: ClueState.Registered or ClueState.Verified or ClueState.Inspecting or ClueState.Dismissed };

    // Whether the clue is being handled. A user who only reports may not see what others added or what the bureau plans, and the form and the preview would
    // show both.
    private static bool IsInHand(Clue clue) =>
        clue.State != ClueState.Registered || clue.TaskId is not null || AddToClue.Reported(clue.Content) != clue.Content;

    private static bool IsTyped(Clue clue) => (clue.OrderId ?? clue.HitId ?? clue.Origin ?? clue.BreachKind ?? clue.CameFrom) is null;

    private static Task<IEnumerable<CorrectionChoice>> Sources(IServiceProvider services) =>
        Task.FromResult(
            services
                .GetRequiredService<InquiryLaw>()
                .Sources(services.GetRequiredService<MattersDb>().Today)
                .Sources.Select(each => new CorrectionChoice(each.Code, each.Name))
        );

    /// <summary>The tasks that were created for the clue or investigate it, including those withheld from the caller.</summary>
    public Task<List<FieldTask>> TasksOf(Clue clue, CancellationToken ct) =>
        db.Tasks.EvenWithheld().Where(task => task.Id == clue.TaskId || task.ClueId == clue.Id).OrderBy(task => task.InitiatedAt).ToListAsync(ct);

    /// <summary>Why the clue's target can no longer change; null while it can.</summary>
    public async Task<string?> Fixed(Clue clue, CancellationToken ct)
    {
        if (!IsOpenToChange(clue) || (await TasksOf(clue, ct)).Exists(CorrectTask.WasVisited))
            return "已经核查或者处理过";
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
            Recount(correction);
        var moves = correction.Changed(nameof(clue.EnterpriseId), nameof(clue.Division));
        if (moves && await Fixed(clue, ct) is { } why)
            return Refusal.OfField("correction-visited", "enterpriseId", $"这条线索{why}，不能再改对象。请先撤回任务，或者另行登记线索。");
        if (correction.Changed(nameof(clue.EnterpriseId)))
            await Move(correction);
        string[] shared = [nameof(clue.Target), nameof(clue.Place), nameof(clue.Content), nameof(clue.Element)];
        if (!moves && !correction.Changed(shared))
            return null;
        if (await Withheld(correction) is { } barred)
            return barred;
        if (await SightingOf(clue, ct) is { } sighting)
        {
            if (sighting.EnterpriseId != clue.EnterpriseId)
                correction.Work.Publish(new SightingLinked(sighting.Id, Registered: false));
            correction.With(sighting)
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.Target, clue.Target)
                .Set(each => each.Place, clue.Place)
                .Set(each => each.Matter, clue.Content);
        }
        foreach (var task in await TasksOf(clue, ct))
            if (await Follow(correction, task) is { } refused)
                return refused;
        return null;
    }

    /// <summary>Withdraws the clue with its tasks, or detaches it from a task that other clues still need.</summary>
    public async Task<Refusal?> Withdraw(CorrectionContext<Clue> correction, bool withComplaints = false)
    {
        var (clue, work) = (correction.Entity, correction.Work);
        if (!withComplaints && await db.Set<Complaint>().AnyAsync(each => each.ClueId == clue.Id, work.Cancellation))
            return Refusal.Of("correction-complaint", "这条线索来自举报件。请在举报件上更正或撤回，线索和任务会随之办理。");
        if (await Withheld(correction) is { } barred)
            return barred;
        await informants.Hide(correction);
        (clue.OuterChannel, clue.OuterDueAt) = (null, null);
        var tasks = correction.Get<CorrectTask>();
        foreach (var task in await TasksOf(clue, work.Cancellation))
        {
            var name = await tasks.Named(task, correction.IsPreview, work.Cancellation);
            if (CorrectTask.WasVisited(task))
                return Refusal.Of("correction-visited", "执法人员已经到场检查，线索不能撤回。");
            if (task.MergedInto is not null || await db.Clues.EvenWithheld().AnyAsync(each => each.TaskId == task.Id && each.Id != clue.Id, work.Cancellation))
                correction.NoteUnchanged(name, "还要核查其他线索，照常办理");
            else if (await tasks.Withdraw(correction.With(task), withClue: true) is { } why)
                return why;
            else
                correction.NoteConsequence(name, "一并撤回");
        }
        correction.Withdraw();
        if (await SightingOf(clue, work.Cancellation) is { } sighting)
            correction.With(sighting).Withdraw();
        return clue.State == ClueState.Dismissed ? null : await work.RunAction<Clue, WithdrawClue, EmptyRequest>(clue, new(clue.Version));
    }

    // A caller who may not know of the visit gets the same refusal at every stage of it, and cannot delay it by a request.
    private async Task<Refusal?> Withheld(CorrectionContext<Clue> correction)
    {
        var coming = (await TasksOf(correction.Entity, correction.Work.Cancellation)).Where(task => !CorrectTask.WasVisited(task)).Select(task => task.Id).ToList();
        return !correction.IsApproved && await db.WithheldVisits().AnyAsync(visit => coming.Contains(visit.ObjectId), correction.Work.Cancellation)
            ? Refusal.Of("correction-barred", "线索已经在办理。有错的请告诉大队长，由他更正或撤回。")
            : null;
    }

    private Task<Sighting?> SightingOf(Clue clue, CancellationToken ct) => db.Set<Sighting>().FirstOrDefaultAsync(each => each.ClueId == clue.Id, ct);

    private void Recount(CorrectionContext<Clue> correction)
    {
        var (clue, before) = (correction.Entity, correction.Entity.FilingDue);
        clue.FilingFrom = BeijingTime.DayOf(clue.FoundAt);
        (clue.FilingWarn, clue.FilingDue) = clue.FilingExtendedOn is { } asked ? filing.Extended(clue.FilingFrom, asked) : filing.Start(clue.FilingFrom);
        if (before == clue.FilingDue)
            return;
        correction.NoteConsequence("立案期限", clue.FilingDue is { } last ? $"从新的发现时间起算，改为{BeijingTime.InChinese(last)}" : "从新的发现时间起算");
        if (clue.FilingDue > before && before < correction.Work.Today)
            correction.ReliedOn("原来的立案期限已经过去，更正后会延后");
    }

    private async Task Move(CorrectionContext<Clue> correction)
    {
        var (clue, ct) = (correction.Entity, correction.Work.Cancellation);
        var firm = clue.EnterpriseId is { } id ? await sources.Enterprise(id, ct) : null;
        if (clue.EnterpriseId is null)
            correction.Set(each => each.Target, Unknown);
        var old = correction.Was(each => each.EnterpriseId) is { } was ? await sources.Enterprise(was, ct) : null;
        // A place copied from the wrong enterprise's file is replaced; a place that somebody typed stays.
        if (old is not null && !correction.Changed(nameof(clue.Place)) && clue.Place.StartsWith(Raised.Place(old, null), StringComparison.Ordinal))
            correction.Set(each => each.Place, Raised.Place(firm, null), "地点");
        correction.Set(each => each.OutletId, null).Set(each => each.OutletName, null);
        clue.ThreadId = clue.Id;
        var complaints = await db.Set<Complaint>().Where(each => each.ClueId == clue.Id).ToListAsync(ct);
        foreach (var complaint in complaints.Where(each => each.EnterpriseId != clue.EnterpriseId))
        {
            correction.With(complaint).AddHistory("被反映方", complaint.EnterpriseName ?? Unknown, clue.Target);
            correction.With(complaint)
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.EnterpriseName, clue.EnterpriseId is null ? null : clue.Target);
            correction.With(complaint).Set(each => each.Division, clue.Division);
            correction.NoteConsequence(db.Caller.May(Permission.ReadCases) ? $"举报件 {complaint.Number}" : "举报件", $"被反映方改为{clue.Target}");
        }
    }

    private static async Task<Refusal?> Follow(CorrectionContext<Clue> correction, FieldTask task)
    {
        var (clue, tasks) = (correction.Entity, correction.Get<CorrectTask>());
        var name = await tasks.Named(task, correction.IsPreview, correction.Work.Cancellation);
        if (CorrectTask.WasVisited(task))
        {
            correction.NoteUnchanged(name, "已经到场检查，任务和笔录保持原样");
            return null;
        }
        var follower = correction.With(task);
        if (correction.Changed(nameof(clue.EnterpriseId), nameof(clue.Target), nameof(clue.Division)))
            follower
                .Set(each => each.EnterpriseId, clue.EnterpriseId)
                .Set(each => each.Target, clue.Target, "检查对象", guarded: correction.Was(each => each.EnterpriseId) is null)
                .Set(each => each.Division, clue.Division)
                .Set(each => each.ThreadId, clue.ThreadId);
        if (task.Place == correction.Was(each => each.Place))
            follower.Set(each => each.Place, clue.Place, "检查地点", guarded: true);
        if (task.ClueId == clue.Id)
            follower.Set(each => each.Element, clue.Element);
        if (correction.Was(each => each.Content) is { Length: > 0 } content)
            follower.Set(each => each.Facts, task.Facts.Replace(content, clue.Content, StringComparison.Ordinal), "检查事项", guarded: true);
        correction.NoteConsequence(name, correction.Changed(nameof(clue.Target)) ? $"对象改为{clue.Target}，地址一并改" : "内容一并改");
        return await tasks.Correct(follower);
    }
}
