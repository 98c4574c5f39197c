using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

/// <summary>下达任务: each enterprise that may still be visited gets a task, which waits for its two officers.</summary>
internal sealed class StartTargetList(MattersDb db, ISources sources, TargetHolds holds, MakeTask maker) : EntityAction<TargetList, EmptyRequest>
{
    public override async Task<Refusal?> Execute(TargetList entity, EmptyRequest request, UnitOfWork work)
    {
        var picks = await db.Set<TargetPick>().Where(pick => pick.ListId == entity.Id).OrderBy(pick => pick.Place).ToListAsync(work.Cancellation);
        var (firms, holdOf) = (
            await sources.LoadEnterprises([.. picks.Select(pick => pick.EnterpriseId)], work.Cancellation),
            await holds.LoadToday(work.Cancellation)
        );
        foreach (var pick in picks)
        {
            var firm = firms.GetValueOrDefault(pick.EnterpriseId);
            pick.LeftFor = firm?.State == EnterpriseState.Operating ? holdOf(firm.Id)?.InChinese() : "已停产、关闭或迁出";
            if (pick.LeftFor is not null)
                continue;
            // This text is copied into the inspection record, which the enterprise signs, so it must not reveal any suspicion.
            var matter = $"按{entity.Number}全面检查{(pick.Hits.Count > 0 ? "，包括自动监测设施" : "")}。";
            var task = await maker.ForPurpose(firm!, new("名单检查", matter), work.Cancellation);
            (task.Picked, pick.TaskId) = (pick.Way, task.Id);
            work.Create(task, "initiate", $"列入{entity.Number}");
        }
        var skippedCount = picks.Count(pick => pick.LeftFor is not null);
        work.AddHistory($"发起{picks.Count - skippedCount}项任务{(skippedCount > 0 ? $"，{skippedCount}家现在不能检查" : "")}");
        return null;
    }
}
