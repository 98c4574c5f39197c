namespace Qingjian.Matters.Complaints;

/// <summary>撤销不予受理: the complaint awaits acceptance again, with its original deadline and its remaining files.</summary>
internal sealed class ReopenComplaint : EntityAction<Complaint, ReasonRequest>
{
    public override Task<bool> IsOffered(Complaint entity, UnitOfWork work) => Task.FromResult(entity.ImportedOn is null);

    private static readonly Rule<Complaint>[] Rules =
    [
        new("complaint-imported", "不是导入的历史记录", "", it => it.ImportedOn is not null, "这是导入的历史记录。如需再办，请另行登记举报。"),
    ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Complaint entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Reply, entity.RepliedAt) = (null, null);
        return Task.FromResult<Refusal?>(null);
    }
}
