using Qingjian.Staff.Examining.Bank;

namespace Qingjian.Staff.Examining.Sittings;

internal enum SittingState
{
    [Label("答题中", Tone.Blue)]
    Writing,

    [Label("待阅卷", Tone.Near)]
    Marking,

    [Label("合格", Tone.Good)]
    Passed,

    [Label("不合格", Tone.Bad)]
    Failed,
}

/// <summary>A question as it was when it was drawn, with the answer and the points earned.</summary>
/// <param name="Given">His answer, from the moment of handing in.</param>
/// <param name="Earned">Null until it is marked.</param>
internal sealed record SatQuestion(
    string QuestionId,
    ExamQuestionKind Kind,
    string Stem,
    IReadOnlyList<string> Options,
    string Solution,
    string Explanation,
    double Points,
    string Given = "",
    double? Earned = null,
    string Comment = ""
)
{
    /// <summary>Halves add up without a rounding error, so a score at the pass mark is a pass.</summary>
    public static bool IsInHalves(double points) => double.IsInteger(points * 2);

    public bool IsValidScore(double earned) => earned >= 0 && earned <= Points && IsInHalves(earned);

    public bool IsSameAs(ExamQuestion now) => Stem == now.Stem && Solution == now.Solution && Options.SequenceEqual(now.Options);

    /// <summary>A choice earns all or nothing. A case analysis waits for a marker, unless nothing was written.</summary>
    public SatQuestion WithAnswer(string given) =>
        Kind == ExamQuestionKind.CaseAnalysis
            ? this with
            {
                Given = given,
                Earned = string.IsNullOrWhiteSpace(given) ? 0 : null,
            }
            : this with
            {
                Given = given,
                Earned = WrittenAnswers.ReadLetters(given) == Solution ? Points : 0,
            };
}

/// <summary>答卷: one person's paper in one examination. The division is that of his post.</summary>
internal sealed class Sitting : IStateful<SittingState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string CentreDivision { get; init; }
    public required string ExamId { get; init; }
    public required string ExamTitle { get; init; }
    public required string CourseId { get; init; }
    public required string PersonId { get; init; }
    public required string Name { get; init; }
    public required string Unit { get; init; }
    public required IReadOnlyList<SatQuestion> Questions { get; set; }

    /// <summary>The number of questions, stored so that an answer can be saved without reading them.</summary>
    public int Length { get; init; }
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset EndsAt { get; init; }
    public DateTimeOffset? HandedAt { get; set; }
    public double FullScore { get; init; }

    /// <summary>Null until every question is marked.</summary>
    public double? Score { get; set; }

    /// <summary>The certificate, with its number.</summary>
    public string? PaperId { get; set; }
    public string? Number { get; set; }
    public SittingState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "sitting",
            "答卷",
            $"{Name} {ExamTitle}",
            Unit,
            State.InChinese(),
            $"/sittings/{Id}/paper",
            State switch
            {
                SittingState.Writing => [new InboxEntry("交卷", BegunAt) { People = [PersonId], Due = EndsAt }],
                SittingState.Marking =>
                [
                    new InboxEntry("阅卷", HandedAt ?? BegunAt)
                    {
                        Permission = Permission.RunTraining,
                        Except = [PersonId],
                        Division = CentreDivision,
                        Path = $"/sittings/{Id}",
                    },
                ],
                _ => [],
            }
        );
}
