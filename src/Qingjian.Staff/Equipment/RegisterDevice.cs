using Qingjian.Staff.Equipment.Models;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment;

/// <summary>登记入库: creates a device, from a form or from an imported list.</summary>
internal static class RegisterDevice
{
    internal sealed record Request(
        [FormField("种类")] string KindCode,
        [FormField("型号", MaxLength = 60, Hint = "同一型号的参数、视频、说明书和故障排除只需维护一次。")] string Model,
        [FormField("所属单位")] string OrganisationId,
        [FormField("装备编号", Optional = true, MaxLength = DeviceNumber.MaxLength, Hint = "已有资产编号的照填，不填则由系统编号。登记后不能再改。")]
            string? Number = null,
        [FormField("出厂编号", Optional = true, MaxLength = 60)] string? Serial = null,
        [FormField("存放位置", Optional = true, MaxLength = 100, Example = "例如：装备室2号柜")] string? Location = null,
        [FormField("购置日期", Optional = true)] DateOnly? BoughtOn = null,
        [FormField("单价（元）", Optional = true)] Money? Price = null,
        [FormField("需要检定", Optional = true, Hint = "测量用的仪器请开启此项：没有有效检定时不能借出，测得的数值不能作为证据。")]
            bool NeedsCalibration = false
    );

    internal sealed record Registered(string Id, string Number);

    public static async Task<Outcome<Registered>> Handle(
        Request request,
        StaffDb db,
        EquipmentLaw law,
        Holders holders,
        Workflow<Device> workflow,
        CancellationToken ct
    )
    {
        var number = DeviceNumber.Normalise(request.Number);
        if ((FormFields.Validate(request) ?? Purchase.Validate(request.BoughtOn, request.Price, db.Today)) is { } fault)
            return fault;
        if (law.Now.Find(request.KindCode) is not { } kind)
            return Refusal.OfField("equipment-kind", "kindCode", "请从装备标准的种类中选择。");
        if ((await holders.ListHolders(ct)).FirstOrDefault(each => each.Card.Id == request.OrganisationId) is not { Card: var owner })
            return Refusal.OfField("equipment-holder", "organisationId", "请选择管辖范围内的单位。");
        if (number.Length == 0)
            do number = $"ZB{owner.Division}-{await db.NextNumber("equipment", owner.Division, 0, ct):D4}";
            while (await IsTaken());
        else if (DeviceNumber.Validate(number) is { } numberFault)
            return numberFault;
        else if (await IsTaken())
            return Refusal.OfField("equipment-number-taken", "number", $"编号{number}已被其他装备使用，请核对，或加上单位简称。");
        var device = CreateDevice(request, number, owner, await DeviceModel.FindOrAdd(db, kind, request.Model, ct), db.Now);
        await workflow.Commit(device, workflow.BeginCreate(device, "register", "登记入库", ct));
        return new Registered(device.Id, number);

        Task<bool> IsTaken() => db.Set<Device>().IgnoreQueryFilters().AnyAsync(each => each.Number == number, ct);
    }

    public static Device CreateDevice(Request request, string number, OrganisationCard owner, DeviceModel model, DateTimeOffset now) =>
        new()
        {
            Id = NewId.Make(),
            Division = owner.Division,
            OrganisationId = owner.Id,
            OrganisationName = owner.ShortName,
            Number = number,
            LabelCode = NewId.Make(),
            KindCode = model.KindCode,
            KindName = model.KindName,
            ModelId = model.Id,
            ModelName = model.Name,
            Serial = UserInput.Line(request.Serial),
            Location = UserInput.Line(request.Location),
            BoughtOn = request.BoughtOn,
            Price = request.Price,
            NeedsCalibration = request.NeedsCalibration,
            RegisteredAt = now,
        };
}
