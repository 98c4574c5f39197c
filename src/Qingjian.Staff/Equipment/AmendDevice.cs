namespace Qingjian.Staff.Equipment;

internal sealed class AmendDevice : EntityAction<Device, AmendDevice.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("存放位置", Optional = true, MaxLength = 100)] string? Location = null,
        [FormField("出厂编号", Optional = true, MaxLength = 60)] string? Serial = null,
        [FormField("购置日期", Optional = true)] DateOnly? BoughtOn = null,
        [FormField("单价（元）", Optional = true)] Money? Price = null,
        [FormField("需要检定", Optional = true)] bool NeedsCalibration = false
    ) : IRequest;

    public override Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        if (Purchase.Validate(request.BoughtOn, request.Price, work.Today) is { } fault)
            return Task.FromResult<Refusal?>(fault);
        // Otherwise a single switch would validate everything that was measured after a calibration lapsed.
        if (!request.NeedsCalibration && entity.CalibratedUntil is not null)
            return Task.FromResult<Refusal?>(Refusal.OfField("calibration-needed", "needsCalibration", "该装备有检定记录，不能改为无需检定。"));
        (string Word, bool Changed)[] fields =
        [
            ("存放位置", entity.Location != UserInput.Line(request.Location)),
            ("出厂编号", entity.Serial != UserInput.Line(request.Serial)),
            ("购置日期", entity.BoughtOn != request.BoughtOn),
            ("单价", entity.Price?.Fen != request.Price?.Fen),
            (request.NeedsCalibration ? "为需要检定" : "为无需检定", entity.NeedsCalibration != request.NeedsCalibration),
        ];
        (entity.Location, entity.Serial, entity.NeedsCalibration) = (
            UserInput.Line(request.Location),
            UserInput.Line(request.Serial),
            request.NeedsCalibration
        );
        (entity.BoughtOn, entity.Price) = (request.BoughtOn, request.Price);
        work.AddHistory($"修改{string.Join('、', fields.Where(field => field.Changed).Select(field => field.Word))}").AddEvidenceDetail(request);
        return Task.FromResult<Refusal?>(null);
    }
}
