using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Confidential;

/// <summary>接任负责人: the only way into a sealed case from outside its team. It is available only while the team has no head, and records a step with its
/// reason.</summary>
internal static class TakeOverSpecialCase
{
    /// <param name="FormedBy">The head who formed the team.</param>
    /// <param name="ActedAt">When somebody last acted in the team.</param>
    internal sealed record Row(string Id, string FormedBy, DateTimeOffset BegunAt, DateTimeOffset ActedAt);

    internal sealed record Request([FormField("理由", Example = "例如：原负责人已调离，案件期限在即")] string Reason);

    private static readonly ListDefinition<Row, Row> Definition = new(
        "待接任的保密专案",
        Permission.DecideCases,
        ("special-case.export", "list", "leaderless"),
        ListRows
    )
    {
        Topic = "special-cases",
        ["formedBy"] = new("成立专案组的人", 24),
        ["begunAt"] = new("成立时间"),
        ["actedAt"] = new("最近办理"),
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var leaderless = app.MapGroup("/api/leaderless-cases").WithTags("transfers");
        Definition.Map(leaderless).WithSummary("列出没有在任负责人的保密专案");
        leaderless.MapPost("/{id}/take-over", Handle).Requires(Permission.DecideCases).WithSummary("接任保密专案的负责人");
    }

    private static async Task<List<Row>> ListRows(LeaderlessCases leaderless, CancellationToken ct) =>
        (await leaderless.ListForCaller(ct)).ConvertAll(team => new Row(team.Id, team.Members[0].Name, team.BegunAt, team.ActedAt));

    private static async Task<Refusal?> Handle(
        string id,
        Request request,
        LeaderlessCases leaderless,
        MattersDb db,
        Workflow<SpecialCase> workflow,
        CancellationToken ct
    )
    {
        if ((await leaderless.ListForCaller(ct)).Find(each => each.Id == id) is not { } team)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        // The team is attached with the version that had no head, so only one of two concurrent heads succeeds.
        db.Attach(team);
        team.Members = [.. team.Members.UnionBy([new(db.Caller.PersonId, db.Caller.Name, "负责人")], member => member.PersonId)];
        var readers = NameList.Of(team.Members.Select(member => member.PersonId));
        foreach (var seal in await db.CaseSeals.Where(seal => seal.CaseId == team.CaseId).ToListAsync(ct))
            seal.Readers = readers;
        // Anyone who adds to the case at the same moment is told to reload, as when the seal is set.
        var caseFile = await db.Set<Case>().IgnoreQueryFilters().SingleAsync(each => each.Id == team.CaseId, ct);
        db.Entry(caseFile).Property(each => each.ActedAt).IsModified = true;
        await workflow.Commit(team, workflow.BeginChange(team, "take-over", $"专案组没有在任的负责人，{db.Caller.Name}接任", ct).WithReason(request.Reason));
        return null;
    }
}
