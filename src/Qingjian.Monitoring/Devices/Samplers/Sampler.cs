namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>水质自动采样器 behind a logger of an outlet.</summary>
internal sealed class Sampler : IDivisionScoped, IOfEnterprise, IVersioned
{
    public required string Id { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public required string Mn { get; init; }
    public required string Name { get; set; }

    /// <summary>Bottles 1 to this number (VaseNo).</summary>
    public int Bottles { get; set; }
    public int VolumeMl { get; set; }

    /// <summary>A verdict of exceedance fills a bottle by itself.</summary>
    public bool Automatic { get; set; }
    public DateTimeOffset CreatedAt { get; init; }
    public long Version { get; set; }
}

/// <summary>Why a bottle is filled.</summary>
internal enum SampleKind
{
    /// <summary>超标自动留样.</summary>
    Exceedance = 1,

    /// <summary>人工指令留样.</summary>
    Order = 2,

    /// <summary>现场留样: the logger reported a bottle that nobody here had ordered.</summary>
    Unordered = 3,
}

/// <summary>Where an order to a sampler stands.</summary>
internal enum SampleTaskState
{
    /// <summary>等待下发.</summary>
    Queued = 1,

    /// <summary>已下发: a conversation with the logger goes on.</summary>
    Asked = 2,

    /// <summary>已留样.</summary>
    Done = 3,

    /// <summary>失败.</summary>
    Failed = 4,

    /// <summary>未下发: a guard refused the order.</summary>
    Refused = 5,
}

/// <summary>留样指令: one order to a sampler and what came of it.</summary>
internal sealed class SampleTask : IDivisionScoped, IOfEnterprise
{
    public required string Id { get; init; }
    public required string SamplerId { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string Division { get; init; }
    public SampleKind Kind { get; init; }
    public SampleTaskState State { get; set; }
    public required string RequestedBy { get; init; }
    public DateTimeOffset RequestedAt { get; init; }

    /// <summary>Chinese: the verdict's sentence, or the officer's reason.</summary>
    public required string Why { get; init; }
    public string? VerdictId { get; init; }
    public string? Factor { get; init; }
    public string? FactorName { get; init; }
    public decimal? Value { get; init; }
    public string? Unit { get; init; }
    public string? ConversationId { get; set; }

    /// <summary>QN of the request on the wire.</summary>
    public string? Qn { get; set; }
    public DateTimeOffset? AskedAt { get; set; }
    public int? VaseNo { get; set; }
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>Chinese: how it ended.</summary>
    public string Outcome { get; set; } = "";
}

/// <summary>水样: one filled bottle, with everybody who held it.</summary>
[TamperEvident("sample", nameof(Id))]
internal sealed class Sample : IStateful<SampleState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string SamplerId { get; init; }
    public required string TaskId { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string OutletName { get; init; }
    public required string Division { get; init; }

    /// <summary>样品编号.</summary>
    public required string Number { get; init; }
    public int VaseNo { get; init; }
    public SampleState State { get; set; } = SampleState.Full;

    /// <summary>By the logger's clock.</summary>
    public DateTimeOffset SampledAt { get; init; }
    public DateTimeOffset KeepsUntil { get; init; }
    public string? VerdictId { get; init; }
    public string? Factor { get; init; }
    public string? FactorName { get; init; }

    /// <summary>Automatic value that led to it.</summary>
    public decimal? Value { get; init; }
    public string? Unit { get; init; }

    [FormField("封条号")]
    public string? SealNo { get; set; }

    [FormField("检测结果")]
    public decimal? ResultValue { get; set; }

    [FormField("单位")]
    public string? ResultUnit { get; set; }

    [FormField("检测报告编号")]
    public string? ReportNo { get; set; }

    /// <summary>The chain of custody, as the laboratory's records require it.</summary>
    public IReadOnlyList<CustodyStep> Custody { get; set; } = [];
    public long Version { get; set; }

    InboxSummary IStateful.DescribeForInbox() =>
        new("sample", "留样", $"{Number} {EnterpriseName}", $"{OutletName} {VaseNo}号瓶", State.InChinese(), $"/samplers/{SamplerId}", [.. InboxEntries()])
        {
            Group = WorkGroup.Monitoring,
            Matter = State == SampleState.Full ? "留样待取" : $"自动留下的水样{State.InChinese()}",
        };

    private IEnumerable<InboxEntry> InboxEntries()
    {
        var lastStepAt = Custody is [.., var last] ? last.At : SampledAt;
        if (State is SampleState.Full or SampleState.Expired)
            yield return new InboxEntry("取样", SampledAt) { Permission = Permission.CheckOrders, Due = KeepsUntil };
        if (State is SampleState.Taken)
            yield return new InboxEntry("送检", lastStepAt) { Permission = Permission.CheckOrders, Due = KeepsUntil };
        if (State is SampleState.Received)
            yield return new InboxEntry("登记检测结果", lastStepAt) { Permission = Permission.CheckOrders };
    }
}

/// <summary>One hand-over of the chain of custody (样品流转).</summary>
/// <param name="At">When.</param>
/// <param name="By">Who wrote it, with post.</param>
/// <param name="Act">What was done, Chinese.</param>
/// <param name="To">Who took it over, or null.</param>
/// <param name="SealNo">Seal seen or put on, or null.</param>
/// <param name="Note">Remark, or null.</param>
/// <param name="FileIds">Photos.</param>
internal sealed record CustodyStep(DateTimeOffset At, string By, string Act, string? To, string? SealNo, string? Note, IReadOnlyList<string> FileIds);
