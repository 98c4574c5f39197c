namespace Qingjian.Cases.Archiving;

internal enum ArchiveTransferState
{
    [Label("待签收", Tone.Near)]
    Open,

    [Label("已签收", Tone.Good)]
    Received,

    [Label("已撤销", Tone.Paused)]
    Cancelled,
}

/// <summary>移交: packages that go to an archive together, and the archive's single receipt for them.</summary>
internal sealed class ArchiveTransfer : IStateful<ArchiveTransferState>
{
    public const string TooEarlyMessage = "接收日期不能早于档案包制成的日期，请改正。";

    public required string Id { get; init; }
    public long Version { get; set; }
    public ArchiveTransferState State { get; set; }
    public required string Division { get; init; }
    public required string Number { get; init; }

    [FormField("接收单位", MaxLength = 100)]
    public required string Archive { get; set; }

    /// <summary>The number of volumes on the hand-over list.</summary>
    public int Volumes { get; init; }
    public required string ById { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>Beijing day of its newest package.</summary>
    public DateOnly PackedOn { get; init; }

    [FormField("接收人", MaxLength = 50)]
    public string? Receiver { get; set; }

    [FormField("接收日期", NotFuture = true)]
    public DateOnly? ReceivedOn { get; set; }

    [FormField("回执编号", MaxLength = 60)]
    public string? ReceiptNumber { get; set; }

    /// <summary>The files of the receipt.</summary>
    public List<string> FileIds { get; set; } = [];

    public bool IsReceivedTooEarly() => ReceivedOn < PackedOn;

    /// <summary>Moves the hand-over's volumes to a new state, except those that were sent back or are out of date.</summary>
    public async Task<Refusal?> MoveVolumes(MattersDb db, MoveVolume.To to, UnitOfWork work)
    {
        var transferVolumes = db.Set<CaseVolume>()
            .Where(each => each.TransferId == Id && (each.State == VolumeState.Sent || each.State == VolumeState.Received));
        foreach (var volume in await transferVolumes.ToListAsync(work.Cancellation))
            if (await work.RunAction<CaseVolume, MoveVolume, MoveVolume.To>(volume, to) is { } why)
                return why;
        return null;
    }

    public InboxSummary DescribeForInbox() =>
        new(
            "archive-transfer",
            "档案移交",
            $"{Number} {Volumes}卷",
            Archive,
            State.InChinese(),
            $"/archive-transfers/{Id}",
            State == ArchiveTransferState.Open ? [new InboxEntry("登记签收", MadeAt) { Permission = Permission.CloseCases, People = [ById] }] : []
        );
}

/// <summary>One line of a hand-over list: which package of which volume.</summary>
internal sealed class TransferredVolume
{
    public required string TransferId { get; init; }
    public required string VolumeId { get; init; }
    public required string EditionId { get; init; }

    /// <summary>Why the archive sent the volume back; null if it did not.</summary>
    public string? ReturnedFor { get; set; }
}
