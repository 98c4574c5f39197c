using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Surveys;

/// <summary>走航 and 非现场发现: what is seen of sources from the road, the air and the meters.</summary>
internal static class SurveysModule
{
    public static IServiceCollection AddSurveys(this IServiceCollection services) =>
        services
            .AddScoped<MatchSpots>()
            .AddScoped<IDataset, OffsiteSet>()
            .AddScoped<IImportKind, ImportOffsiteFindings>()
            .AddScoped<ISourceHappenings, OffsiteHappenings>()
            .AddWorkflow<AmbientDb, Survey>(SurveyStateMachine.Table)
            .Corrects<Survey>(it => it.RequiresAny(Permission.CheckOrders).Field(x => x.Name).Field(x => x.Craft).Field(x => x.Device).WithdrawnBy("withdraw"))
            .AddWorkflow<AmbientDb, OffsiteFinding>(OffsiteStateMachine.Table)
            .Corrects<OffsiteFinding>(it =>
                it.RequiresAny(Permission.CheckOrders, Permission.TriageClues)
                    .NotWhen(x => x.State != OffsiteState.Open, "已经发起任务或排除，请在对应的线索中办理。")
                    .EnterpriseField(x => x.EnterpriseId, x => x.EnterpriseName)
                    .OnlyWhile(x => x.SurveyId is null)
                    .Field(x => x.Text)
                    .Field(x => x.Element)
                    .Field(x => x.FoundAt)
                    .MustMeet([new("correction-value", "发现不晚于登记", "", x => x.FoundAt > x.EnteredAt ? "发现时间不能晚于登记时间。" : null)])
                    .WithdrawnBy("dismiss")
            )
            .AddEnteredFiles(SurveyStateMachine.Table.Type, Permission.ReadReports)
            .AddEnteredFiles(OffsiteStateMachine.Table.Type, Permission.ReadReports)
            .AddAttachments<AmbientDb, OffsiteFinding>(nameof(OffsiteFinding.FileIds), Permission.ReadReports)
            .AddHandler<ResponseAnswered, HearFindingResult>()
            .AddHandler<ResponseCalledOff, HearFindingResult>();

    public static void MapSurveys(this ModelBuilder model)
    {
        model.Entity<SurveyTrack>().Property(kept => kept.Track).AsJson();
        model.Entity<SurveyTrack>().Property(kept => kept.Spots).AsJson();
        model.Entity<SurveyTrack>().Property(kept => kept.Notes).AsJson();
        model.Entity<OffsiteFinding>().Property(finding => finding.FileIds).AsJson();
        // Without this, the parts of a track would be mapped as tables.
        model.Ignore<MeasuredTrack>().Ignore<TrackColumn>().Ignore<SurveySpot>().Ignore<SpotSource>();
    }

    public static void MapSurveys(this IEndpointRouteBuilder app)
    {
        var surveys = app.MapGroup("/api/surveys").WithTags("surveys");
        surveys.MapPost("/", EnterSurvey.Handle).Requires(Permission.CheckOrders).WithSummary("登记走航");
        surveys.MapPost("/preview", PreviewSurvey.Handle).Requires(Permission.CheckOrders).WithSummary("登记走航之前，查看各列读作什么和轨迹");
        surveys.MapGet("/{id}/track", ReadSurvey.Handle).Requires(Permission.ReadReports).WithSummary("走航的轨迹和高值点");
        surveys.MapPost("/{id}/findings", FindAtSpot.Handle).Requires(Permission.CheckOrders).WithSummary("把走航的高值点登记为发现");
        surveys.MapWorkflow(SurveyStateMachine.Table, SurveyStateMachine.Definition);

        var findings = app.MapGroup("/api/offsite-findings").WithTags("surveys");
        ListOffsiteFindings.Map(findings);
        findings.MapPost("/", EnterOffsiteFinding.Handle).Requires(Permission.CheckOrders).WithSummary("登记非现场发现");
        findings.MapGet("/{id}/beside", ReadOffsiteFinding.Handle).Requires(Permission.ReadReports).WithSummary("与非现场发现相关的情况");
        findings.MapDetails<OffsiteFinding, ReadOffsiteFinding.View>(Permission.ReadReports, ReadOffsiteFinding.ToView);
        findings.MapWorkflow(OffsiteStateMachine.Table);
    }
}
