using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

internal enum PointResult
{
    [Label("未发现问题")]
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
        [FormField<CampaignPoint>(Optional = true, Hint = "发现问题或未能检查时必填")] string? Note = null,
        [FormField("照片", Optional = true, Hint = "更正结果时如不重新上传，则保留原照片")] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.IsOutside && entity.TaskId is not null ? Refusal.Of("point-inspected", "该点位由本地执法人员检查，请点击“登记协同情况”。") : null
        );

    public override async Task<Refusal?> Execute(CampaignPoint entity, Request request, UnitOfWork work)
    {
        var note = UserInput.Text(request.Note);
        if (request.Result != PointResult.Clean && note.Length == 0)
            return Refusal.OfField("point-note", "note", request.Result == PointResult.Found ? "请填写发现的问题。" : "请填写未能检查的原因。");
        if ((await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation))?.State != CampaignState.Running)
            return Refusal.Of("campaign-not-running", "行动尚未启动，或已经结束。");
        if ((await files.Find([.. request.FileIds ?? []], work.Cancellation)).Count < (request.FileIds?.Distinct().Count() ?? 0))
            return Refusal.OfField("file-unknown", "fileIds", "部分照片未找到，请重新上传。");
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
