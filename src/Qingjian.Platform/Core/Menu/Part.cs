namespace Qingjian.Platform.Menu;

/// <summary>What a bureau may switch off. That hides it from the menu and the search; its routes, its jobs and its rows in the inbox go on.</summary>
internal enum Part
{
    [Says("在线监控")]
    Monitoring,

    [Says("用电监控")]
    Power,

    [Says("垃圾焚烧")]
    Incineration,

    [Says("值班值守")]
    Watch,

    [Says("环境质量")]
    Ambient,

    [Says("监测站")]
    Laboratory,

    [Says("信用评价")]
    Credit,

    [Says("移动源")]
    Vehicles,

    [Says("网格巡查")]
    Grids,

    [Says("企业帮扶")]
    Help,

    [Says("指挥调度和驾驶舱")]
    Command,

    [Says("培训和练兵")]
    Training,

    [Says("装备")]
    Equipment,

    [Says("专家库")]
    Experts,

    [Says("评估和稽查")]
    Appraisal,

    [Says("数据上报")]
    Upward,
}
