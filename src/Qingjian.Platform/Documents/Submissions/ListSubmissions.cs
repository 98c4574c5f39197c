using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;

namespace Qingjian.Platform.Documents.Submissions;

internal static class ListSubmissions
{
    internal sealed record Row(
        string Id,
        string? EnterpriseId,
        string Title,
        IReadOnlyList<FilledIn> Content,
        string FilledBy,
        DateTimeOffset FilledAt,
        DateTimeOffset? DueAt,
        string? SignedBy,
        DateTimeOffset? DecidedAt,
        SubmissionState State,
        string AboutId
    );

    public static readonly ListDefinition<Submission, Row> Definition = new("报送件", Permission.AnswerOrders, s => s.FilledAt)
    {
        ["title"] = new("事项", 43),
        ["state"] = new("状态"),
        ["filledBy"] = new("填报人", 14),
        ["filledAt"] = new("填报时间"),
        ["dueAt"] = new("事项期限") { IsRunning = row => row.State == SubmissionState.Waiting },
        ["signedBy"] = new("签署人", 14),
    };
}
