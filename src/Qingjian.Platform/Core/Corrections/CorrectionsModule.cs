using Microsoft.Extensions.DependencyInjection.Extensions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Submissions;
using Qingjian.Platform.Files;
using Qingjian.Platform.Operations.Health.Alarms;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>更正 and 撤回 of entities with a state machine.</summary>
public static class CorrectionsModule
{
    internal const string NotFoundCode = "not-found";

    /// <summary>Declares how entry mistakes in an entity type are corrected. Several declarations for one type add up.</summary>
    public static IServiceCollection Corrects<T>(this IServiceCollection services, Action<CorrectionRules<T>> declare)
        where T : class, IStateful
    {
        services.TryAddEnumerable(ServiceDescriptor.Singleton<ICorrectionKind, CorrectionKind<T>>());
        return services.AddSingleton(new CorrectionsOf<T>(declare));
    }

    /// <summary>Whether a request that would change an entity waits for its approval.</summary>
    public static Task<bool> AwaitsCorrection(this ModuleDb db, string id, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(db);
        var idToken = NameList.Of([id]);
        return db.Set<Correction>().IgnoreQueryFilters().AnyAsync(each => each.State == CorrectionState.Waiting && each.Touches.Contains(idToken), ct);
    }

    /// <summary>Ids of the corrections of some entities, whoever may read them. Corrections reveal the same as their entities, and are sealed with
    /// them.</summary>
    public static Task<List<string>> ListCorrectionIds(this ModuleDb db, IReadOnlyList<string> entities, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(db);
        return db.Set<Correction>().IgnoreQueryFilters().Where(each => entities.Contains(each.ObjectId)).Select(each => each.Id).ToListAsync(ct);
    }

    internal static void AddCorrections(this IServiceCollection services)
    {
        services.AddOptions<CorrectionOptions>().BindChecked(CorrectionSettings.Section);
        services
            .AddSetting<CorrectionOptions>(CorrectionSettings.Group)
            .AddWorkflow<PlatformDb, Correction>(CorrectionStateMachine.Table)
            .AddAttachments<PlatformDb, Correction>(nameof(Correction.FileIds), Permission.ReadCases)
            .AddScoped<CorrectionKinds>()
            .AddScoped<AskCorrection>()
            .Corrects<Correction>(it => it.NotCorrected("更正记录不可修改。如更正有误，请在原事项上再次更正。").WithdrawnBy("take-back"))
            .Corrects<Submission>(it => it.CorrectedBy("send-back").WithdrawnBy("withdraw"))
            .Corrects<SystemAlarm>(it => it.NotCorrected("告警由系统测得，没有人工填写的内容。").NotWithdrawn("故障消除后告警自行结束。"));
    }

    internal static void MapCorrections(this IEndpointRouteBuilder app)
    {
        var corrections = app.MapGroup("/api/corrections").WithTags("更正和撤回");
        corrections.MapList(CorrectionStateMachine.Table, ListCorrections.Definition);
        corrections.MapGet("/of/{id}", CorrectionOffer.Read).Requires(Permission.SignedIn).WithSummary("一个事项能否更正、撤回，以及它的更正记录");
        corrections.MapGet("/{id}", ListCorrections.ReadDetails).Requires(Permission.SignedIn).WithSummary("更正申请：详情、办理记录和可办的事");
        corrections.MapPost("/", AskCorrection.Handle).Requires(Permission.SignedIn).WithSummary("更正或撤回一个事项，或者申请批准");
        corrections.MapPost("/preview", AskCorrection.Preview).Requires(Permission.SignedIn).WithSummary("预览更正或撤回会牵动什么");
        corrections.MapPost("/{id}/approve", ApproveCorrection.Handle).Requires(Permission.ReadCases).WithSummary("更正申请：批准");
        corrections.MapPost("/doubles", DoubleEntries.Handle).Requires(Permission.SignedIn).WithSummary("登记前查找可能重复的事项");
        corrections.MapWorkflow(CorrectionStateMachine.Table);
        CorrectionSettings.Map(app);
    }
}
