using Qingjian.Ambient.Laboratories.Records;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Datasets;
using Qingjian.Platform.EvidenceLog;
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
            .AddLife<AmbientDb, LabSample>(LabSampleLife.Table)
            .Corrects<LabSample>(it =>
                it.CorrectedBy("strike", "send-back", "correct").NotCorrected("接样记录是原始记录，登记错的请作废后重新接收。").WithdrawnBy("void")
            )
            .AddAttachments<AmbientDb, LabSample>(nameof(LabSample.Analyses), Duty.ReadReports);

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
        stations.MapPost("/", KeepLaboratory.Register).Requires(Duty.ManageMonitors);
        stations.MapPost("/{id}/amend", KeepLaboratory.Amend).Requires(Duty.ManageMonitors);
        stations.MapPost("/{id}/items", KeepAccreditation.Enter).Requires(Duty.ManageMonitors);
        stations.MapPost("/{id}/items/{itemId}/remove", KeepAccreditation.Remove).Requires(Duty.ManageMonitors);

        var samples = app.MapGroup("/api/lab-samples").WithTags("laboratories");
        samples.MapGet("/bottles", ReceiveLabSample.Bottles).Requires(Duty.ReviewData);
        samples.MapPost("/", ReceiveLabSample.OfSite).Requires(Duty.ReviewData);
        samples.MapPost("/of-bottle", ReceiveLabSample.OfBottle).Requires(Duty.ReviewData);
        samples.MapLife(LabSampleLife.Table, ListLabSamples.Register);
    }
}
