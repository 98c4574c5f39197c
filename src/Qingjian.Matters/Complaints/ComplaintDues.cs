using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>The deadlines of a complaint, as they are worked out again under another calendar.</summary>
internal static class ComplaintDues
{
    public static IServiceCollection AddComplaintDues(this IServiceCollection services) =>
        services
            .AddDue<Complaint, ReceiveComplaint>("受理期限", c => c.State == ComplaintState.Received, c => c.AcceptBy, RecalculateAcceptBy)
            .AddKeyedScoped<IDataMigration, CancelLateExtensions>(DataMigration.LateExtensions)
            .AddDue<Complaint, ReceiveComplaint>("办结期限", c => c.State == ComplaintState.Accepted && c.CloseBy != null, c => c.CloseBy, RecalculateCloseBy)
            .AddDue<Complaint, ReceiveComplaint>("复查复核期限", c => (string)(object)c.Appeals != "[]", c => c.OpenAppeal?.AnswerBy, RecalculateAppeal)
            .AddDue<Clue, ReceiveComplaint>(
                "交办期限",
                clue => (clue.State == ClueState.Registered || clue.State == ClueState.Verified) && clue.CaseId == null && clue.AssignBy != null,
                clue => clue.AssignBy,
                (clue, receive) => clue.AssignBy = receive.DeadlineEnd("complaint_assign", BeijingTime.DayOf(clue.RegisteredAt))
            );

    private static void RecalculateAcceptBy(Complaint one, ReceiveComplaint receive)
    {
        one.AcceptBy = receive.DeadlineEnd("complaint_accept", BeijingTime.DayOf(one.ReceivedAt)) ?? one.AcceptBy;
        one.DueAt = ReceiveComplaint.EarlierOf(one.AcceptBy, one.OuterDueAt);
    }

    // An extension that was granted stands, whatever its day.
    public static void RecalculateCloseBy(Complaint one, ReceiveComplaint receive)
    {
        var accepted = BeijingTime.DayOf(one.AcceptedAt ?? one.ReceivedAt);
        one.CloseBy = receive.DeadlineEnd("complaint_close", accepted, one.Extended ? accepted : null);
        one.DueAt = ReceiveComplaint.EarlierOf(one.CloseBy, one.OuterDueAt);
    }

    private static void RecalculateAppeal(Complaint one, ReceiveComplaint receive)
    {
        if (one.OpenAppeal is { } open)
            one.Appeals = [.. one.Appeals.SkipLast(1), open with { AnswerBy = receive.DeadlineEnd($"{Appeal.LimitOf(open.Stage)}_answer", open.AskedOn) }];
    }
}
