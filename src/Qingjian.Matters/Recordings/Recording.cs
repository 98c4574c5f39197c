namespace Qingjian.Matters.Recordings;

internal enum RecorderKind
{
    [Label("执法记录仪")]
    BodyCamera,

    [Label("无人机")]
    Drone,
}

internal enum RecordingForm
{
    [Label("录像")]
    Film,

    [Label("录音")]
    Sound,

    [Label("照片")]
    Still,
}

/// <summary>Where a detail of a recording comes from.</summary>
internal enum RecordingSource
{
    [Label("文件记载")]
    Metadata,

    /// <summary>The recorder wrote its own clock where UTC belongs.</summary>
    [Label("文件记载，按北京时间读取")]
    MetadataAsBeijing,

    [Label("文件名")]
    FileName,

    [Label("人工填写", Tone.Near)]
    Typed,
}

/// <summary>A file from a body camera or drone. It is attached to an inspection record but is not part of what was signed.</summary>
[TamperEvident("inspection", nameof(InspectionId))]
internal sealed class Recording : IDivisionScoped, IVersioned, IHoldsFiles
{
    public required string Id { get; init; }

    [UnderSeal, SealedWith]
    public required string InspectionId { get; init; }
    public required string Division { get; init; }
    public RecorderKind Kind { get; init; }
    public required string FileId { get; init; }
    public required string Sha256 { get; init; }
    public required string Name { get; init; }

    /// <summary>Media type.</summary>
    public required string Type { get; init; }
    public long Size { get; init; }
    public RecordingForm Form { get; init; }
    public string? Codec { get; init; }

    /// <summary>Playing time; 0 of a still.</summary>
    public long Milliseconds { get; init; }

    /// <summary>If neither the file nor its name gives the start, null until the officer enters it.</summary>
    public DateTimeOffset? StartedAt { get; set; }
    public RecordingSource? StartFrom { get; set; }

    /// <summary>The time in the file's name, to be compared with the time inside the file.</summary>
    public DateTimeOffset? NamedAt { get; init; }
    public string? Device { get; set; }
    public RecordingSource? DeviceFrom { get; set; }

    /// <summary>Degrees, as the file says.</summary>
    public double? Longitude { get; init; }
    public double? Latitude { get; init; }

    /// <summary>In the officer's words, where the file has no coordinates.</summary>
    public string? TypedPlace { get; set; }
    public required string AddedByName { get; init; }
    public DateTimeOffset AddedAt { get; init; }

    /// <summary>Why the file was withdrawn from this record. It stays stored but no longer counts.</summary>
    public string? WithdrawnFor { get; set; }
    public long Version { get; set; }

    public DateTimeOffset? EndedAt
    {
        get => StartedAt?.AddMilliseconds(Milliseconds);
        // Stored in the row, so that database queries can count by it.
        private init => _ = value;
    }

    IEnumerable<string> IHoldsFiles.Files() => [FileId];
}

/// <summary>Why a visit was not filmed, or not wholly. Never changed; a further one may follow.</summary>
[TamperEvident("inspection", nameof(InspectionId))]
internal sealed class RecordingNote : IDivisionScoped
{
    public required string Id { get; init; }
    public required string InspectionId { get; init; }
    public required string Division { get; init; }
    public required string Reason { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }
}
