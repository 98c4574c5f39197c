namespace Qingjian.Matters.Rectification;

/// <summary>提交整改 with pictures of how it looks now.</summary>
internal class ReportMending(FileStore files) : EntityAction<Problem, ReportMending.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Problem>] string Mending,
        [FormField("整改后照片", Files = true, Hint = "与整改前同一位置、同一角度")] IReadOnlyList<string> AfterIds
    ) : IRequest;

    public override async Task<Refusal?> Execute(Problem entity, Request request, UnitOfWork work)
    {
        var photos = await files.Find([.. request.AfterIds], work.Cancellation);
        if (photos.Count < request.AfterIds.Distinct().Count() || photos.Any(file => file.Type.Split('/')[0] is not ("image" or "video")))
            return Refusal.OfField("problem-photos", "afterIds", "整改后照片只能是照片或录像，请重新选择。");
        (entity.Mending, entity.AfterIds, entity.MendedBy, entity.MendedAt) = (request.Mending.Trim(), request.AfterIds, work.Caller.PersonId, work.Now);
        entity.DelayUntil = null;
        return null;
    }
}

/// <summary>提交整改 by the enterprise.</summary>
internal sealed class AnswerProblem(FileStore files) : ReportMending(files);
