using Qingjian.Ambient.Laboratories.Records;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Laboratories;

/// <summary>监测站 and the records of their laboratories.</summary>
internal static class LaboratoriesModule
{
    public static IServiceCollection AddLaboratories(this IServiceCollection services) =>
        services
            .AddSingleton<LaboratoryLaw>()
            .AddSingleton(new KindWord(Laboratory.Type, "监测站"))
            .AddScoped<StationCapability>()
            .AddScoped<SiteResults>()
            .AddScoped<IImportKind, ImportAccreditation>()
            .AddScoped<IDataset, LabAnalysisSet>()
            .AddScoped<ILaboratoryRecords, RecordsOfInspections>()
            .AddWorkflow<AmbientDb, LabSample>(LabSampleStateMachine.Table)
            .Corrects<LabSample>(it =>
                it.CorrectedBy("strike", "send-back", "correct").NotCorrected("接样记录是原始记录，如登记有误，请作废后重新接收。").WithdrawnBy("void")
            )
            .AddAttachments<AmbientDb, LabSample>(nameof(LabSample.Analyses), Permission.ReadReports);

    public static void MapLaboratories(this ModelBuilder model)
    {
        model.Entity<Laboratory>();
        model.Entity<AccreditedItem>();
        var sample = model.Entity<LabSample>();
        sample.Property(each => each.Analyses).AsJson();
        sample.Property(each => each.Review).AsJson();
        sample.Property(each => each.Reports).AsJson();
    }

    public static void MapLaboratories(this IEndpointRouteBuilder app)
    {
        var stations = app.MapGroup("/api/laboratories").WithTags("laboratories");
        ReadLaboratories.Map(stations);
        stations.MapPost("/", KeepLaboratory.Register).Requires(Permission.ManageMonitors).WithSummary("登记监测站");
        stations.MapPost("/{id}/amend", KeepLaboratory.Amend).Requires(Permission.ManageMonitors).WithSummary("修改监测站");
        stations.MapPost("/{id}/items", KeepAccreditation.Enter).Requires(Permission.ManageMonitors).WithSummary("登记监测站的资质项目");
        stations.MapPost("/{id}/items/{itemId}/remove", KeepAccreditation.Remove).Requires(Permission.ManageMonitors).WithSummary("删除监测站的资质项目");

        var samples = app.MapGroup("/api/lab-samples").WithTags("laboratories");
        samples.MapGet("/bottles", ReceiveLabSample.ListBottles).Requires(Permission.ReviewData).WithSummary("实验室可接收的执法样品");
        samples.MapPost("/", ReceiveLabSample.ReceiveFromSite).Requires(Permission.ReviewData).WithSummary("实验室接收点位的样品");
        samples.MapPost("/of-bottle", ReceiveLabSample.ReceiveBottle).Requires(Permission.ReviewData).WithSummary("实验室接收执法样品");
        samples.MapWorkflow(LabSampleStateMachine.Table, ListLabSamples.Definition);
    }
}
