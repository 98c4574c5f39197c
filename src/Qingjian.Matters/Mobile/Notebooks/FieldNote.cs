using System.Text.Json.Nodes;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>One thing done on site. Exactly one of the kind properties is set, except that the first and the last note may set two.</summary>
/// <param name="N">The position in the notebook, from 1. This defines the order; the clocks are only evidence.</param>
/// <param name="Prev">SHA-256 of the text of the note before; for the first, the id of the notebook.</param>
/// <param name="At">The phone's best knowledge of the true time.</param>
/// <param name="Fix">Where the phone was; null when it could not say.</param>
internal sealed record FieldNote(int N, string Prev, DateTimeOffset At, FieldNote.Clocks Clock, FieldNote.Position? Fix)
{
    public Arriving? Arrival { get; init; }

    /// <summary>In a notebook without a task: the current description of what was discovered. Place and party are written as in any record.</summary>
    public SightingDetails? Sighted { get; init; }

    /// <summary>Fields of the record's content with their new values.</summary>
    public JsonObject? Write { get; init; }
    public FormAnswer? Answer { get; init; }
    public ExhibitFile? Exhibit { get; init; }
    public ExhibitCaption? Caption { get; init; }
    public ColleagueProof? Colleague { get; init; }

    /// <summary>The code with which the second phone reported its last note.</summary>
    public string? Tally { get; init; }

    /// <summary>Text of the <see cref="SignedSheet"/> that was read to its end.</summary>
    public string? Read { get; init; }
    public Signing? Signed { get; init; }

    /// <summary>With the last note: why the officer gives the visit up.</summary>
    public string? Abandoned { get; init; }

    /// <summary>The last note.</summary>
    public bool? Closed { get; init; }

    /// <param name="Device">The phone's own clock.</param>
    /// <param name="Offset">Milliseconds that the server was ahead of it at the last contact; null when the clock was set since.</param>
    internal sealed record Clocks(DateTimeOffset Device, long? Offset);

    /// <param name="Longitude">Degrees.</param>
    /// <param name="Accuracy">Metres.</param>
    /// <param name="At">Time of the fix, as the phone's positioning gave it.</param>
    internal sealed record Position(double Longitude, double Latitude, double Accuracy, DateTimeOffset At);

    /// <param name="Form">The checklist, as the pack had it.</param>
    internal sealed record Arriving(string? Form);

    /// <param name="Division">Code of the county; empty where the phone cannot tell.</param>
    /// <param name="SecondId">The second officer, once the two have begun to inspect.</param>
    /// <param name="Urgency">Why that could not wait.</param>
    internal sealed record SightingDetails(
        string Division,
        string? EnterpriseId,
        string Element,
        string Matter,
        string? SecondId,
        string Urgency,
        bool ByGridWorker
    );

    /// <param name="Size">Bytes.</param>
    /// <param name="Sha256">The digest of the whole file, computed before it was stored.</param>
    /// <param name="ItemId">Its question.</param>
    /// <param name="MadeAt">When the phone says that the file was made, by its own clock.</param>
    /// <param name="Whole">False if storing the file was cut off and only its beginning exists.</param>
    internal sealed record ExhibitFile(
        string FileId,
        ExhibitMedium Medium,
        string Name,
        long Size,
        int Parts,
        string Sha256,
        string? ItemId,
        DateTimeOffset MadeAt,
        bool Whole
    );

    /// <param name="Left">Whether the exhibit is left out of the record; it stays in the notebook.</param>
    internal sealed record ExhibitCaption(string FileId, string Subject, string Proves, string Place, bool Left);

    /// <summary>The second officer is here: by the code of his phone, or by a photo of both showing their cards.</summary>
    internal sealed record ColleagueProof(string? Code, string? FileId);

    /// <param name="Sheet">SHA-256 of the sheet that is signed.</param>
    /// <param name="FileId">Its picture.</param>
    /// <param name="Strokes">Each stroke as x, y and milliseconds of its points, one after the other.</param>
    /// <param name="Reason">Why the party refuses; null for a signature.</param>
    /// <param name="Code">What the second officer's phone gave back.</param>
    internal sealed record Signing(
        SignatureRole Role,
        string? PersonId,
        string Name,
        string Sheet,
        string? FileId,
        IReadOnlyList<IReadOnlyList<int>> Strokes,
        string? Reason,
        string? Witness,
        string? Code
    );

    /// <summary>Parses a note; null for a text that this program cannot read, which is still stored.</summary>
    public static FieldNote? TryParse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<FieldNote>(text, SignedSheet.ReadOptions);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

internal enum ExhibitMedium
{
    [Label("照片")]
    Photo,

    [Label("录像")]
    Film,

    [Label("录音")]
    Sound,

    [Label("书证")]
    Paper,

    [Label("签名")]
    Signature,
}
