namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The rules that a task must meet when it is planned, triaged, dispatched or corrected, and who may take its steps.</summary>
internal sealed class TaskRules(MattersDb db, ISources sources, IListings listings, InquiryLaw law)
{
    public static readonly Rule<(FieldTask Task, UnitOfWork Work)> OfCrew = new("not-of-crew", "由任务的承办人办理", "", it =>
        it.Task.NotOfCrew(it.Work.Caller)
    );

    public static readonly Rule<(FieldTask Task, UnitOfWork Work)> NotOwn = new("own-task", "不由任务的承办人核验、退回、办结或延期", "", it =>
        it.Task.HasCrewMember(it.Work.Caller) ? "您是该项任务的承办人，不能核验、退回、办结或延长自己的任务，请由其他人员办理。" : null
    )
    {
        OfCaller = true,
    };

    public static readonly Rule<(FieldTask Task, UnitOfWork Work)> OfRole = new("step-of-others", "由联动规则指定的岗位办理", "", it =>
        it.Task.StepRoles.Count == 0 || it.Work.Caller.Role is not { } role || it.Task.StepRoles.Contains(role) ? null : RefuseOtherRole(it.Task)
    );

    /// <summary>What the bureau's own rule asks of the present step.</summary>
    public static readonly Rule<(FieldTask Task, UnitOfWork Work)>[] StepRules =
    [
        OfRole,
        new("step-form-open", "已经填写这一环节的表单", "", it => it.Task.StepForm is { } form ? $"请先填写{form.Title}。" : null),
    ];

    public static readonly Rule<SourceEnterprise?> Operating = new("check-closed", "日常检查的对象没有关闭", "", it =>
        it?.State == EnterpriseState.Closed ? $"{it.Name}已关闭，不安排日常检查；如有线索，请登记线索。" : null
    )
    {
        Field = "enterpriseId",
    };

    public Rule<(string? Id, string Name, CancellationToken Stop)> NotExempt =>
        new("visit-exempt", "没有线索的，不对正面清单内的企业现场检查", "环办执法〔2021〕10号", async it =>
            it.Id is not null && await listings.FindExemptingList(it.Id, it.Stop) is { } list ? $"{it.Name}在{list}内，没有线索的不安排现场检查。" : null
        )
        {
            Advice = "请改为非现场检查。",
        };

    public Rule<DateOnly?> VisitAhead => new("visit-past", "检查日期不早于今天", "", day => day < db.Today, "检查日期不能早于今天。") { Field = "visitOn" };

    public Rule<IReadOnlyList<string>?> KnownMatters =>
        new("check-matters", "检查事项在事项目录中", "", codes =>
            codes is not null && law.Matters(db.Today).Body.ListByCodes(codes).Count() < codes.Distinct().Count()
                ? "事项目录中没有所选的事项，请刷新后重新选择。"
                : null
        )
        {
            Field = "matters",
        };

    public IEnumerable<Rule<FieldTask>> Stored =>
        [
            Operating.For<FieldTask>(async task => task is { FollowsUp: false, EnterpriseId: { } id } ? await sources.FindEnterprise(id, default) : null),
            NotExempt.For<FieldTask>(task => (task.FollowsUp ? null : task.EnterpriseId, task.Target, default)) with
            {
                Field = "enterpriseId",
                Advice = "请撤回任务，另行安排非现场检查。",
            },
            DueAheadRule("dueAt").For<FieldTask>(task => task.DueAt),
            VisitAhead.For<FieldTask>(task => task.VisitOn),
        ];

    public static Refusal RefuseOtherRole(FieldTask task) => Refusal.OfCaller("step-of-others", $"按本单位的联动规则，{task.WaitsFor}不由您的岗位办理。");

    public Rule<DateTimeOffset?> DueAheadRule(string field) =>
        new("task-due", "办结期限未过", "", due => due <= db.Now, "办结期限已过，请改正。") { Field = field };
}
