namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>办理其他法定事项: records a step of one of the kinds in <c>law/recorded-steps</c>. A step that needs no approval takes effect at once.</summary>
[Issues(PaperCode.EnforcementStep, StepPapers.Decision, StepPapers.Notice, StepPapers.Letter, StepPapers.Record)]
internal sealed class RecordStep(CaseServices services, StepLaw law, StepRules rules, ApplyStepToCase apply) : CaseAction<RecordStep.Request>(services)
{
    /// <param name="Kind">Code of the kind.</param>
    /// <param name="Answers">By the label of the question. Days and moments are in ISO 8601, amounts in yuan, and a tick is <c>true</c>.</param>
    internal sealed record Request(
        long Version,
        [FormField("事项", MaxLength = 60)] string Kind,
        IReadOnlyDictionary<string, string>? Answers = null,
        [FormField("证明材料", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    protected override bool AfterArchive => true;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(law.ListKinds(work.Today).Any(kind => kind.IsPossibleIn(work.Case)));

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("step-kind", "事项是现行法规规定的", "", it => FindKind(it) is null, "未找到该事项。请从列表中选择。") { Field = "kind" },
            new("step-answer", "事项要求的内容已经填写", "", it =>
            {
                List<Refusal> faults = [];
                ReadAnswers(it, faults);
                return faults.Join();
            }),
            new("step-proof", "事项要求的证明材料已经上传", "", it =>
                FindKind(it)!.Proof is { } proof && it.Request.FileIds is not [_, ..] ? $"请上传{proof}。" : null
            )
            {
                Field = "fileIds",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => rules.Conditions;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var asked = new CaseRequest<Request>(work, request);
        var kind = FindKind(asked)!;
        var step = new RecordedStep
        {
            Name = kind.Name,
            Kind = kind,
            Answers = ReadAnswers(asked, []),
            FileIds = [.. (request.FileIds ?? []).Distinct()],
            OnTheSpot = work.Case.OnTheSpot,
            ProposedBy = work.Caller.PersonId,
            DecisionId = kind.Needs.Contains(StepNeed.DecisionServed) ? work.Case.Decision?.PaperId : null,
        };
        if ((await rules.Check(work, step) ?? await work.Files.CheckFileIds(step.FileIds, work.Cancellation)) is { } why)
            return why;
        foreach (var file in await work.Files.Find(step.FileIds, work.Cancellation))
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
        var title = $"{(kind.Approval ? "提请批准" : "办理")}：{kind.Name}";
        work.AddHistory(title);
        work.Create(step, "propose", title);
        return kind.Approval
            ? null
            : await work.RunAction<RecordedStep, PutStepIntoEffect, EmptyRequest>(step, new(step.Version)) ?? await apply.Apply(work, step);
    }

    private StepKind? FindKind(CaseRequest<Request> it) => law.FindKind(it.Request.Kind, it.Today);

    private List<StepAnswer> ReadAnswers(CaseRequest<Request> it, List<Refusal> faults) =>
        [
            .. FindKind(it)!
                .Questions.Select(question => question.ReadAnswer(it.Request.Answers?.GetValueOrDefault(question.Label), it.Work.Now, faults))
                .OfType<StepAnswer>(),
        ];
}
