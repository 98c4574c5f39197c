using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog;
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
            .AddWorkflow<StaffDb, Device>(DeviceStateMachine.Table)
            .Corrects<Device>(it => it.CorrectedBy("amend", "withdraw-calibration").WithdrawnBy("scrap"))
            .AddAttachments<StaffDb, Device>(nameof(Device.Calibrations), Permission.ReadPeople, "id")
            .AddAttachments<StaffDb, DeviceModel>(nameof(DeviceModel.Videos), Permission.ReadPeople, "id")
            .AddAttachments<StaffDb, DeviceModel>(nameof(DeviceModel.Manuals), Permission.ReadPeople, "id")
            .AddAttachments<StaffDb, LibraryItem>(nameof(LibraryItem.Files), Permission.ReadPeople, "id")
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
        model.Entity<Device>().Property(device => device.Price).HasColumnName("price_fen");
        model.Entity<Device>().Property(device => device.Repairs).AsJson();
        model.Entity<DeviceModel>().Property(each => each.Videos).AsJson();
        model.Entity<DeviceModel>().Property(each => each.Manuals).AsJson();
        model.Entity<LabelScan>();
        model.Entity<Premises>();
        model.Entity<KindPrice>().Property(kind => kind.Price).HasColumnName("fen");
    }

    public static void MapEquipment(this IEndpointRouteBuilder app)
    {
        var equipment = app.MapGroup("/api/equipment").WithTags("equipment");
        ListDevices.Map(equipment);
        ReadDevice.Map(equipment);
        Holders.Map(equipment);
        UnfitValues.Map(equipment);
        equipment.MapGet("/borrowers", Colleagues.ListChoices).Requires(Permission.KeepEquipment).WithSummary("可以借用装备的人员");
        equipment.MapPost("/", RegisterDevice.Handle).Requires(Permission.KeepEquipment).WithSummary("登记装备");
        equipment.MapWorkflow(DeviceStateMachine.Table);
        OpenArchive.Map(app.MapGroup("/api/public/equipment").WithTags("public"));

        var models = app.MapGroup("/api/equipment-models").WithTags("equipment");
        ReadModel.Map(models);
        models.MapPost("/{id}/describe", DescribeModel.Handle).Requires(Permission.KeepEquipment).WithSummary("填写装备型号的说明");

        var gaps = app.MapGroup("/api/equipment-gaps").WithTags("equipment");
        ListGaps.Map(gaps);
        gaps.MapGet("/", SumGaps.Handle).Requires(Permission.ReadPeople).WithSummary("装备达标缺口的合计");
        gaps.MapGet("/agencies", SumAgencyGaps.Handle).Requires(Permission.ReadPeople).WithSummary("各机构的装备缺口");
        gaps.MapPost("/organisations/{id}", SetPremises.Handle).Requires(Permission.KeepEquipment).WithSummary("登记机构的装备测算条件");
        gaps.MapPost("/prices/{kind}", SetKindPrice.Handle).Requires(Permission.KeepEquipment).WithSummary("设定一类装备的参考单价");
    }
}
