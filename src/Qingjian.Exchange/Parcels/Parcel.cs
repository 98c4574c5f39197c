using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Parcels;

internal enum ParcelState
{
    [Label("待处理", Tone.Near)]
    Arrived,

    [Label("已办结", Tone.Good)]
    Finished,
}

/// <summary>交换包: a batch from a lower-level installation or a partner that came as a file and passed every check.</summary>
internal sealed class Parcel : IStateful<ParcelState>
{
    public static readonly StateMachine<Parcel, ParcelState> StateMachine = new StateMachine<Parcel, ParcelState>("parcel", "交换包").UserAction<EmptyRequest>(
        "finish",
        "办结",
        Permission.ReportUpward,
        Transition.From(ParcelState.Arrived).To(ParcelState.Finished)
    );

    public required string Id { get; init; }

    /// <summary>The division of the receiving bureau.</summary>
    public required string Division { get; init; }
    public required string SenderDivision { get; init; }
    public required string Sender { get; init; }
    public required string FormName { get; init; }
    public required string Subject { get; init; }

    /// <summary>Running number among those of its sender in its form.</summary>
    public int Number { get; init; }
    public required string Batch { get; init; }
    public int Count { get; init; }

    /// <summary>Digest of its manifest.</summary>
    public required string Sha256 { get; init; }

    /// <summary>The zip as it came.</summary>
    public required string FileId { get; init; }
    public DateTimeOffset PackedAt { get; init; }
    public required string ReceiverId { get; init; }
    public DateTimeOffset ReceivedAt { get; init; }
    public ParcelState State { get; set; }
    public long Version { get; set; }

    /// <summary>One row of a partner's parcel, without its attachments.</summary>
    public PartnerRow ToPartnerRow(SheetRow headings, SheetRow row) =>
        new(
            Division,
            new(SenderDivision, Sender),
            headings.Cells.Index().DistinctBy(each => each.Item).ToDictionary(each => each.Item, each => row.Cell(each.Index)),
            []
        );

    public InboxSummary DescribeForInbox() =>
        new(
            "parcel",
            "交换包",
            $"{FormName} 第{Number}号",
            Sender,
            State.InChinese(),
            $"/parcels/{Id}",
            State == ParcelState.Arrived ? [new InboxEntry("办结", ReceivedAt) { Permission = Permission.ReportUpward, People = [ReceiverId] }] : []
        );
}

/// <summary>An installation whose parcels a bureau accepts, identified by the keys of its evidence log.</summary>
internal sealed class KnownSender : IDivisionScoped
{
    public required string Id { get; init; }

    /// <summary>The division of the bureau that trusts this sender.</summary>
    public required string Division { get; init; }
    public required string SenderDivision { get; init; }
    public required string Name { get; set; }

    /// <summary>One key per line.</summary>
    public required string PublicKeys { get; set; }
    public DateTimeOffset KnownAt { get; set; }

    /// <summary>A sender from outside the bureau's area is a partner, with which clues pass both ways; null for a lower-level installation.</summary>
    public Partner? AsPartner() => SenderDivision.StartsWith(DivisionScope.Prefix(Division), StringComparison.Ordinal) ? null : new(SenderDivision, Name);
}
