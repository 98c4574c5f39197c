using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.OffSite;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>派发检查 of a source without a clue. The two officers are named by the dispatch of the task.</summary>
internal static class PlanCheck
{
    /// <param name="Element">Element of the environment, as <c>/api/clues/sources</c> lists them.</param>
    /// <param name="Matters">Codes of the catalogue of matters; with some, the words may stay empty.</param>
    internal sealed record Request(
        [FormField<FieldTask>] string EnterpriseId,
        [FormField<FieldTask>] string Element,
        [FormField<FieldTask>(Property = nameof(FieldTask.Facts), Optional = true, Example = "例如：治污设施运行、危险废物台账")] string Matter,
        [FormField("目录中的事项", Optional = true, Hint = "可多选，一次完成检查；各事项的检查项将合并列入现场检查表。")] IReadOnlyList<string>? Matters = null,
        [FormField("检查方式")] bool OffSite = false
    );

    internal sealed record Planned(string Id, string Number);

    private sealed record Plan(SourceEnterprise Source, Request Ask);

    private static Rule<Plan>[] Rules(TaskRules rules, ClueSources clueSources, CancellationToken ct) =>
        [
            TaskRules.Operating.For<Plan>(it => it.Source),
            new("check-element", "有环境要素", "", it => clueSources.Elements.All(each => each.Code != it.Ask.Element), "请选择环境要素。")
            {
                Field = "element",
            },
            rules.KnownMatters.For<Plan>(it => it.Ask.Matters),
            new("check-matter", "写明检查事项", "", it =>
                FormFields.CheckValue(FormFieldAttribute.Of(typeof(FieldTask), nameof(FieldTask.Facts)), it.Ask.Matter, today: null)
            )
            {
                Field = "matter",
            },
            rules.NotExempt.For<Plan>(it => (it.Ask.OffSite ? null : it.Source.Id, it.Source.Name, ct)),
        ];

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/", Handle).Requires(Permission.DispatchTasks).WithSummary("安排检查任务");

    private static async Task<Outcome<Planned>> Handle(
        Request request,
        MattersDb db,
        ISources sources,
        TaskRules rules,
        InquiryLaw law,
        MakeTask maker,
        TaskClock clock,
        CheckRemotely remotely,
        Workflow<FieldTask> workflow,
        CancellationToken ct
    )
    {
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } source)
            return Refusal.OfField("check-source", "enterpriseId", "未找到该单位，或不在您的管辖范围内。");
        var chosenMatters = law.Matters(db.Today).Body.ListByCodes(request.Matters ?? []).ToList();
        var matter = UserInput.Text(request.Matter) is { Length: > 0 } typed ? typed : string.Join("、", chosenMatters.Select(each => each.Name));
        if (await Rules(rules, law.Sources(db.Today), ct).Check(new(source, request with { Matter = matter })) is { } why)
            return why;
        var task = await maker.ForSource(source, request.Element, matter, ct);
        task.Matters = chosenMatters.ConvertAll(each => each.Code);
        if (request.OffSite)
        {
            task.State = TaskState.Remote;
            clock.Start(task, db.Now);
        }
        var work = workflow.BeginCreate(task, "plan", "发起日常检查", ct);
        if (request.OffSite)
            await remotely.Execute(task, new(task.Version), work);
        await workflow.Commit(task, work);
        return new Planned(task.Id, task.Number);
    }
}
