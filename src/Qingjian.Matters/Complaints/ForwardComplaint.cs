using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>转其他部门: the informant learns who answers it now.</summary>
internal sealed class ForwardComplaint(MattersDb db) : EntityAction<Complaint, ForwardComplaint.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Complaint>(Property = nameof(Complaint.ForwardedTo), Example = "例如：商州区城市管理局")] string To,
        [FormField<Complaint>("告知举报人的内容", Hint = "转办原因和联系方式")] string Reply
    ) : IRequest;

    private static readonly Rule<Clue>[] Rules =
    [
        new("complaint-inspecting", "线索尚未派人检查", "", it =>
            it.State is ClueState.Registered or ClueState.Verified ? null : "线索已经派人检查，查清后直接答复举报人。"
        ),
    ];

    public override async Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        (entity.ForwardedTo, entity.Reply, entity.RepliedAt) = (request.To.Trim(), request.Reply.Trim(), work.Now);
        work.AddHistory($"转{entity.ForwardedTo}").WithReason(request.Reply);
        // The clue is transferred too, unless another accepted complaint shares it.
        if (await db.Clues.IgnoreQueryFilters().FirstOrDefaultAsync(clue => clue.Id == entity.ClueId, work.Cancellation) is not { } clue)
            return null;
        if (
            await db.Set<Complaint>()
                .AnyAsync(each => each.ClueId == clue.Id && each.Id != entity.Id && each.State == ComplaintState.Accepted, work.Cancellation)
        )
            return null;
        return Rules.FindFirstRefusal(clue)
            ?? await work.RunAction<Clue, TransferClue, TransferClue.Request>(clue, new(clue.Version, entity.ForwardedTo, request.Reply.Trim(), Reply: null));
    }
}
