using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary;

/// <summary>Addresses of the acts on a paper or a piece of evidence of a case: finds the part, the rest is the desk's.</summary>
internal static class PartRoutes
{
    public static void Map(RouteGroupBuilder cases)
    {
        cases.MapPost("/{id}/papers/{paper}/serve", Serve).Requires(Duty.ServeDocuments);
        cases.MapPost("/{id}/papers/{paper}/deliver", Deliver).Requires(Duty.ServeDocuments).WithSummary("把盖章的文书送达到当事人的企业端");
        cases.MapPost("/{id}/papers/{paper}/prove", OnPaper<ProveService, ProveService.Request>).Requires(Duty.ServeDocuments);
        cases.MapPost("/{id}/papers/{paper}/announce", OnPaper<AnnouncePaper, AnnouncePaper.Request>).Requires(Duty.ServeDocuments);
        cases.MapPost("/{id}/papers/{paper}/cancel", OnPaper<CancelPaper, Reasoned>).Requires(Duty.InvestigateCases);
        cases.MapPost("/{id}/papers/{paper}/correct", OnPaper<CorrectPaper, CorrectPaper.Request>).Requires(Duty.InvestigateCases);
        cases.MapPost("/{id}/papers/{paper}/correct-decision", OnPaper<CorrectDecision, CorrectPaper.Request>).Requires(Duty.DecideCases);
        cases.MapPost("/{id}/tell-result", Tell).Requires(Duty.InvestigateCases);
    }

    public static void MapOfParty(RouteGroupBuilder mine)
    {
        mine.MapPost("/{id}/papers/{paper}/acknowledge", OnPaper<AcknowledgePaper, Plain>).Requires(Duty.StateDefence).WithSummary("确认收到网上送达的文书");
        mine.MapPost("/{id}/confirm-online", Confirm).Requires(Duty.StateDefence).WithSummary("在网上签订送达地址确认书");
    }

    private static async Task<Results<Ok<CaseDone>, ProblemHttpResult>> Confirm(
        string id,
        ConfirmOnline.Request request,
        Desk<Case> desk,
        CancellationToken stop
    ) => Done(await desk.Ask<ConfirmOnline, ConfirmOnline.Request>(id, request, stop));

    private static Task<Results<Ok<CaseDone>, ProblemHttpResult>> Deliver(
        string id,
        string paper,
        Plain request,
        MattersDb db,
        Desk<Case> desk,
        CancellationToken stop
    ) =>
        Serve(
            id,
            paper,
            new(ServiceMethod.Electronic, "当事人", null, "企业端", db.Today, null, null, null, request.Version) { ByPortal = true },
            db,
            desk,
            stop
        );

    private static async Task<Results<Ok<CaseDone>, ProblemHttpResult>> Serve(
        string id,
        string paper,
        ServePaper.Request request,
        MattersDb db,
        Desk<Case> desk,
        CancellationToken stop
    )
    {
        if (await Find(db, id, paper, stop) is not { } served)
            return Problems.NotFound();
        return Done(
            served.IsNotice() ? await desk.Ask<ServeNotice, ServePaper.Request>(id, served, request, stop)
            : served.IsDecision() ? await desk.Ask<ServeDecision, ServePaper.Request>(id, served, request, stop)
            : await desk.Ask<ServePaper, ServePaper.Request>(id, served, request, stop)
        );
    }

    private static async Task<Results<Ok<CaseDone>, ProblemHttpResult>> OnPaper<TAct, TAsk>(
        string id,
        string paper,
        TAsk request,
        MattersDb db,
        Desk<Case> desk,
        CancellationToken stop
    )
        where TAct : ActOnPaper<TAsk>
        where TAsk : IAsk => Done(await desk.Ask<TAct, TAsk>(id, await Find(db, id, paper, stop), request, stop));

    private static async Task<Results<Ok<CaseDone>, ProblemHttpResult>> Tell(
        string id,
        TellResult.Request request,
        MattersDb db,
        Desk<Case> desk,
        CancellationToken stop
    ) =>
        Done(
            await desk.Ask<TellResult, TellResult.Request>(
                id,
                await db.Set<CaseEvidence>().SingleOrDefaultAsync(e => e.Id == request.EvidenceId && e.CaseId == id, stop),
                request,
                stop
            )
        );

    private static async Task<Paper?> Find(MattersDb db, string id, string paper, CancellationToken stop) =>
        await db.Set<Case>().SingleOrDefaultAsync(c => c.Id == id, stop) is { } file
        && await db.Set<Paper>().SingleOrDefaultAsync(p => p.Id == paper, stop) is { } found
        && file.Owners().Contains(found.OwnerId)
            ? found
            : null;

    private static Results<Ok<CaseDone>, ProblemHttpResult> Done(Desk<Case>.Answer answer) =>
        answer.Try(out var done, out var problem) ? TypedResults.Ok(CaseDone.Of(done.Thing, done.Work)) : problem;
}
