namespace Qingjian.Platform.Core.Menu;

/// <summary>A part of the program that a bureau may switch off. This only hides the part from the menu and the search; its routes, jobs and inbox rows keep
/// working.</summary>
internal enum Part
{
    [Label("在线监控")]
    Monitoring,

    [Label("用电监控")]
    Power,

    [Label("垃圾焚烧")]
    Incineration,

    [Label("值班值守")]
    Watch,

    [Label("环境质量")]
    Ambient,

    [Label("监测站")]
    Laboratory,

    [Label("信用评价")]
    Credit,

    [Label("移动源")]
    Vehicles,

    [Label("网格巡查")]
    Grids,

    [Label("企业帮扶")]
    Help,

    [Label("指挥调度和驾驶舱")]
    Command,

    [Label("培训和练兵")]
    Training,

    [Label("装备")]
    Equipment,

    [Label("专家库")]
    Experts,

    [Label("评估和稽查")]
    Appraisal,

    [Label("数据上报")]
    Upward,
}
