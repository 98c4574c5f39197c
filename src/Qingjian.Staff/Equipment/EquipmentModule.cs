using Qingjian.Matters.Contract;
using Qingjian.Platform.Datasets;
using Qingjian.Platform.EvidenceLog;
using Qingjian.Platform.Undo;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Staff.Equipment.Gaps;
using Qingjian.Staff.Equipment.Models;
using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment;

/// <summary>智慧装备: devices from purchase to scrap, their models and labels, and what the standard still asks for.</summary>
internal static class EquipmentModule
{
    public static IServiceCollection AddEquipment(this IServiceCollection services) =>
        services
            .AddLife<StaffDb, Device>(DeviceLife.Table)
            .Corrects<Device>(it => it.CorrectedBy("amend", "withdraw-calibration").WithdrawnBy("scrap"))
            .AddAttachments<StaffDb, Device>(nameof(Device.Calibrations), Duty.ReadPeople, "id")
            .AddAttachments<StaffDb, DeviceModel>(nameof(DeviceModel.Videos), Duty.ReadPeople, "id")
            .AddAttachments<StaffDb, DeviceModel>(nameof(DeviceModel.Manuals), Duty.ReadPeople, "id")
            .AddAttachments<StaffDb, LibraryItem>(nameof(LibraryItem.Files), Duty.ReadPeople, "id")
            .AddScoped<Holders>()
            .AddScoped<CountGaps>()
            .AddScoped<IDataset, NeedSet>()
            .AddScoped<IInstruments, UnfitValues>()
            .AddScoped<IInstrumentRegister, InstrumentRegister>()
            .AddScoped<IImportKind, ImportDevices>()
            .AddScoped<UndoRule, UndoModels>()
            .AddSingleton(new KindWord(DeviceModel.Type, "装备型号"))
            .AddSingleton(new KindWord(ListGaps.Type, "装备达标测算"));

    public static void MapEquipment(this ModelBuilder model)
    {
        model.Entity<Device>().Property(device => device.Calibrations).AsJson();
        model.Entity<Device>().Property(device => device.Repairs).AsJson();
        model.Entity<DeviceModel>().Property(each => each.Videos).AsJson();
        model.Entity<DeviceModel>().Property(each => each.Manuals).AsJson();
        model.Entity<LabelScan>();
        model.Entity<Premises>();
        model.Entity<KindPrice>();
    }

    public static void MapEquipment(this IEndpointRouteBuilder app)
    {
        var equipment = app.MapGroup("/api/equipment").WithTags("equipment");
        ListDevices.Map(equipment);
        ReadDevice.Map(equipment);
        Holders.Map(equipment);
        UnfitValues.Map(equipment);
        equipment.MapGet("/borrowers", Colleagues.Offer).Requires(Duty.KeepEquipment);
        equipment.MapPost("/", RegisterDevice.Handle).Requires(Duty.KeepEquipment);
        equipment.MapLife(DeviceLife.Table);
        OpenArchive.Map(app.MapGroup("/api/public/equipment").WithTags("public"));

        var models = app.MapGroup("/api/equipment-models").WithTags("equipment");
        ReadModel.Map(models);
        models.MapPost("/{id}/describe", DescribeModel.Handle).Requires(Duty.KeepEquipment);

        var gaps = app.MapGroup("/api/equipment-gaps").WithTags("equipment");
        ListGaps.Map(gaps);
        gaps.MapGet("/", SumGaps.Handle).Requires(Duty.ReadPeople);
        gaps.MapGet("/agencies", SumAgencyGaps.Handle).Requires(Duty.ReadPeople);
        gaps.MapPost("/organisations/{id}", SetPremises.Handle).Requires(Duty.KeepEquipment);
        gaps.MapPost("/prices/{kind}", SetKindPrice.Handle).Requires(Duty.KeepEquipment);
    }
}
