namespace Qingjian.Judgement.Proofreading;

/// <summary>What follows from a finding, the gravest first.</summary>
public enum FindingGrade
{
    /// <summary>A court or a review may cancel or change the decision for it.</summary>
    [Label("可能导致撤销或变更", Tone.Bad)]
    Grave,

    /// <summary>The paper is wrong and can be corrected.</summary>
    [Label("应当补正", Tone.Near)]
    Defect,

    /// <summary>The case file may explain it, so it is not called a fault.</summary>
    [Label("须查案卷", Tone.Paused)]
    Doubt,
}

/// <summary>A stretch of the text as it was handed in.</summary>
/// <param name="Start">Its first character.</param>
/// <param name="End">The position after its last.</param>
public sealed record TextStretch(int Start, int End);

/// <summary>Where something is missing in the text.</summary>
/// <param name="At">The position at which it belongs.</param>
/// <param name="What">In Chinese.</param>
public sealed record TextGap(int At, string What);

/// <summary>An article on which a finding rests.</summary>
/// <param name="Article">Its name in Chinese.</param>
/// <param name="Words">The relevant wording; null where the law is not loaded.</param>
public sealed record QuotedArticle(string Article, string? Words);

/// <summary>One day of a count of working days.</summary>
/// <param name="Day">The day.</param>
/// <param name="Count">Which working day it is; null for the day of the service and for a day off.</param>
/// <param name="Note">What happened on it, or why it does not count.</param>
/// <param name="Wrong">Whether the decision was made on this day.</param>
public sealed record DayInCount(DateOnly Day, int? Count, string Note, bool Wrong);

/// <summary>One thing that is wrong or doubtful in a paper.</summary>
/// <param name="Code">Names the kind of finding for programs.</param>
/// <param name="Grade">What follows from it.</param>
/// <param name="Title">What is wrong, in a few words.</param>
/// <param name="Says">Why, and what would be right.</param>
public sealed record PaperFinding(string Code, FindingGrade Grade, string Title, string Says)
{
    /// <summary>The passages that the finding concerns.</summary>
    public IReadOnlyList<TextStretch> Marks { get; init; } = [];

    /// <summary>Set where it is about something that is missing.</summary>
    public TextGap? Gap { get; init; }

    /// <summary>The law that says so.</summary>
    public IReadOnlyList<QuotedArticle> Quotes { get; init; } = [];

    /// <summary>The counted days, where the finding is based on a count of days.</summary>
    public IReadOnlyList<DayInCount> Days { get; init; } = [];
}

/// <summary>Something that could not be checked.</summary>
/// <param name="What">The question.</param>
/// <param name="Why">What was lacking, and what to do.</param>
public sealed record UncheckedPoint(string What, string Why);

/// <summary>The result of a check. It has no verdict on the whole paper, because a text alone never shows that a penalty is lawful.</summary>
/// <param name="Findings">The gravest first.</param>
/// <param name="Unchecked">Never empty.</param>
/// <param name="Compared">What was compared without a difference.</param>
public sealed record PaperReport(IReadOnlyList<PaperFinding> Findings, IReadOnlyList<UncheckedPoint> Unchecked, IReadOnlyList<string> Compared);
