namespace Qingjian.Staff.Equipment;

/// <summary>调拨, by a keeper whose area holds both organisations. Number, label and history stay with the device.</summary>
internal sealed class TransferDevice(Holders holders) : EntityAction<Device, TransferDevice.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("调入单位", Hint = "如调往其他区县，由市级办理。")] string OrganisationId,
        [FormField("调拨的依据", Example = "例如：调拨单的文号")] string Reason,
        [FormField("新的存放位置", Optional = true, MaxLength = 100)] string? Location = null
    ) : IRequest, IHasReason;

    public override async Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        if (
            (await holders.ListHolders(work.Cancellation)).FirstOrDefault(each =>
                each.Card.Id == request.OrganisationId && each.Card.Id != entity.OrganisationId
            )
            is not { Card: var receiver }
        )
            return Refusal.OfField("transfer-holder", "organisationId", "请选择管辖范围内的另一个单位。");
        // Records refer to a device by its number within its city; after a transfer to another city, the old city's records would lose their warning.
        if (receiver.Division[..4] != entity.Division[..4])
            return Refusal.OfField("transfer-city", "organisationId", "只能在本市范围内调拨；如调往外市，请对方用新的编号登记。");
        work.AddHistory($"由{entity.OrganisationName}调拨给{receiver.ShortName}");
        (entity.Division, entity.OrganisationId, entity.OrganisationName, entity.Location) = (
            receiver.Division,
            receiver.Id,
            receiver.ShortName,
            UserInput.Line(request.Location)
        );
        return null;
    }
}
