namespace Qingjian.Platform.Core.Workflows;

/// <summary>The sections of the workbench in their order: what kind of work an inbox item is.</summary>
public enum WorkGroup
{
    /// <summary>An approval without which officers cannot go.</summary>
    [Label("检查前审批")]
    Depart,

    /// <summary>Going to a site.</summary>
    [Label("待检查")]
    Visit,

    /// <summary>Completing the records of a visit.</summary>
    [Label("补充材料")]
    Materials,

    /// <summary>Accepting a task.</summary>
    [Label("接受任务")]
    Accept,

    /// <summary>Answering somebody who complained.</summary>
    [Label("待答复")]
    Reply,

    /// <summary>Judging what came in, and sending officers.</summary>
    [Label("待派发")]
    Dispatch,

    /// <summary>Checking the visits of others.</summary>
    [Label("核验检查")]
    Verify,

    /// <summary>Reviewing, approving and deciding in a case.</summary>
    [Label("审批案件")]
    Approve,

    /// <summary>Other work on a case or beside it.</summary>
    [Label("办理案件")]
    Cases,

    /// <summary>Work on a listed problem.</summary>
    [Label("交办问题")]
    Problems,

    /// <summary>Work on monitoring data.</summary>
    [Label("在线监控")]
    Monitoring,

    /// <summary>Signing a paper, approving its seal, and stamping it.</summary>
    [Label("用印和签名")]
    Seal,

    /// <summary>Any other approval of a head.</summary>
    [Label("其他审批")]
    Consent,

    /// <summary>What a head has to keep in view, with nothing to sign now.</summary>
    [Label("请您知悉")]
    Watch,

    /// <summary>Whatever names no group.</summary>
    [Label("其他事项")]
    Other,
}
