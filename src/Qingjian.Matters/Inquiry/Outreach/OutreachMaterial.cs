namespace Qingjian.Matters.Inquiry.Outreach;

internal enum OutreachMaterialState
{
    [Label("在用", Tone.Good)]
    InUse,

    [Label("已停用", Tone.Paused)]
    Retired,
}

internal enum OutreachMaterialKind
{
    [Label("宣传册")]
    Leaflet,

    [Label("法规文本")]
    Statute,

    [Label("典型案例")]
    Example,

    [Label("课件或视频")]
    Slides,

    [Label("其他")]
    Other,
}

/// <summary>普法材料. Every office of the installation may use it; the area that entered it maintains it.</summary>
internal sealed class OutreachMaterial : IStateful<OutreachMaterialState>, IInstallationWide
{
    public required string Id { get; init; }

    /// <summary>Division of whoever entered it.</summary>
    public required string Area { get; init; }
    public required string Title { get; set; }
    public OutreachMaterialKind Kind { get; set; }
    public string Summary { get; set; } = "";
    public IReadOnlyList<string> FileIds { get; set; } = [];

    /// <summary>The total number of printed copies taken into stock; 0 for a material that is only a file.</summary>
    public int Copies { get; set; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public OutreachMaterialState State { get; set; }
    public long Version { get; set; }

    public Refusal? CheckMaintainer(Caller caller) =>
        Area.StartsWith(caller.Division, StringComparison.Ordinal) ? null : Refusal.OfCaller("material-foreign", "该材料由其他单位登记，可以使用，不能更改。");

    public InboxSummary DescribeForInbox() => new("outreach-material", "普法材料", Title, MadeBy, State.InChinese(), $"/outreach-materials/{Id}");
}

/// <summary>A material that was used on a visit.</summary>
internal sealed class OutreachHandout
{
    public required string Id { get; init; }
    public required string TaskId { get; init; }
    public required string MaterialId { get; init; }

    /// <summary>0 where it was only shown or sent as a file.</summary>
    public int Copies { get; init; }
}

internal static class OutreachMaterialStateMachine
{
    private static readonly Transition<OutreachMaterialState> InUse = Transition.From(OutreachMaterialState.InUse);

    public static readonly StateMachine<OutreachMaterial, OutreachMaterialState> Table = new StateMachine<OutreachMaterial, OutreachMaterialState>(
        "outreach-material",
        "普法材料"
    )
        .UserAction<RestockMaterial, RestockMaterial.Request>("restock", "入库", Permission.HandleTasks, InUse)
        .UserAction<EditMaterial, EditMaterial.Request>("edit", "修改", Permission.HandleTasks, InUse)
        .UserAction<ReasonRequest>("retire", "停用", Permission.HandleTasks, InUse.To(OutreachMaterialState.Retired), (material, caller) =>
            material.CheckMaintainer(caller)
        )
        .UserAction<ReasonRequest>(
            "restore",
            "恢复使用",
            Permission.HandleTasks,
            Transition.From(OutreachMaterialState.Retired).To(OutreachMaterialState.InUse),
            (material, caller) => material.CheckMaintainer(caller)
        );
}
