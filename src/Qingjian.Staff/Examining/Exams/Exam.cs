using Qingjian.Staff.Examining.Bank;
using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Examining.Exams;

internal enum ExamState
{
    [Label("已发布", Tone.Accent)]
    Open,

    [Label("已结束", Tone.Good)]
    Closed,
}

/// <summary>One part of a paper: a number of questions of one kind, with the points for each.</summary>
internal sealed record ExamPart(ExamQuestionKind Kind, int Count, double Points);

/// <summary>What a pass gives: the course as it was when the examination was set.</summary>
internal sealed record ExamAward(string Title, QualificationKind Kind, Tier Tier, string? DeviceKind, int Hours, int? ValidMonths)
{
    /// <summary>The last valid day: the day before the same date after the valid months, or the month's last day where it lacks that date. Null if the award
    /// never expires.</summary>
    public DateOnly? GetLastValidDay(DateOnly first) =>
        ValidMonths is { } months && first.AddMonths(months) is var then ? then.AddDays(then.Day < first.Day ? 0 : -1) : null;
}

/// <summary>考试: the rule by which each examinee's paper is drawn, and the time within which he may sit it.</summary>
internal sealed class Exam : IStateful<ExamState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    [FormField("考试名称", MaxLength = 80)]
    public required string Title { get; init; }
    public required string CourseId { get; init; }
    public required ExamAward Award { get; init; }

    /// <summary>Only for those who attended this session; null for everybody of the area.</summary>
    public string? SessionId { get; init; }

    /// <summary>The id of the original examination of a series of make-ups; the examination's own id if it is not a make-up.</summary>
    public required string FirstId { get; init; }
    public string? MakeUpId { get; set; }
    public required IReadOnlyList<ExamPart> Parts { get; init; }
    public double FullScore { get; init; }
    public double PassScore { get; init; }
    public int Minutes { get; init; }
    public DateTimeOffset OpensAt { get; init; }

    /// <summary>Every sitting ends by then, however late it began.</summary>
    public DateTimeOffset ClosesAt { get; set; }
    public required string SetById { get; init; }
    public ExamState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("exam", "考试", Title, Award.Title, State.InChinese(), $"/exams/{Id}");

    public static Refusal? CheckTimes(DateTimeOffset opensAt, DateTimeOffset closesAt, int minutes, DateTimeOffset now) =>
        (closesAt - (opensAt > now ? opensAt : now)).TotalMinutes < minutes - 1 || closesAt <= now || closesAt <= opensAt
            ? Refusal.OfField("exam-time", "closesAt", $"从开考（已开考的从当前时间）到截止，应留足答题用的{minutes}分钟。")
            : null;
}
