namespace Qingjian.Insight.Letters;

/// <summary>登记回复: what the other authority did.</summary>
internal sealed class RecordReply(FileStore files) : EntityAction<JointLetter, RecordReply.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("回复日期", NotFuture = true, Code = "reply-day")] DateOnly RepliedOn,
        [FormField<JointLetter>("对方采取的措施", Hint = "如未采取，请填写对方的理由。")] string Reply,
        [FormField("复函", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(JointLetter entity, Request request, UnitOfWork work)
    {
        if (request.RepliedOn < BeijingTime.DayOf(entity.DraftedAt))
            return Refusal.OfField("reply-day", "repliedOn", "回复日期不能早于去函，也不能晚于今天。");
        IReadOnlyList<string> proofs = [.. (request.FileIds ?? []).Distinct()];
        if ((await files.Find(proofs, work.Cancellation)).Count < proofs.Count)
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未上传完成，请重新上传。");
        (entity.RepliedOn, entity.Reply, entity.FileIds) = (request.RepliedOn, request.Reply.Trim(), proofs);
        return null;
    }
}
