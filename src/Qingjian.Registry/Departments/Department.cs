using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Departments;

internal enum DepartmentState
{
    [Label("在用", Tone.Good)]
    InUse,

    [Label("已停用", Tone.Paused)]
    Retired,

    /// <summary>The department was a duplicate; its names now mean the one it was merged into.</summary>
    [Label("已合并", Tone.Paused)]
    Merged,
}

/// <summary>部门名录: an outside department that the bureau writes to. Matters keep the name that they were given, and find it again by its names.</summary>
internal sealed class Department : IStateful<DepartmentState>, IInstallationWide
{
    public required string Id { get; init; }
    public required string Name { get; set; }

    /// <summary>Short, former and mistyped names, with 、 between them.</summary>
    public string OtherNames { get; set; } = "";
    public DepartmentKind Kind { get; set; }

    /// <summary>Code of the division for which it answers. All counties see it all the same.</summary>
    public required string Area { get; set; }
    public string AreaName { get; set; } = "";

    /// <summary>The id of one of the bureau's own organisations, if this row only stores the other names of that organisation.</summary>
    public string? OrganisationId { get; init; }
    public string Address { get; set; } = "";

    /// <summary>Its office telephone.</summary>
    public string Phone { get; set; } = "";
    public DateTimeOffset RegisteredAt { get; init; }

    /// <summary>Name of the unit that it was merged into.</summary>
    public string? MergedInto { get; set; }
    public DepartmentState State { get; set; }
    public long Version { get; set; }

    public static string[] SplitNames(string? names) =>
        UserInput.Text(names).Split(['、', '，', ',', '；', ';', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Adds other names, each once.</summary>
    public void AddOtherNames(IEnumerable<string> names) =>
        OtherNames = string.Join(
            '、',
            SplitNames(OtherNames).Concat(names).Where(name => UserInput.NameKey(name) != UserInput.NameKey(Name)).DistinctBy(UserInput.NameKey)
        );

    /// <summary>Refuses a change by a caller from another city.</summary>
    public Refusal? CheckOwnCity(Caller caller) =>
        Area.StartsWith(caller.Division[..Math.Min(4, caller.Division.Length)], StringComparison.Ordinal)
            ? null
            : Refusal.OfCaller("department-foreign", "该部门由其他地市登记，请由当地修改。");

    public InboxSummary DescribeForInbox() => new("department", "部门名录", Name, "", State.InChinese(), $"/departments/{Id}");
}

internal static class DepartmentStateMachine
{
    public static readonly StateMachine<Department, DepartmentState> Table = new StateMachine<Department, DepartmentState>("department", "部门")
        .UserAction<EditDepartment, EditDepartment.Request>("edit", "修改", Permission.CheckOrders, Transition.From(DepartmentState.InUse))
        .OneAtATime("各部门的名称不同，请逐个修改。")
        .UserAction<MergeDepartment, MergeDepartment.Request>(
            "merge",
            "合并",
            Permission.CheckOrders,
            Transition.From(DepartmentState.InUse).To(DepartmentState.Merged)
        )
        .UserAction<ReasonRequest>(
            "retire",
            "停用",
            Permission.CheckOrders,
            Transition.From(DepartmentState.InUse).To(DepartmentState.Retired),
            (one, caller) => one.CheckOwnCity(caller)
        )
        .UserAction<RestoreDepartment, EmptyRequest>(
            "restore",
            "恢复使用",
            Permission.CheckOrders,
            Transition.From(DepartmentState.Retired, DepartmentState.Merged).To(DepartmentState.InUse)
        )
        .SystemAction<NameDepartment, NameDepartment.Names>("name", "增加别名", Transition.From(DepartmentState.InUse));
}
