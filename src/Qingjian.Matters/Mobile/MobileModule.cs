using Qingjian.Matters.Corrections;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Packs;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Matters.Mobile;

/// <summary>The officer's phone: the data that it downloads for a visit, and how the notes that it uploads become a sealed record.</summary>
internal static class MobileModule
{
    public static IServiceCollection AddMobile(this IServiceCollection services)
    {
        services
            .AddRows(Map)
            .AddSingleton<FieldLaw>()
            .AddSingleton<InstallationKeys>()
            .AddWorkflow<MattersDb, Phone>(Phone.Table)
            .Corrects<Phone>(it => it.NotCorrected("登记的是手机自动生成的密钥。如登记有误，请报失后重新登记。").WithdrawnBy("lose"));
        services
            .AddWorkflow<MattersDb, Notebook>(NotebookStateMachine.Table)
            .Corrects<Notebook>(it => it.NotCorrected("手机上的现场记录逐条签名，不能改写。入卷后请补正笔录。").WithdrawnBy("set-aside"))
            .AddAttachments<MattersDb>(Permission.ReadClues, (db, file) =>
                db.Set<NotebookFile>().Where(row => (row.StoredId == file || row.ShownId == file) && db.Set<Notebook>().Any(book => book.Id == row.NotebookId))
            )
            .AddScoped<Intake>()
            .AddScoped<ReadProgress>()
            .AddScoped<IRecordAnnexSource, NotebooksOfRecord>();
        services.AddScoped<IKeptEvidence, KeptNotes>().AddScoped<Samples.IRecordSketches, SketchSheets>();
        services
            .AddWorkflow<MattersDb, Sighting>(SightingStateMachine.Table)
            .Corrects<Sighting>(CorrectSighting.Declare)
            .AddScoped<TakeSighting>()
            .AddScoped<SightedClue>()
            .AddScoped<SettleSighting>();
        services.AddHandler<SightingDecided, SettleSighting>();
        services.AddScoped<IDataset, NotebookSet>().AddScoped<IDataset, PhoneUseSet>();
        return services.AddScoped<PreparePack>().AddScoped<SiteBriefing>().AddScoped<SiteData>();
    }

    public static void MapMobile(this IEndpointRouteBuilder app)
    {
        var phones = app.MapGroup("/api/phones").WithTags("field");
        EnrolPhone.Map(phones);
        OpenStranded.Map(phones);
        phones.MapWorkflow(Phone.Table, ListPhones.Definition);

        var field = app.MapGroup("/api/field").WithTags("field");
        PreparePack.Map(field);
        SiteData.Map(field);
        ReadProgress.Map(field);
        Surroundings.Map(field);

        var sightings = app.MapGroup("/api/sightings").WithTags("field");
        ListSightings.Map(sightings);
        sightings.MapWorkflow(SightingStateMachine.Table);

        var books = app.MapGroup("/api/notebooks").WithTags("field");
        OpenNotebook.Map(books);
        TakeNotes.Map(books);
        TakeFile.Map(books);
        TakeRemnant.Map(books);
        SubmitNotebook.Map(books);
        ListNotebooks.Map(books);
        books.MapWorkflow(NotebookStateMachine.Table, ListNotebooks.Definition);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<FieldKey>();
        model.Entity<Phone>();
        model.Entity<Sighting>();
        model.Entity<Notebook>().Property(book => book.Sent).AsJson();
        model.Entity<NotebookNote>().HasKey(note => new { note.NotebookId, note.N });
        model.Entity<NotebookFile>().HasKey(file => new { file.NotebookId, file.FileId });
        model.Entity<NotebookFile>().Property(file => file.Remnant).AsJson();
    }
}
