using Qingjian.Staff.Training.Courses;

namespace Qingjian.Staff.Examining.Bank;

internal enum ExamQuestionKind
{
    [Label("单选题")]
    SingleChoice,

    [Label("多选题")]
    MultipleChoice,

    [Label("判断题")]
    Judgement,

    [Label("案例分析题")]
    CaseAnalysis,
}

/// <summary>A question in the bank of a course. The division is the centre's, and the question is not shared with the areas below it.</summary>
internal sealed class ExamQuestion : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string CourseId { get; init; }
    public ExamQuestionKind Kind { get; init; }

    [FormField("题干", MaxLength = 4000)]
    public string Stem { get; set; } = "";

    /// <summary>The options A, B and so on; 正确 and 错误 for a judgement, none for a case analysis.</summary>
    public IReadOnlyList<string> Options { get; set; } = [];

    /// <summary>The letters of the right options in their order; for a case analysis what the marker looks for.</summary>
    public string Solution { get; set; } = "";

    [FormField("解析", MaxLength = 2000, Optional = true)]
    public string Explanation { get; set; } = "";
    public DateTimeOffset EnteredAt { get; init; }
    public long Version { get; set; }

    /// <summary>A key that is equal for two questions that differ only in blanks, character width or the order of their options.</summary>
    public string GetDuplicateKey() =>
        $"{CourseId}|{Kind}|{UserInput.NameKey(Stem)}|{string.Join('|', Options.Select(UserInput.NameKey).Order(StringComparer.Ordinal))}";

    public static ExamQuestion Of(Course course, ExamQuestionKind kind, DateTimeOffset now) =>
        new()
        {
            Id = NewId.Make(),
            Division = course.Division,
            CourseId = course.Id,
            Kind = kind,
            EnteredAt = now,
        };
}
