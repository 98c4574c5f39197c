namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>案件审查 or 法制审核: item by item, on one version of facts and evidence.</summary>
internal sealed record Review(
    IReadOnlyList<ReviewItem> Items,
    string Opinion,
    int EvidenceVersion,
    string PaperId,
    string ById,
    string ByName,
    DateTimeOffset At
)
{
    /// <summary>For a legal review: the reviewer's qualification on that day (处罚法 art 58); null if the register had none.</summary>
    public string? Qualification { get; init; }

    /// <summary>For a legal review: the reviewer has compared the typed basis of the case with the law.</summary>
    public bool ConfirmsTypedBasis { get; init; }

    /// <summary>The review that an action with ticks has just made.</summary>
    public static Review Of(CaseWork work, string opinion, string paperId) =>
        new(
            [.. work.Approval!.Items.Select(item => new ReviewItem(item.Name, item.Passed, item.Note))],
            opinion.Trim(),
            work.Case.EvidenceVersion,
            paperId,
            work.Caller.PersonId,
            work.Caller.Name,
            work.Now
        );
}

internal sealed record ReviewItem(string Name, bool Passed, string Note);
