namespace Qingjian.Staff.Equipment;

/// <summary>取回入库, with what was done to it and what that cost.</summary>
internal sealed class FetchDevice : EntityAction<Device, FetchDevice.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("维修或送检的情况", MaxLength = 300)] string Reason,
        [FormField("费用（元）", Optional = true, Hint = "如因保修等无费用，请填0；如不详，可留空。")] Money? Cost = null
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        if (request.Cost?.Yuan is < 0 or > Purchase.MaxPrice)
            return Task.FromResult<Refusal?>(Refusal.OfField("repair-cost", "cost", "费用按元填写，不小于0、不超过1亿元。"));
        var repair = new DeviceRepair(BeijingTime.DayOf(entity.Since), work.Today, UserInput.Text(request.Reason), request.Cost?.RoundTo(2));
        entity.Repairs = [.. entity.Repairs, repair];
        work.AddEvidenceDetail(repair);
        return Task.FromResult<Refusal?>(null);
    }
}
