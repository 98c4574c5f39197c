namespace Qingjian.Cases.Binding;

/// <summary>The parts of a case file in the order of 办法30 art 79. From <see cref="Source"/> on they are the 副卷, which neither party nor court sees.</summary>
internal enum DossierPart
{
    [Says("决定书及送达回证")]
    Decision,

    [Says("立案审批材料")]
    Filing,

    [Says("调查取证及证据材料")]
    Evidence,

    [Says("告知书、通知书及送达回证")]
    Notices,

    [Says("听证笔录")]
    Hearing,

    [Says("财物处理材料")]
    Goods,

    [Says("执行材料")]
    Execution,

    [Says("结案材料")]
    Closing,

    [Says("其他有关材料")]
    Other,

    [Says("案源材料")]
    Source,

    [Says("听证报告")]
    HearingReport,

    [Says("审查意见")]
    Review,

    [Says("法制审核材料、集体讨论记录")]
    Deliberation,

    [Says("其他内部材料")]
    Inner,
}
