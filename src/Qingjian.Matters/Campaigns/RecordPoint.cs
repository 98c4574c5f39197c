using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

internal enum PointResult
{
    [Label("没有问题")]
    Clean,

    [Label("有问题")]
    Found,

    [Label("未能检查")]
    Missed,
}

/// <summary>登记结果 of a visit that is no inspection: help, a survey, a round in the night. What is wrong goes on the list of problems.</summary>
internal sealed class RecordPoint(MattersDb db, ListProblem list, FileStore files) : EntityAction<CampaignPoint, RecordPoint.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("结果")] PointResult Result,
        [FormField<CampaignPoint>(Optional = true, Hint = "有问题或者未能检查的必填")] string? Note = null,
        [FormField("照片", Optional = true, Hint = "更正结果时不再上传的，保留原来的照片")] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.IsOutside && entity.TaskId is not null ? Refusal.Of("point-inspected", "这个点位由本地执法人员检查，请点“登记协同情况”。") : null
        );

    public override async Task<Refusal?> Execute(CampaignPoint entity, Request request, UnitOfWork work)
    {
        var note = UserInput.Text(request.Note);
        if (request.Result != PointResult.Clean && note.Length == 0)
            return Refusal.OfField("point-note", "note", request.Result == PointResult.Found ? "请写明有什么问题。" : "请写明为什么没有查成。");
        if ((await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation))?.State != CampaignState.Running)
            return Refusal.Of("campaign-not-running", "行动还没有启动，或者已经结束。");
        if ((await files.Find([.. request.FileIds ?? []], work.Cancellation)).Count < (request.FileIds?.Distinct().Count() ?? 0))
            return Refusal.OfField("file-unknown", "fileIds", "有照片没有找到，请重新上传。");
        var photos = request.FileIds ?? (db.Entry(entity).Property(point => point.State).OriginalValue == PointState.Clean ? entity.FileIds : []);
        (entity.Note, entity.FileIds, entity.VisitedBy, entity.VisitedAt) = (note.Length > 0 ? note : null, photos, work.Caller.Name, work.Now);
        work.AddHistory($"登记结果：{request.Result.InChinese()}");
        if (request.Result == PointResult.Missed)
            entity.State = PointState.Missed;
        if (request.Result != PointResult.Found)
            return null;
        entity.State = PointState.Found;
        var problem = await list.Make(
            new(ProblemSource.Campaign, entity.Division, entity.EnterpriseId, entity.Name, entity.Near ?? entity.Name, note, work.Today)
            {
                BeforeIds = entity.FileIds,
                CampaignId = entity.CampaignId,
            },
            work.Cancellation
        );
        entity.ProblemId = problem.Id;
        work.Create(problem, "list", $"列入问题清单，来自点位 {entity.Name}");
        return null;
    }
}
