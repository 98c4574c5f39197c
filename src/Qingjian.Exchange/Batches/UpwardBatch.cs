using Qingjian.Exchange.Forms;
using static Qingjian.Exchange.Batches.UpwardBatchState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Exchange.Batches;

internal enum UpwardBatchState
{
    [Label("待定稿", Tone.Near)]
    Draft,

    [Label("待上报", Tone.Near)]
    Sealed,

    [Label("已上报", Tone.Good)]
    Sent,

    [Label("已作废", Tone.Paused)]
    Dropped,
}

/// <summary>上报批次: the matters of an area that are new or changed since they were last reported in one form.</summary>
internal sealed class UpwardBatch : IStateful<UpwardBatchState>
{
    /// <summary>The most rows that one batch sends, and the most that it shows as held back.</summary>
    public const int Max = 5_000;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Number { get; set; }
    public required string FormName { get; init; }

    /// <summary>The edition that its rows are in.</summary>
    public required UpwardForm Form { get; set; }

    /// <summary>The number of rows that are sent.</summary>
    public int Count { get; set; }

    /// <summary>Rows that are held back for their faults.</summary>
    public int Held { get; set; }

    /// <summary>The number of valid rows that did not fit into this batch.</summary>
    public int Further { get; set; }

    /// <summary>Rows that the platform has refused.</summary>
    public int Refused { get; set; }
    public required string MakerId { get; init; }
    public required string Maker { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public DateOnly? SentOn { get; set; }

    /// <summary>When the last receipt was read.</summary>
    public DateTimeOffset? AnsweredAt { get; set; }

    /// <summary>For a batch sent as a parcel: its running number, then its exact manifest and the manifest's digest.</summary>
    public int? ParcelNumber { get; set; }
    public string? Manifest { get; set; }
    public string? ManifestSha256 { get; set; }
    public UpwardBatchState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            UpwardBatchStateMachine.Type,
            "上报批次",
            $"{Number} {FormName}",
            Maker,
            State.InChinese(),
            $"/upward-batches/{Id}",
            State is Draft or Sealed
                ?
                [
                    new InboxEntry(
                        State == Draft ? "定稿"
                            : Form.Partner is null ? "登记上报"
                            : "制成交换包",
                        MadeAt
                    )
                    {
                        Permission = Permission.ReportUpward,
                        People = [MakerId],
                    },
                ]
                : []
        );
}

/// <summary>The actions on a batch, from the check of its rows until it is sent.</summary>
internal static class UpwardBatchStateMachine
{
    public const string Type = "upward-batch";

    public static readonly StateMachine<UpwardBatch, UpwardBatchState> Table = new StateMachine<UpwardBatch, UpwardBatchState>(Type, "上报批次")
        .UserAction<SealUpwardBatch, EmptyRequest>("seal", "定稿", Permission.ReportUpward, From(Draft).To(Sealed))
        .UserAction<RecheckUpwardBatch, EmptyRequest>("recheck", "重新核对", Permission.ReportUpward, From(Draft))
        .UserAction<SendUpwardBatch, EmptyRequest>("send", "登记上报", Permission.ReportUpward, From(Sealed).To(Sent))
        .UserAction<PackUpwardBatch, EmptyRequest>("pack", "制成交换包", Permission.ReportUpward, From(Sealed).To(Sent))
        .UserAction<DropUpwardBatch, ReasonRequest>("drop", "作废", Permission.ReportUpward, From(Draft, Sealed).To(Dropped));
}
