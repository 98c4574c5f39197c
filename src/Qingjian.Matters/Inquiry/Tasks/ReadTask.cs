using Qingjian.Judgement.Forms;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Linkage;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The file of a task.</summary>
internal static class ReadTask
{
    internal sealed record ClueLine(string Id, string Number, ClueState State, string Source, string Content, string? OrderId, string? OrderNumber);

    internal sealed record RecordLine(string Id, string Number, InspectionState State, DateTimeOffset StartedAt, DateTimeOffset? EndedAt, string? Sha256);

    internal sealed record TaskFile(
        string Id,
        string Number,
        TaskState State,
        long Version,
        string WaitsFor,
        string Title,
        string Facts,
        string Element,
        string? EnterpriseId,
        string? OutletId,
        string? OutletName,
        string Target,
        string Division,
        string DivisionName,
        string Place,
        string InitiatedByName,
        string? InitiatedUnit,
        DateTimeOffset InitiatedAt,
        TaskPriority Priority,
        bool Alert,
        string? Instruction,
        string? OrganisationId,
        string? OrganisationName,
        IReadOnlyList<CrewMember> Crew,
        DateOnly? VisitOn,
        string? ReturnReason,
        DateTimeOffset? ArrivedAt,
        string? InspectionId,
        bool? Found,
        string? Findings,
        string? Measures,
        DateTimeOffset? FeedbackAt,
        string? CaseId,
        DateTimeOffset? ClosedAt,
        int Reworks,
        DateTimeOffset StepSince,
        DateTimeOffset? StepDue,
        DateTimeOffset? DueAt,
        int Escalated,
        int Urged,
        int Extended,
        IReadOnlyList<ClueLine> Clues,
        IReadOnlyList<RecordLine> Inspections,
        IReadOnlyList<StepView> Steps,
        IReadOnlyList<string> Acts,
        IReadOnlyList<PaperLink> Papers,
        IReadOnlyList<NextAction> Next,
        IReadOnlyList<StageTimes.Stage> Stages,
        string? Partners,
        string? Samplers,
        string? Outreach,
        int? OutreachPeople,
        VisitRating? Rating,
        string? RatingRemark,
        bool HasDoorCode,
        IReadOnlyList<OtherTask> SameSite,
        IReadOnlyList<string> Matters,
        IReadOnlyList<Companion> Companions,
        FormDefinition? StepForm,
        IReadOnlyList<FilledForm> Forms,
        bool Guest,
        IReadOnlyList<DrawnInspector> Drawn,
        IReadOnlyList<TaskDevice> Devices
    )
    {
        public required EntityProgress Progress { get; init; }

        /// <summary>The deadline of the hotline order that waits for the task, and the name of that channel.</summary>
        public DateTimeOffset? OuterDueAt { get; init; }
        public string? OuterChannel { get; init; }

        /// <summary>The time by which the officers must report to meet the hotline deadline.</summary>
        public DateTimeOffset? FeedbackBy { get; init; }

        /// <summary>日常, 专项 or 个案.</summary>
        public CheckClass CheckClass { get; init; }

        /// <summary>The 检查码 of the government's platform.</summary>
        public string? OfficialCode { get; init; }
        public string? JointWith { get; init; }

        /// <summary>Whose signature its approval form lacks, as a sentence.</summary>
        public string? Unsigned { get; init; }

        /// <summary>Beijing day of its import from the time before this program.</summary>
        public DateOnly? ImportedOn { get; init; }

        /// <summary>Who saw it before the visit, on each day; null for all but those who dispatch or approve in its area.</summary>
        public IReadOnlyList<VisitLook>? Looks { get; init; }
    }

    /// <summary>Somebody whom a draw chose for the visit, whether he is sent or not.</summary>
    internal sealed record DrawnInspector(string PersonId, string Name, string Unit);

    /// <summary>A task at the same enterprise that could be done on the same visit.</summary>
    internal sealed record OtherTask(string Id, string Number, string Title);

    public static void Map(RouteGroupBuilder tasks)
    {
        tasks.MapGet("/{id}", Handle).Requires(Permission.ReadOwnReports).WithSummary("任务详情");
        tasks.MapGet("/{id}/step-clock", ExplainDeadline).Requires(Permission.ReadOwnReports).WithSummary("任务当前环节的期限是怎样算出的");
    }

    private static async Task<Outcome<TaskFile>> Handle(
        string id,
        MattersDb db,
        InquiryLaw law,
        IDivisions divisions,
        IOfficers officers,
        Workflow<FieldTask> workflow,
        MergeTask merge,
        VisitApproval approval,
        CancellationToken ct
    )
    {
        if (await db.Tasks.AsNoTracking().FirstOrDefaultAsync(t => t.Id == id, ct) is not { } t)
            return Refusal.NotFound;
        var sources = law.Sources(BeijingTime.DayOf(t.InitiatedAt));
        var clues = await db.Clues.AsNoTracking().Where(c => c.TaskId == id).OrderBy(c => c.RegisteredAt).ToListAsync(ct);
        var readsRecords = !db.Caller.SeesOnlyOwnReports;
        var records = await db
            .Inspections.AsNoTracking()
            .Where(r => r.TaskId == id && readsRecords)
            .OrderBy(r => r.StartedAt)
            .Select(r => new RecordLine(r.Id, r.Number, r.State, r.StartedAt, r.EndedAt, r.Sha256))
            .ToListAsync(ct);
        var steps = await db.Steps.AsNoTracking().ToHistory([id, .. clues.Select(c => c.Id), .. records.Select(r => r.Id)]).ToListAsync(ct);
        var next = await workflow.NextActions(t, ct);
        var drawn = new List<DrawnInspector>();
        foreach (var each in t.DrawnCrew)
            if (await officers.FindPerson(each, ct) is { } person)
                drawn.Add(new(each, person.Name, person.Organisation.ShortName));
        return new TaskFile(
            t.Id,
            t.Number,
            t.State,
            t.Version,
            t.WaitsFor ?? "无",
            t.Title,
            t.Facts,
            sources.DescribeElement(t.Element),
            t.EnterpriseId,
            t.OutletId,
            t.OutletName,
            t.Target,
            t.Division,
            divisions.NameOf(t.Division),
            t.Place,
            t.InitiatedByName,
            t.InitiatedUnit,
            t.InitiatedAt,
            t.Priority.RaiseIfAlert(t.Alert),
            t.Alert,
            t.Instruction,
            t.OrganisationId,
            t.OrganisationName,
            t.Crew,
            t.VisitOn,
            t.ReturnReason,
            t.ArrivedAt,
            t.InspectionId,
            t.Found,
            t.Findings,
            t.Measures,
            t.FeedbackAt,
            t.CaseId,
            t.ClosedAt,
            t.Reworks,
            t.StepSince,
            t.StepDue,
            t.DueAt,
            t.Escalated,
            t.Urged,
            t.Extended,
            [
                .. clues.Select(c => new ClueLine(
                    c.Id,
                    c.Number,
                    c.State,
                    sources.DescribeSource(c.SourceCode, c.SourceSubcode),
                    c.Content,
                    c.OrderId,
                    c.OrderNumber
                )),
            ],
            records,
            steps,
            [.. next.Where(each => each.Blocked is null).Select(each => each.Act)],
            readsRecords ? await db.Papers(id, ct) : [],
            next,
            StageTimes.Calculate(steps.Where(step => step.ObjectId == id).Reverse().Select(step => (step.At, step.ToState))),
            t.Partners,
            t.Samplers,
            t.Outreach,
            t.OutreachPeople,
            t.Rating,
            t.RatingRemark,
            t.VisitCode is not null && db.Caller.May(Permission.HandleTasks) && t.NotOfCrew(db.Caller) is null,
            t.State is TaskState.Triaged or TaskState.Returned
                ? await merge
                    .QueryMergeable(t)
                    .OrderBy(each => each.InitiatedAt)
                    .Select(each => new OtherTask(each.Id, each.Number, each.Title))
                    .ToListAsync(ct)
                : [],
            [.. law.Matters(BeijingTime.DayOf(t.InitiatedAt)).Body.ListByCodes(t.Matters).Select(each => each.Name)],
            t.Companions,
            t.StepForm,
            t.Forms,
            !t.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal),
            drawn,
            t.Devices
        )
        {
            Progress = await workflow.ReadProgress(t, ct),
            ImportedOn = t.ImportedOn,
            CheckClass = CheckClasses.Of(t.CampaignId, t.ClueId, t.ProblemId, t.CaseId),
            OfficialCode = t.OfficialCode,
            JointWith = t.JointWith,
            Unsigned = readsRecords ? await approval.DescribeAwaited(t, ct) : null,
            OuterDueAt = t.OuterDueAt,
            OuterChannel = t.OuterChannel,
            FeedbackBy = t.FeedbackBy,
            Looks = db.Caller.SeesPlannedVisits && t.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) ? await db.ListLooks(id, ct) : null,
        };
    }

    private static Outcome<Why> ExplainDeadline([ById<MattersDb>] FieldTask task, InquiryLaw law)
    {
        var rule = law.Steps(BeijingTime.DayOf(task.StepSince));
        var limit = rule.Body.Steps.FirstOrDefault(s => string.Equals(s.State, task.State.ToString(), StringComparison.OrdinalIgnoreCase));
        var lines = limit is null
            ? [new WhyLine(task.State == TaskState.AwaitingResults ? "等待监测结果期间不计时。" : "任务已经结束，不再计时。")]
            : new List<WhyLine>
            {
                new($"本环节：{task.State.InChinese()}，等待{limit.WaitsFor}，一般任务 {limit.Hours:0.##} 小时"),
                new($"优先级{task.Priority.InChinese()}{(task.Alert ? "，战时" : "")}：按系数缩短"),
                new(task.Extended > 0 ? $"已延期 {task.Extended} 次，以最近一次批准的期限为准" : "未延期"),
            };
        var inputs = new List<WhyInput> { new("本环节开始", FormatTime(task.StepSince)) };
        if (task.FeedbackBy is { } feedback)
            inputs.Add(new("反馈期限", FormatTime(feedback)));
        if (task.OuterDueAt is { } outer)
            inputs.Add(new($"{task.OuterChannel}的期限，各环节均不得晚于该期限", FormatTime(outer)));
        if (task.DueAt is { } taskDue)
            inputs.Add(new("整个任务的期限", FormatTime(taskDue)));
        return new Why(
            "本环节期限",
            task.StepDue is { } due ? $"应在{FormatTime(due)}前{task.WaitsFor}。" : "没有期限。",
            [new WhyRule(rule.Title, rule.Document, Source: null, rule.Trust, rule.Sha256) { Setting = rule.Setting }],
            inputs,
            lines,
            ["期限是本系统设定的工作时限，不是法定期限。"]
        );
    }

    private static string FormatTime(DateTimeOffset at) => $"{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm}";
}
