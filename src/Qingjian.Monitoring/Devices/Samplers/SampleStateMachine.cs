using static Qingjian.Monitoring.Devices.Samplers.SampleState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>Where a sample is.</summary>
internal enum SampleState
{
    /// <summary>In the sampler.</summary>
    [Label("在瓶", Tone.Accent)]
    Full = 1,

    /// <summary>Still in the sampler.</summary>
    [Label("超过保存期", Tone.Bad)]
    Expired = 2,

    /// <summary>Sealed.</summary>
    [Label("已取走", Tone.Near)]
    Taken = 3,

    [Label("实验室已接收", Tone.Near)]
    Received = 4,

    [Label("已出结果", Tone.Good)]
    Analysed = 5,

    [Label("已弃样", Tone.Paused)]
    Discarded = 6,

    /// <summary>The sampler filled the same bottle again.</summary>
    [Label("被覆盖", Tone.Paused)]
    Overwritten = 7,
}

/// <summary>The state machine of a sample (样品流转).</summary>
internal static class SampleStateMachine
{
    /// <summary>What is sent with each step.</summary>
    /// <param name="Version">Version the page showed.</param>
    /// <param name="SealNo">Number of the seal; asked for when taken and when received.</param>
    /// <param name="To">Who takes it over; asked for at a hand-over.</param>
    /// <param name="Note">Remark; asked for when discarded or when the seal differs.</param>
    /// <param name="FileIds">Photos that have already been uploaded.</param>
    /// <param name="ResultValue">Laboratory value.</param>
    /// <param name="ResultUnit">Its unit.</param>
    /// <param name="ReportNo">Number of the report.</param>
    internal sealed record Request(
        long Version,
        string? SealNo = null,
        string? To = null,
        string? Note = null,
        IReadOnlyList<string>? FileIds = null,
        decimal? ResultValue = null,
        string? ResultUnit = null,
        string? ReportNo = null
    ) : IRequest;

    /// <summary>The actions on a sample.</summary>
    public static readonly StateMachine<Sample, SampleState> Table = new StateMachine<Sample, SampleState>(
        "sample",
        "样品",
        refusal: "sample-moved",
        topic: "samplers"
    )
        .UserAction<TakeSample, Request>("take", "取样封存", Permission.CheckOrders, From(Full, Expired).To(Taken))
        .UserAction<HandOverSample, Request>("hand-over", "交接", Permission.CheckOrders, From(Taken))
        .UserAction<ReceiveSample, Request>("receive", "实验室接收", Permission.CheckOrders, From(Taken).To(Received))
        .UserAction<EnterResult, Request>("result", "出具检测结果", Permission.CheckOrders, From(Received).To(Analysed))
        .UserAction<DiscardSample, Request>("discard", "弃样", Permission.CheckOrders, From(Full, Expired, Taken).To(Discarded))
        .SystemAction<NoteSample, string>("expire", "过保存期", From(Full).To(Expired))
        .SystemAction<OverwriteSample, string>("overwrite", "覆盖", From(Full, Expired).To(Overwritten));
}
