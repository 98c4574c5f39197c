namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>The kind of intervention in data.</summary>
internal enum InterventionKind
{
    /// <summary>人工审核: a value was declared valid or invalid.</summary>
    [Label("人工审核")]
    Review = 1,

    /// <summary>标记: made, accepted, refused, changed, taken back.</summary>
    [Label("标记")]
    Mark = 2,

    /// <summary>数据改动: the logger sent another value for the same hour.</summary>
    [Label("数据改动")]
    Revision = 3,

    /// <summary>数据标记改动: the logger sent another flag for the same hour.</summary>
    [Label("数据标记改动")]
    Flag = 4,

    /// <summary>隔离区: quarantined bytes were released or dismissed.</summary>
    [Label("隔离区处理")]
    Quarantine = 5,

    /// <summary>规则: confirmed, put in force, a calendar year loaded.</summary>
    [Label("规则与日历")]
    Rule = 6,

    /// <summary>档案: limits, factors, bindings or settings of a logger were changed.</summary>
    [Label("档案变更")]
    Register = 7,

    /// <summary>来源地址: an address was confirmed or withdrawn.</summary>
    [Label("来源地址")]
    Address = 8,

    /// <summary>反控: a command went to a logger.</summary>
    [Label("反控命令")]
    Command = 9,

    /// <summary>异常发现: set aside or taken up.</summary>
    [Label("异常发现搁置")]
    Finding = 10,

    /// <summary>督办: an order was withdrawn.</summary>
    [Label("督办撤销")]
    Order = 11,

    /// <summary>台账: figures of a day were corrected by the enterprise.</summary>
    [Label("台账更正")]
    Ledger = 12,
}

/// <summary>How far an intervention may change what is punished.</summary>
internal enum InterventionRisk
{
    /// <summary>低.</summary>
    [Label("低")]
    Low = 1,

    /// <summary>中.</summary>
    [Label("中", Tone.Near)]
    Medium = 2,

    /// <summary>高: may make an exceedance vanish.</summary>
    [Label("高", Tone.Bad)]
    High = 3,
}

/// <summary>One trace of an intervention. Made from what is stored elsewhere (decisions, histories, revisions, the audit log) and so cannot be
/// edited.</summary>
/// <param name="Id">The kind and number of the record from which the trace was built.</param>
/// <param name="Person">Name, or the logger.</param>
/// <param name="EnterpriseName">Null where no enterprise is concerned.</param>
/// <param name="DataFrom">Beginning of the data concerned; null where no stretch is.</param>
/// <param name="Before">The state before, in words or as a digest.</param>
/// <param name="After">The state afterwards.</param>
/// <param name="ObjectType">Object in the evidence log.</param>
/// <param name="Path">Page that tells more.</param>
internal sealed record Intervention(
    string Id,
    DateTimeOffset At,
    InterventionKind Kind,
    InterventionRisk Risk,
    string Person,
    string Post,
    string? EnterpriseId,
    string? EnterpriseName,
    string Division,
    string? OutletId,
    string? OutletName,
    DateTimeOffset? DataFrom,
    DateTimeOffset? DataTo,
    string What,
    string? Reason,
    string Before,
    string After,
    string ObjectType,
    string ObjectId,
    string? Path
);

/// <summary>The period to read. It is the only filter, because each reader class restricts its own rows to the caller's scope.</summary>
/// <param name="From">First instant of the actions.</param>
/// <param name="Until">Exclusive.</param>
internal sealed record InterventionPeriod(DateTimeOffset From, DateTimeOffset Until);

internal static class InterventionWords
{
    public static string FormatHour(DateTimeOffset at) => $"{BeijingTime.ClockOf(at):M月d日H时}";
}
