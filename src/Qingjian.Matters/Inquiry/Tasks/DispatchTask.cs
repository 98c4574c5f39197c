using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>派发 to two officers whose certificates are valid on the day of the visit (处罚法 art 42, 办法30 art 10). Dispatching them approves the visit.</summary>
[Issues(PaperCode.VisitApproval, PaperCode.VisitNotice)]
internal sealed class DispatchTask(
    MattersDb db,
    IOfficers officers,
    ISources sources,
    TaskRules rules,
    InquiryLaw law,
    Rulebook book,
    VisitBudget budget,
    CrewFitness fitness
) : EntityAction<FieldTask, DispatchTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Lead">主办人.</param>
    /// <param name="Second">协办人.</param>
    /// <param name="VisitOn">Beijing day of the visit; null means today.</param>
    /// <param name="Instruction">Remark for the officers.</param>
    /// <param name="Partners">People of other units who come along: another bureau, police, market regulation.</param>
    /// <param name="Samplers">The sampling team.</param>
    /// <param name="Devices">Codes of the kinds of device that the visit needs; null leaves those of the task.</param>
    internal sealed record Request(
        long Version,
        string Lead,
        string Second,
        DateOnly? VisitOn,
        string? Instruction,
        string? Partners = null,
        string? Samplers = null,
        IReadOnlyList<string>? Devices = null
    ) : IRequest;

    private sealed record Visit(FieldTask Task, DateOnly Day, Outcome<IReadOnlyList<CrewMember>> Crew, CancellationToken Stop);

    private Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =>
        [
            rules.NotExempt.For<(FieldTask Task, UnitOfWork Work)>(it =>
                (it.Task.FollowsUp ? null : it.Task.EnterpriseId, it.Task.Target, it.Work.Cancellation)
            ),
            .. TaskRules.StepRules,
        ];

    private static readonly Rule<(FieldTask Task, Request Ask)>[] RequestRules =
    [
        new("drawn-crew", "改派抽中的人员写明原因", "", it =>
            it.Task.DrawnCrew.Except([it.Ask.Lead, it.Ask.Second]).Any() && string.IsNullOrWhiteSpace(it.Ask.Instruction)
                ? "检查人员由抽取确定。如抽中人员无法到场、需要改派，请在此填写原因。"
                : null
        )
        {
            Field = "instruction",
        },
    ];

    private Rule<Visit>[] VisitRules =>
        [
            new("visit-cap", "不超过年度检查上限，或已经批准", "", it => budget.CheckCap(it.Task, it.Day, it.Stop)),
            new("two-qualified-officers", "两名承办人都有执法资格，没有利害关系", "行政处罚法第四十二条", it => it.Crew.Fault()),
            new("officer-barred", "承办人未被暂停执法，能够操作所需装备", "", it => fitness.CheckCrew(it.Task, it.Crew.Result(), it.Day, it.Stop)),
            TeamMemberRule("lead", 0),
            TeamMemberRule("second", 1),
        ];

    private Rule<Visit> TeamMemberRule(string field, int at) =>
        new("not-member", "保密专案的任务只派给专案组成员", "", async it =>
            it.Crew.Result()[at] is var member && await db.IsSealedFrom(it.Task.Id, member.PersonId, it.Stop)
                ? $"该项任务属于保密的专案，请先将{member.Name}加入专案组。"
                : null
        )
        {
            Field = field,
        };

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        if (RequestRules.FindFirstRefusal((entity, request)) is { } why)
            return why;
        if (request.Partners?.Length > 300 || request.Samplers?.Length > 300)
            return Refusal.OfField("partners-long", request.Partners?.Length > 300 ? "partners" : "samplers", "协同人员不超过300个字。");
        (entity.Partners, entity.Samplers) = (
            UserInput.Text(request.Partners) is { Length: > 0 } others ? others : null,
            UserInput.Text(request.Samplers) is { Length: > 0 } team ? team : null
        );
        return fitness.SetDevices(entity, request.Devices)
            ?? await AssignCrew(entity, request.Lead, request.Second, request.VisitOn, request.Instruction, work);
    }

    /// <summary>Names the two officers and approves their visit.</summary>
    internal async Task<Refusal?> AssignCrew(FieldTask entity, string lead, string second, DateOnly? visitOn, string? instruction, UnitOfWork work)
    {
        var day = visitOn ?? work.Today;
        if ((rules.VisitAhead.CheckNow(visitOn) ?? await UpdateLocation(entity, work)) is { } refusal)
            return refusal;
        var chosen = await ValidateCrew(officers, db, entity, lead, second, CertificateCheckTime(day, work.Now), work.Cancellation);
        if (await VisitRules.Check(new(entity, day, chosen, work.Cancellation)) is { } why)
            return why;
        var crew = chosen.Result();
        (entity.Crew, entity.LeadPersonId, entity.SecondPersonId, entity.VisitOn) = ([.. crew], crew[0].PersonId, crew[1].PersonId, day);
        entity.ReturnReason = null;
        // A feedback deadline before the newly approved day is dropped. The hotline's last day still applies.
        if (entity.FeedbackBy < BeijingTime.StartOf(day))
            entity.FeedbackBy = null;
        entity.VisitCode ??= NewId.Make()[..12].ToUpperInvariant();
        work.WithReason(instruction).AddHistory($"派发任务：{string.Join("、", crew.Select(member => member.Name))}");
        entity.Instruction = work.Audit.Reason ?? entity.Instruction;
        return await IssueApproval(entity, work);
    }

    // A clue is looked into where the act was done; a planned visit goes where the enterprise is now.
    private async Task<Refusal?> UpdateLocation(FieldTask task, UnitOfWork work)
    {
        if (task.FollowsUp || task.EnterpriseId is not { } id)
            return null;
        if (await sources.FindEnterprise(id, work.Cancellation) is not { } source)
            return Refusal.Of("source-moved", $"{task.Target}已经迁出您的辖区。请撤销该项任务，或请上级机关派发。");
        if (source.Division != task.Division)
            (task.Division, task.Place) = (source.Division, RaisedClues.DescribePlace(source, outlet: null));
        return null;
    }

    private static Field[] BuildCompanionField(FieldTask task, string label, Joining joining, string? typed)
    {
        var all = string.Join(
            "，",
            task.Companions.Where(each => each.Joining == joining).Select(each => $"{each.Unit} {each.Name}").Append(typed).OfType<string>()
        );
        return all.Length > 0 ? [new(label, all)] : [];
    }

    // 行政检查审批表 (DOC02).
    private async Task<Refusal?> IssueApproval(FieldTask task, UnitOfWork work)
    {
        var clues = await db
            .Clues.AsNoTracking()
            .Where(c => c.TaskId == task.Id)
            .OrderBy(c => c.RegisteredAt)
            .Select(c => c.Number)
            .ToListAsync(work.Cancellation);
        // Includes any clue that the same commit adds to the task.
        clues = [.. clues.Union(db.Clues.Local.Where(c => c.TaskId == task.Id).Select(c => c.Number))];
        var legalPower = VisitNotice.CiteInspectionPower(book, task.VisitOn!.Value);
        var basis = clues.Count == 0 ? $"任务安排；{legalPower}" : $"案件线索{string.Join("、", clues)}；{legalPower}、《中华人民共和国行政处罚法》第五十四条";
        var frequency = await DescribeFrequency(task, work.Cancellation);
        var refused = await work.Issue(
            PaperCode.VisitApproval,
            [
                new("检查对象", task.Target),
                new("检查地点", task.Place),
                new("任务编号", task.Number),
                new(
                    "检查类型",
                    task.DrawId is not null ? "双随机抽查"
                        : task.ProblemId is not null ? $"个案检查（{(task.CampaignId is null ? "回头看" : "整改复查")}，不计入年度检查频次）"
                        : task.CaseId is not null ? "个案检查（案件调查或者复查，不计入年度检查频次）"
                        : task.PointId is not null ? "专项检查"
                        : clues.Count == 0 ? "日常检查"
                        : "个案检查（线索核查，不计入年度检查频次）"
                ),
                new("年度频次", frequency),
                new("检查依据", basis),
                new("检查事项", $"{task.Title}\n{task.Facts}{(string.IsNullOrWhiteSpace(task.Instruction) ? "" : $"\n要求：{task.Instruction}")}"),
                new("检查时间", PaperWords.Of(task.VisitOn!.Value)),
                new("检查人员及证号", string.Join("\n", task.Crew.Select(o => $"{o.Name}（执法证号：{o.Certificate}）{o.Unit}"))),
                .. task.Matters.Count > 0
                    ? [new Field("事项目录", string.Join("、", law.Matters(work.Today).Body.ListByCodes(task.Matters).Select(each => each.Name)))]
                    : Array.Empty<Field>(),
                .. task.Devices.Count > 0 ? [new Field("所需装备", string.Join("、", task.Devices.Select(each => each.Name)))] : Array.Empty<Field>(),
                .. BuildCompanionField(task, "协同单位和人员", Joining.Partner, task.Partners),
                .. BuildCompanionField(task, "采样人员", Joining.Sampler, task.Samplers),
                // This states only what the program has checked. The officers make their own statement when they accept the task.
                new("资格核对", "两名检查人员的执法证件在检查当日有效，均未申报与检查对象有利害关系。"),
                // Whoever dispatches a task has written no opinion, so the form records the act.
                new(
                    work.Caller.May(Permission.ApproveFiling) ? "机关负责人审批" : "派发情况",
                    "已派发本次检查任务。",
                    $"派发人：{work.Caller.Name}\n{PaperWords.Of(work.Today)}"
                )
                {
                    SignerId = Field.Actor,
                },
                // 国办发〔2024〕54号 asks for the head of the agency. When somebody else dispatches, the head signs the form afterwards.
                .. work.Caller.May(Permission.ApproveFiling)
                    ? Array.Empty<Field>()
                    : [new Field("机关负责人意见", "（检查前由机关负责人签批；在系统内签批的，见签名页）", "签名：　　　　　　\n年　　月　　日")],
            ]
        );
        if (refused is not null)
            return refused;
        // The history step still refers to the approval. On days when the notice has no series of its own, it takes the number of its approval.
        var approval = work.Created.OfType<Paper>().Last();
        if (!work.Caller.May(Permission.ApproveFiling))
            work.AskHeadToApprove(approval, BeijingTime.EndOf(task.VisitOn!.Value));
        await work.Issue(
            PaperCode.VisitNotice,
            head =>
                VisitNotice.BuildBlocks(task, legalPower, frequency, law.Matters(work.Today).Body.ListByCodes(task.Matters).Select(each => each.Name), head),
            number: book.PaperOn(PaperCode.VisitNotice, work.Today).NumberWord is null ? approval.Number : null
        );
        work.AttachDigest(approval.DocxSha256);
        return null;
    }

    private async Task<string> DescribeFrequency(FieldTask task, CancellationToken ct) =>
        await budget.CountVisits(task, task.VisitOn!.Value, ct) is not { } visits ? "不计入"
        : task.ExtraApprovedBy is null ? $"本年度第{visits.Made + 1}次，上限{visits.Cap}次"
        : $"本年度第{visits.Made + 1}次，超过上限{visits.Cap}次。理由：{task.ExtraReason}（{task.ExtraApprovedBy}批准）";

    /// <summary>The two officers as they are at an instant, or why they may not go.</summary>
    internal static async Task<Outcome<IReadOnlyList<CrewMember>>> ValidateCrew(
        IOfficers officers,
        MattersDb db,
        FieldTask task,
        string lead,
        string second,
        DateTimeOffset at,
        CancellationToken ct
    ) =>
        ValidateCrew(
            await officers.MayEnforceAt(lead, at, task.Division, ct),
            await officers.MayEnforceAt(second, at, task.Division, ct),
            await db.LoadRecusalReasons(task.EnterpriseId, ct)
        );

    // Pure: builds the crew, or a refusal, from the registry's answer for both people and the declared recusals.
    internal static Outcome<IReadOnlyList<CrewMember>> ValidateCrew(Outcome<Officer> lead, Outcome<Officer> second, IReadOnlyDictionary<string, string> recused)
    {
        var faults = new Dictionary<string, string[]>();
        if (!lead.Try(out var first, out var whyLead))
            faults["lead"] = [whyLead.Message];
        if (!second.Try(out var other, out var whySecond))
            faults["second"] = [whySecond.Message];
        if (first is not null && recused.TryGetValue(first.PersonId, out var leadInterest))
            faults["lead"] = [$"{first.Name}已申报回避（{leadInterest}），请另选一人。"];
        if (other is not null && recused.TryGetValue(other.PersonId, out var secondInterest))
            faults["second"] = [$"{other.Name}已申报回避（{secondInterest}），请另选一人。"];
        if (first is not null && other is not null && first.PersonId == other.PersonId)
            faults["second"] = ["两名执法人员不能是同一人，请另选一人。"];
        return faults.Count > 0
            ? new Refusal("two-qualified-officers", "须由两名以上具有执法资格、且无利害关系的人员承办（行政处罚法第四十二条），请更换人员。", faults)
            : new[] { ToCrewMember(first!), ToCrewMember(other!) };
    }

    private static CrewMember ToCrewMember(Officer officer) => new(officer.PersonId, officer.Name, officer.CertificateNumber, officer.OrganisationName);

    /// <summary>An instant of the day at which certificates are looked up: now for today, else its beginning.</summary>
    internal static DateTimeOffset CertificateCheckTime(DateOnly day, DateTimeOffset now) => BeijingTime.DayOf(now) == day ? now : BeijingTime.StartOf(day);
}
