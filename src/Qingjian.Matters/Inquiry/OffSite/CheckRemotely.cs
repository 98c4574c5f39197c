using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.OffSite;

/// <summary>改为非现场检查: nobody goes on site, and no visit is counted. An enterprise on the positive list is checked this way unless there is a clue.</summary>
internal sealed class CheckRemotely(IListings listings) : EntityAction<FieldTask, EmptyRequest>
{
    public override async Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) =>
        entity.EnterpriseId is null ? Refusal.Of("remote-no-firm", "未登记的企业不能开展非现场检查。")
        : entity.ClueId is not null ? Refusal.Of("remote-clue", "有线索的任务须到现场核查。")
        : entity.DrawId is not null && await listings.FindExemptingList(entity.EnterpriseId, work.Cancellation) is null
            ? Refusal.Of("remote-drawn", "抽中的企业由抽中的人员到现场检查；只有正面清单内的改为非现场。")
        : null;

    public override Task<Refusal?> Execute(FieldTask entity, EmptyRequest request, UnitOfWork work)
    {
        var check = new RemoteCheck
        {
            Id = NewId.Make(),
            Division = entity.Division,
            EnterpriseId = entity.EnterpriseId!,
            EnterpriseName = entity.Target,
            TaskId = entity.Id,
            Matter = entity.Facts,
            BegunAt = work.Now,
            BegunBy = work.Caller.Name,
        };
        work.Create(check, "begin", $"发起非现场检查，来自任务 {entity.Number}").LinkTo($"/remote-checks/{check.Id}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Records the result of an off-site check on its task. A suspicion has become a clue, which leads to a visit.</summary>
internal sealed class TakeRemote : EntityAction<FieldTask, Visit>
{
    public override Task<Refusal?> Execute(FieldTask entity, Visit request, UnitOfWork work)
    {
        (entity.Found, entity.Findings, entity.Measures, entity.FeedbackAt) = (request.Found, request.Findings, request.Measures, work.Now);
        work.AddHistory($"非现场检查：{(request.Found == true ? "建议现场检查" : "未发现问题")}");
        return Task.FromResult<Refusal?>(null);
    }
}
