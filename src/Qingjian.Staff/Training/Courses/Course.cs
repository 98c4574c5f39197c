using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Training.Courses;

internal enum CourseState
{
    [Label("开设中", Tone.Accent)]
    Offered,

    [Label("已停开", Tone.Paused)]
    Retired,
}

/// <summary>A handout or a film of a course.</summary>
internal sealed record CourseFile(string Id, string Name, long Size, string Sha256, string Type);

/// <summary>What a centre teaches, and which qualification its examination gives.</summary>
internal sealed class Course : IStateful<CourseState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    /// <summary>Name of the unit that offers it.</summary>
    public required string Provider { get; init; }
    public string Title { get; set; } = "";
    public QualificationKind Kind { get; set; }
    public Tier Tier { get; set; }
    public string? DeviceKind { get; set; }
    public int Hours { get; set; }

    /// <summary>How many months the course's qualification is valid; null if it never expires.</summary>
    public int? ValidMonths { get; set; }
    public string About { get; set; } = "";
    public IReadOnlyList<CourseFile> Material { get; set; } = [];
    public DateTimeOffset OfferedAt { get; init; }
    public CourseState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("course", "课程", Title, Provider, State.InChinese(), $"/courses/{Id}");
}
