using Qingjian.Matters.Complaints;

namespace Qingjian.Matters.Drafting;

/// <summary>Texts that the language model drafts, that the program checks, and that a person takes over.</summary>
internal static class DraftingModule
{
    public const string Tag = "助手起草";

    public static IServiceCollection AddDrafting(this IServiceCollection services) => services.AddScoped<Drafter>().AddScoped<DraftTickets>();

    public static void MapDrafting(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api").WithTags(Tag);
        api.MapPost("/statutes/ask", AskOfLaw.Handle).Requires(Permission.ReadDrafts).WithSummary("请助手依据已导入的条文回答问题，并核对回答");
        api.MapPost("/statutes/take-draft", TakeDraft.TakeAnswer).Requires(Permission.ReadDrafts).WithSummary("逐处处理标记后，采用助手的回答");
        api.MapPost("/complaints/{id}/draft", DraftReply.Handle).Requires(Permission.TriageClues).WithSummary("请助手按封存的笔录起草答复，并核对草稿");
        api.MapPost("/complaints/{id}/take-draft", TakeDraft.TakeForEntity<Complaint>)
            .Requires(Permission.TriageClues)
            .WithSummary("逐处处理标记后，采用助手起草的答复");
    }
}
