namespace Qingjian.Matters.Complaints;

/// <summary>The reply was about the wrong enterprise, so the complaint is to be answered anew. The reply and the comments on it go into the history.</summary>
internal sealed class ResumeComplaint : EntityAction<Complaint, EmptyRequest>
{
    public override Task<Refusal?> Execute(Complaint entity, EmptyRequest request, UnitOfWork work)
    {
        string?[] earlier =
        [
            $"原答复：{entity.Reply}",
            entity.Remark is null ? null : $"评价说明：{entity.Remark}",
            .. entity.Appeals.Select(appeal => $"{appeal.Stage.InChinese()}意见：{appeal.Opinion}"),
        ];
        work.AddHistory("被反映方已经更正，重新办理").WithReason(string.Join('\n', earlier.OfType<string>()));
        (entity.Reply, entity.RepliedAt, entity.Proved, entity.ProvedAs) = (null, null, null, null);
        (entity.Satisfaction, entity.Remark, entity.CalledBack, entity.Appeals) = (null, null, null, []);
        return Task.FromResult<Refusal?>(null);
    }
}
