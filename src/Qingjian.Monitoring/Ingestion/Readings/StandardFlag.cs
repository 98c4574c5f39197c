using Qingjian.Judgement.Exceedance;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>The flags of the standard that a logger's own flag can be registered as.</summary>
internal enum StandardFlag
{
    [Label("正常（照常判定）")]
    Normal,

    [Label("超测量上限（照常判定）")]
    OverRange,

    [Label("维护（数据无效）")]
    Maintenance,

    [Label("校准（数据无效）")]
    Calibration,

    [Label("仪器故障（数据无效）")]
    Fault,

    [Label("通讯异常（数据无效）")]
    LinkFault,

    [Label("手工输入（数据无效）")]
    Typed,

    [Label("停运（不作判定）")]
    Stopped,

    [Label("关键工况参数故障（数据无效）")]
    ParameterFault,

    [Label("启动（按标记规则）")]
    StartUp,

    [Label("停炉、停机（按标记规则）")]
    ShutDown,

    [Label("生产故障、事故（按标记规则）")]
    Accident,
}

internal static class StandardFlags
{
    /// <summary>The edition and flag under which it is listed in <c>law/data-flags</c>.</summary>
    public static (string Edition, string Flag) ToEditionAndFlag(this StandardFlag flag) =>
        flag switch
        {
            StandardFlag.Normal => (FlagTable.Edition2017, "N"),
            StandardFlag.OverRange => (FlagTable.Edition2017, "T"),
            StandardFlag.Maintenance => (FlagTable.Edition2017, "M"),
            StandardFlag.Calibration => (FlagTable.Edition2017, "C"),
            StandardFlag.Fault => (FlagTable.Edition2017, "D"),
            StandardFlag.LinkFault => (FlagTable.Edition2017, "B"),
            StandardFlag.Typed => (FlagTable.Edition2017, "S"),
            StandardFlag.Stopped => (FlagTable.Edition2017, "F"),
            StandardFlag.ParameterFault => (FlagTable.Edition2025, "Td"),
            StandardFlag.StartUp => (FlagTable.Edition2025, "St"),
            StandardFlag.ShutDown => (FlagTable.Edition2025, "Sd"),
            StandardFlag.Accident => (FlagTable.Edition2025, "Sr"),
            _ => throw new ArgumentOutOfRangeException(nameof(flag)),
        };
}
