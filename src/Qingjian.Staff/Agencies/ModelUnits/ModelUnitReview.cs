namespace Qingjian.Staff.Agencies.ModelUnits;

internal enum ModelUnitState
{
    [Label("待评审", Tone.Near)]
    Applied,

    [Label("待认定", Tone.Blue)]
    Scored,

    [Label("示范单位", Tone.Good)]
    Accepted,

    [Label("未通过", Tone.Bad)]
    Refused,

    [Label("已撤回", Tone.Paused)]
    TakenBack,

    [Label("已撤销称号", Tone.Bad)]
    Withdrawn,
}

/// <summary>An agency's application to be a 示范单位, and the title that may result. The agency holds the title from <see cref="AcceptedOn"/> to the day before
/// <see cref="WithdrawnOn"/>.</summary>
internal sealed class ModelUnitReview : IStateful<ModelUnitState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public ModelUnitState State { get; set; }
    public long Version { get; set; }
    public required string OrganisationId { get; init; }
    public required string OrganisationName { get; init; }

    /// <summary>Area of the bureau that reviews it.</summary>
    public required string ReviewedIn { get; init; }
    public required string ApplicantId { get; init; }

    [FormField("建设情况", MaxLength = 2000)]
    public required string Statement { get; init; }

    /// <summary>The sheet as it was on the day of the application, with the scores of each item.</summary>
    public required IReadOnlyList<ModelUnitLine> Lines { get; set; }
    public int PassPoints { get; init; }
    public int OwnPoints { get; init; }
    public int? Points { get; set; }
    public string? ReviewerName { get; set; }
    public DateTimeOffset AppliedAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }
    public DateOnly? AcceptedOn { get; set; }
    public DateOnly? WithdrawnOn { get; set; }

    /// <summary>Why the caller may not judge this application, or null.</summary>
    public Refusal? CheckImpartial(Caller caller) =>
        ReviewedIn.StartsWith(caller.Division, StringComparison.Ordinal) && caller.OrganisationId != OrganisationId && !caller.Is(ApplicantId)
            ? null
            : Refusal.OfCaller("model-unit-own", "示范单位由上一级机关评审和认定，申报单位的人员不能办理。");

    /// <summary>Why the score is not enough for a model unit, or null.</summary>
    public Refusal? CheckScore() =>
        Lines.FirstOrDefault(line => line is { Item.Key: true, Points: 0 }) is { } failed
            ? Refusal.Of("model-unit-key", $"关键项“{failed.Item.Name}”未得分，不能认定。")
        : Points < PassPoints ? Refusal.Of("model-unit-points", $"评审得分{Points}分，不到{PassPoints}分，不能认定。")
        : null;

    public InboxSummary DescribeForInbox() => new("model-unit", "示范单位", OrganisationName, "", State.InChinese(), $"/model-units/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            ModelUnitState.Applied =>
            [
                new("评审", ActedAt)
                {
                    Permission = Permission.KeepStaffFiles,
                    Division = ReviewedIn,
                    Except = [ApplicantId],
                },
            ],
            ModelUnitState.Scored =>
            [
                new("认定", ActedAt)
                {
                    Permission = Permission.DecideCases,
                    Division = ReviewedIn,
                    Except = [ApplicantId],
                },
            ],
            _ => [],
        };
}

/// <param name="Own">The agency's own score; its note gives the grounds.</param>
/// <param name="Points">The reviewer's score; null until the review.</param>
/// <param name="Seen">What the program had counted when the reviewer gave the points.</param>
internal sealed record ModelUnitLine(ModelUnitItem Item, int Own, string OwnNote, int? Points = null, string? Note = null, string? Seen = null);

/// <summary>Points for one item, as they are sent.</summary>
internal sealed record ModelUnitMark(string Code, int Points, string? Note = null)
{
    private const int MaxNoteLength = 300;

    /// <summary>Validates that there is one mark for each item and returns them in item order; a refusal names the item's code as its field.</summary>
    public static Outcome<List<ModelUnitMark>> ValidateMarks(IReadOnlyList<ModelUnitItem> items, IReadOnlyList<ModelUnitMark> marks, bool needsReasons)
    {
        List<ModelUnitMark> validMarks = [];
        foreach (var item in items)
        {
            if (marks.Where(each => each?.Code == item.Code).ToList() is not [var mark] || mark.Points < 0 || mark.Points > item.Worth)
                return Refusal.OfField("model-unit-mark", item.Code, $"“{item.Name}”请填写0到{item.Worth}的分数。");
            var note = UserInput.Text(mark.Note);
            if (note.Length > MaxNoteLength)
                return Refusal.OfField("model-unit-note", item.Code, $"“{item.Name}”的说明不超过{MaxNoteLength}个字。");
            if (needsReasons && mark.Points < item.Worth && note.Length == 0)
                return Refusal.OfField("model-unit-note", item.Code, $"“{item.Name}”未给满分，请填写扣分的理由。");
            validMarks.Add(mark with { Note = note });
        }
        return validMarks;
    }
}
