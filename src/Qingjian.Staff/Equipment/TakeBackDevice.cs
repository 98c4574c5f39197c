namespace Qingjian.Staff.Equipment;

internal sealed class TakeBackDevice : ActOn<Device, EmptyRequest>
{
    public override Refusal? Closed(Device entity) => Refusal.Of("equipment-not-lent", $"装备现在是“{entity.State.InChinese()}”，没有借出，不用归还。");

    public override Task<Refusal?> Do(Device entity, EmptyRequest request, Work work)
    {
        work.Say($"{entity.BorrowerName}{(entity.DueAt < work.Now ? "逾期" : "")}归还");
        return Task.FromResult<Refusal?>(null);
    }
}
