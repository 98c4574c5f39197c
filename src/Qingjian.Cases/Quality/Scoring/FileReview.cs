namespace Qingjian.Cases.Quality.Scoring;

internal enum FileReviewState
{
    [Label("待评查", Tone.Near)]
    Waiting,

    [Label("异议期", Tone.Blue)]
    Scored,

    [Label("异议待答复", Tone.Near)]
    Objected,

    [Label("已评定", Tone.Good)]
    Settled,
}

/// <summary>案卷评查: one closed case that a round drew, from its scoring to the answer to its officers.</summary>
internal sealed class FileReview : IStateful<FileReviewState>
{
    /// <summary>Days in which the officers may object; the bureau's own rule, 评查细则 names none.</summary>
    public const int ObjectionDays = 7;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public FileReviewState State { get; set; }
    public long Version { get; set; }
    public required string RoundId { get; init; }
    public required string RoundNumber { get; init; }

    /// <summary>Its place in the order drawn, from 0.</summary>
    public int Place { get; init; }
    public required string CaseId { get; init; }
    public required string CaseNumber { get; init; }
    public required string Title { get; init; }
    public DossierKind Kind { get; init; }

    /// <summary>Ids of the officers of the case.</summary>
    public required IReadOnlyList<string> Handlers { get; init; }

    /// <summary>Ids of everybody who had a role on the case or took a step of it, the officers included.</summary>
    public required IReadOnlyList<string> Involved { get; init; }
    public DateTimeOffset DrawnAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }

    /// <summary>Null until it is scored, and again once an objection was upheld.</summary>
    public FileScoring? Scoring { get; private set; }

    /// <summary>The score in hundredths, for calculations in the database.</summary>
    public int? Hundredths { get; private set; }

    /// <summary>Last instant to object to the scoring.</summary>
    public DateTimeOffset? ObjectBy { get; private set; }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<ScoreObjection> Objections { get; set; } = [];

    /// <summary>Stores a scoring; null discards it.</summary>
    public void SetScoring(FileScoring? scoring) =>
        (Scoring, Hundredths, ObjectBy) = (
            scoring,
            (int?)(scoring?.Score * 100),
            scoring is null ? null : BeijingTime.EndOf(BeijingTime.DayOf(scoring.At).AddDays(ObjectionDays))
        );

    /// <summary>Refuses a caller who was involved in the case; otherwise null.</summary>
    public Refusal? CheckImpartial(Caller caller) =>
        caller.IsAmong(Involved) ? Refusal.OfCaller("review-own-case", "您参与过本案的办理，不能评查本案。请由其他人员评查。") : null;

    /// <summary>Why the caller may not speak for the officers of the case, or null.</summary>
    public Refusal? CheckIsHandler(Caller caller) =>
        caller.IsAmong(Handlers) ? null : Refusal.OfCaller("review-not-handler", "评查结果由本案的承办人确认或提出异议。");

    public InboxSummary DescribeForInbox() =>
        new("file-review", "案卷评查", $"{CaseNumber} {Title}", RoundNumber, State.InChinese(), $"/file-reviews/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            FileReviewState.Waiting => [new("评分", ActedAt) { Permission = Permission.ScoreFiles, Except = Involved }],
            FileReviewState.Scored =>
            [
                new("确认结果", ActedAt)
                {
                    Permission = Permission.InvestigateCases,
                    People = Handlers,
                    Due = ObjectBy,
                },
            ],
            FileReviewState.Objected => [new("答复异议", ActedAt) { Permission = Permission.ScoreFiles, Except = [.. Involved, Scoring?.ById ?? ""] }],
            _ => [],
        };
}

/// <summary>A reviewer's scoring of a file.</summary>
/// <param name="Marks">The items that were scored.</param>
/// <param name="Deductions">Ordinals of the basic deductions.</param>
/// <param name="Defects">Fatal defects, each with its reason.</param>
/// <param name="Dismissed">Defects that a rule detected and the reviewer rejected, each with its reason.</param>
/// <param name="Score">0 with a fatal defect; two decimals.</param>
/// <param name="Working">The formula with its numbers, Chinese.</param>
/// <param name="ById">Reviewer.</param>
/// <param name="ByName">His name.</param>
/// <param name="At">When.</param>
internal sealed record FileScoring(
    IReadOnlyList<ItemMark> Marks,
    IReadOnlyList<int> Deductions,
    IReadOnlyList<DefectReason> Defects,
    IReadOnlyList<DefectReason> Dismissed,
    decimal Score,
    string Working,
    string ById,
    string ByName,
    DateTimeOffset At
);

/// <param name="Item">Name of the item.</param>
/// <param name="Points">Points given.</param>
/// <param name="Waived">Standard points that do not apply to this case; they are removed from the standard total.</param>
/// <param name="Note">The reason for less than full marks; required in that case.</param>
internal sealed record ItemMark(string Item, decimal Points, decimal Waived = 0, string Note = "");

/// <param name="Ordinal">Number of the fatal defect, 1 to 25.</param>
/// <param name="Reason">Why the defect is confirmed or dismissed.</param>
internal sealed record DefectReason(int Ordinal, string Reason);

/// <summary>异议 of the officers, with the scoring that it was against.</summary>
internal sealed record ScoreObjection(FileScoring Against, string Reason, string ByName, DateTimeOffset At)
{
    /// <summary>Null while nobody has answered.</summary>
    public bool? Upheld { get; init; }
    public string? Answer { get; init; }
    public string? AnsweredByName { get; init; }
}
