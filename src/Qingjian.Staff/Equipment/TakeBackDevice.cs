namespace Qingjian.Staff.Equipment;

internal sealed class TakeBackDevice : EntityAction<Device, EmptyRequest>
{
    public override Refusal? StateRefusal(Device entity) => Refusal.Of("equipment-not-lent", $"装备现在是“{entity.State.InChinese()}”，未借出，无需归还。");

    public override Task<Refusal?> Execute(Device entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory($"{entity.BorrowerName}{(entity.DueAt < work.Now ? "逾期" : "")}归还");
        return Task.FromResult<Refusal?>(null);
    }
}
