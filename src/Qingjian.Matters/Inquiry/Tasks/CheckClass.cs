namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The three classes of 国办发〔2024〕54号.</summary>
internal enum CheckClass
{
    [Label("日常检查")]
    Routine,

    [Label("专项检查")]
    Campaign,

    [Label("个案检查")]
    Single,
}

internal static class CheckClasses
{
    /// <summary>The class of a task, from the ids of its origins. A task that follows a clue, a problem or a case is about that single matter.</summary>
    public static CheckClass Of(string? campaign, string? clue, string? problem, string? caseId) =>
        campaign is not null ? CheckClass.Campaign
        : (clue ?? problem ?? caseId) is not null ? CheckClass.Single
        : CheckClass.Routine;
}
