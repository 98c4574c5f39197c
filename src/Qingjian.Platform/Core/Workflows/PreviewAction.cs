using Microsoft.AspNetCore.Http.Json;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>文书预览: one route that previews the papers of any action on an entity with a state machine, before the action is taken.</summary>
internal static class PreviewAction
{
    /// <summary>How the workflow of one entity type is called, with the entity's id, the action's name and the request body.</summary>
    internal sealed record Previewer(string Type, Func<HttpContext, string, string, JsonElement, Task<Outcome<IReadOnlyList<ReadPaper.PaperSheet>>>> Ask);

    public static Previewer CreatePreviewer<T>(StateMachine<T> stateMachine)
        where T : class, IStateful =>
        new(stateMachine.Type, (http, id, act, body) =>
            http
                .RequestServices.GetRequiredService<Workflow<T>>()
                .Preview(id, act, body, http.RequestServices.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions, http.RequestAborted)
        );

    public static string PathOf(string type, string id, string act) => $"/api/previews/{type}/{id}/{act}";

    public static void Map(IEndpointRouteBuilder app) =>
        app.MapGroup("/api")
            .MapPost("/previews/{type}/{id}/{act}", Handle)
            .WithTags("papers")
            .Requires(ReadPaper.Reads)
            .WithSummary("预览任一事项的一个步骤将出具的文书");

    private static async Task<Outcome<IReadOnlyList<ReadPaper.PaperSheet>>> Handle(string type, string id, string act, JsonElement body, HttpContext http) =>
        http.RequestServices.GetServices<Previewer>().FirstOrDefault(kind => kind.Type == type) is { } found
            ? await found.Ask(http, id, act, body)
            : Refusal.NotFound;
}
