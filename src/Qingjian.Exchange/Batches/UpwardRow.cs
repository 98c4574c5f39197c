using Qingjian.Exchange.Forms;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Exchange.Batches;

internal enum UpwardRowState
{
    [Label("有缺项", Tone.Near)]
    Held,

    [Label("可上报", Tone.Accent)]
    Ready,

    [Label("已上报", Tone.Blue)]
    Sent,

    [Label("已接收", Tone.Good)]
    Accepted,

    [Label("被退回", Tone.Bad)]
    Refused,
}

/// <summary>Why a matter is in a batch.</summary>
internal enum UpwardCause
{
    [Label("新增")]
    New,

    [Label("变更")]
    Changed,

    [Label("退回后再报")]
    Again,
}

/// <summary>One matter in one batch, as it stood when the batch was checked.</summary>
internal sealed class UpwardRow : IDivisionScoped
{
    public required string Id { get; init; }
    public required string BatchId { get; init; }

    /// <summary>Its order in the batch.</summary>
    public int Place { get; init; }
    public required string FormName { get; init; }

    /// <summary>The division of the matter.</summary>
    public required string Division { get; init; }

    [UnderSeal]
    public required string MatterId { get; init; }
    public required ReportedMatter Matter { get; init; }

    [Encrypted("向上级平台上报的内容")]
    public required string Party { get; init; }

    /// <summary>The sequence number, from 1, among this matter's rows in this form; null while held back. It is unique, so that two batches cannot take the
    /// matter at once.</summary>
    public int? Ordinal { get; init; }

    /// <summary>How receipts name it.</summary>
    public required string KnownAs { get; init; }

    /// <summary>Digest of headings and cells; a different digest means that the matter has changed.</summary>
    public required string Sha256 { get; init; }

    [Encrypted("向上级平台上报的内容")]
    public required List<string> Cells { get; init; }

    /// <summary>Headings for which the program has no value.</summary>
    public required List<string> Blanks { get; init; }

    [Encrypted("向上级平台上报的内容")]
    public required List<string> Faults { get; init; }
    public UpwardCause Cause { get; init; }
    public UpwardRowState State { get; set; }

    /// <summary>Whether the supplement was given, changed or withdrawn after this row was built.</summary>
    public bool IsOutdatedBy(Supplement supplement, UpwardForm form) =>
        Blanks.Contains(supplement.Heading)
        && form.Columns.Zip(Cells).Any(cell => cell.First.Name == supplement.Heading && cell.First.ToCode(supplement.Text) != cell.Second);
}
