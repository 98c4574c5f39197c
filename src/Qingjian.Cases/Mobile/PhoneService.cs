namespace Qingjian.Cases.Mobile;

internal enum PhoneServiceState
{
    [Label("待处理", Tone.Near)]
    Waiting,

    [Label("已入卷", Tone.Good)]
    Filed,

    [Label("留存未采用", Tone.Paused)]
    SetAside,
}

/// <summary>手机送达: a receipt that was signed on a phone. It is kept whatever has happened to its paper meanwhile.</summary>
internal sealed class PhoneService : IStateful<PhoneServiceState>, IHoldsFiles
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public PhoneServiceState State { get; set; }
    public required string Division { get; init; }
    public required string PaperId { get; init; }
    public required string Title { get; init; }
    public required string Number { get; init; }
    public required string PartyName { get; init; }

    /// <summary>Kind and id of the entity whose file contains the paper, as <see cref="PaperOwner"/> has them.</summary>
    public required string FileType { get; init; }

    [UnderSeal, SealedWith, NamesVisit]
    public required string OwnerId { get; init; }

    [FormField("收到日期")]
    public DateOnly ReceivedOn { get; init; }

    [FormField("收件人", MaxLength = 50)]
    public required string Receiver { get; init; }

    [FormField("收件人身份", MaxLength = 100)]
    public required string Relation { get; init; }
    public required string Place { get; init; }

    /// <summary>The reason for refusing to sign; set if the paper was served by leaving it.</summary>
    public string? RefusalReason { get; init; }
    public string? Witness { get; init; }

    /// <summary>Names, joined by 、.</summary>
    public required string Officers { get; init; }
    public required string SentBy { get; init; }

    /// <summary>The stored sheet that was signed.</summary>
    public required string ReceiptId { get; init; }
    public DateTimeOffset ArrivedAt { get; init; }

    /// <summary>Whether a different service of the same paper is already registered.</summary>
    public bool Differs { get; set; }

    /// <summary>Why this receipt is not the proof of the paper's service.</summary>
    public string? Obstacle { get; set; }

    /// <summary>Whether the paper belongs to a case or an on-the-spot penalty, whose clocks start with the service.</summary>
    public bool IsOfCase() => FileType is "case" or "spot-penalty";

    public Service ToService()
    {
        var (method, names) = (RefusalReason is null ? ServiceMethod.Direct : ServiceMethod.Left, Officers.Split('、'));
        return new(method, Receiver, Relation, ReceivedOn, names, Witness, RefusalReason, ReceiptId, "", ArrivedAt, names[0]) { Place = Place };
    }

    public InboxSummary DescribeForInbox() =>
        new(
            "phone-service",
            "手机送达",
            $"{Number} {PartyName}",
            Officers,
            State.InChinese(),
            $"/phone-services/{Id}",
            State == PhoneServiceState.Waiting
                ?
                [
                    new InboxEntry("核对送达", ArrivedAt) { Permission = Permission.ServeDocuments, People = [SentBy] },
                    new InboxEntry("核对送达", ArrivedAt) { Permission = Permission.DispatchTasks },
                ]
                : []
        );

    IEnumerable<string> IHoldsFiles.Files() => [ReceiptId];
}
