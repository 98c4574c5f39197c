using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Operations.Guide;

/// <summary>The steps of 开通向导, in the order in which the page shows them.</summary>
public enum OpeningStep
{
    [Label("行政区划")]
    Place,

    [Label("机关信息和文号")]
    Agency,

    [Label("人员和账号")]
    People,

    [Label("服务器和备份")]
    Server,

    [Label("污染源")]
    Sources,

    [Label("排放口和数采仪")]
    Outlets,

    [Label("本地法规和标准")]
    Law,

    [Label("历史数据")]
    Past,

    [Label("演练一个案件")]
    Rehearsal,
}

/// <summary>The stages of a penalty case through which the trial case of the opening guide goes.</summary>
public enum TrialStage
{
    [Label("受理派发")]
    Clue,

    [Label("现场检查")]
    Inspection,

    [Label("立案审批")]
    Filing,

    [Label("调查取证")]
    Investigation,

    [Label("案件审查")]
    Review,

    [Label("事先告知")]
    Notice,

    [Label("法制审核")]
    LegalReview,

    [Label("作出决定")]
    Decision,

    [Label("送达公开")]
    Service,
}

/// <summary>Something that a step of the opening still lacks.</summary>
/// <param name="Title">What is missing, in a few words, e.g. 案件审查没有人.</param>
/// <param name="Detail">One sentence that says why it matters.</param>
/// <param name="Action">Word of the button that leads to its form, e.g. 导入人员名单.</param>
/// <param name="Path">Console address of that form.</param>
/// <param name="Duty">The permission needed to fix it.</param>
public sealed record OpeningLack(string Title, string Detail, string Action, string Path, Permission Duty)
{
    /// <summary>The stage at which the first case would stop because of it; null where a case gets through all the same.</summary>
    public TrialStage? Stops { get; init; }

    /// <summary>The stage at which only a large case would stop because of it: one with a hearing, a legal review or a 集体讨论.</summary>
    public TrialStage? StopsLarge { get; init; }

    /// <summary>Later stages that could not be taken without it either.</summary>
    public IReadOnlyList<TrialStage> AlsoStops { get; init; } = [];
}

/// <summary>The progress of one step of the opening guide. Several modules may report on one step: their counts are added, and the first gives unit, page and
/// permission.</summary>
/// <param name="Step">The step.</param>
/// <param name="Ready">How many of the counted entities are in order.</param>
/// <param name="Of">The total number; 0 while nothing has been entered.</param>
/// <param name="Unit">What is counted, e.g. 个区域.</param>
/// <param name="Summary">The present state in a few words, e.g. 4 个县区的边界都已载入; empty where the lacks say all.</param>
/// <param name="Path">Console address of the page on which the step is done.</param>
/// <param name="Duty">The permission needed to do the step.</param>
/// <param name="Lacks">What is missing, the weightiest first; empty when the step is done.</param>
public sealed record OpeningPart(
    OpeningStep Step,
    int Ready,
    int Of,
    string Unit,
    string Summary,
    string Path,
    Permission Duty,
    IReadOnlyList<OpeningLack> Lacks
);

/// <summary>A module's share of the opening guide, computed from its data. Register with <c>AddScoped&lt;IOpeningSource, …&gt;()</c>.</summary>
public interface IOpeningSource
{
    /// <summary>Runs as the system user, which sees every area. Administrators read the result, so it holds counts and no names of enterprises or
    /// cases.</summary>
    Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct);
}
