namespace Qingjian.Registry.Credit;

/// <summary>申请信用修复, once what was wrong has been put right.</summary>
internal sealed class AskForRepair(CreditLaw law, FileStore files) : EntityAction<CreditRating, Plea>
{
    public override Task<Refusal?> Guard(CreditRating entity, UnitOfWork work)
    {
        var earliestDay = (entity.PublishedOn ?? work.Today).AddMonths(law.GetTable(Rate.LastDay(entity.Year)).RepairMonths);
        return Task.FromResult(
            entity.Deductions.All(each => each.StruckFor is not null) ? Refusal.Of("rating-clean", "没有扣分，不需要修复。")
            : work.Today < earliestDay ? Refusal.Of("rating-repair-early", $"公布后满一定期限才能申请修复，请于{earliestDay:yyyy年M月d日}以后申请。")
            : null
        );
    }

    public override Task<Refusal?> Execute(CreditRating entity, Plea request, UnitOfWork work) => request.ApplyTo(entity, files, work);
}
