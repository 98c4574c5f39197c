using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Matters.Campaigns;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Cases.Mobile;

/// <summary>建立污染源档案: creates a source file for the party of a case or order that is not in the register. The complaint, the clue and everything that arose from
/// them move into that file; no signed text changes.</summary>
internal sealed class OfferSourceFile(
    MattersDb db,
    ISources sources,
    PartyReader parties,
    FollowSighting followSighting,
    Workflow<Clue> clues,
    LiveSignals live
)
{
    /// <param name="Offer">Null where there is nothing to offer the caller.</param>
    internal sealed record Answer(Offered? Offer);

    /// <param name="Name">The proposed name of the file. The address is also a proposal.</param>
    /// <param name="Known">Existing files that may belong to the party: those with its credit code, or else with its name.</param>
    internal sealed record Offered(string Party, string Name, string Address, string? CreditCode, string? Representative, IReadOnlyList<KnownFile> Known);

    internal sealed record KnownFile(string Id, string Name);

    /// <param name="KnownId">The existing file to join; null creates a new file.</param>
    internal sealed record Request(
        [FormField("种类")] FoundKind Kind,
        [FormField("名称", MaxLength = 100, Hint = "如无字号，请填写经营者和场所名称")] string Name,
        [FormField("地址")] string Address,
        string? KnownId = null
    );

    internal sealed record Filed(string EnterpriseId);

    private sealed record Subject(Clue Clue, Party Party, string Place, bool Own);

    public static void Map(IEndpointRouteBuilder app)
    {
        var offers = app.MapGroup("/api/source-offers").WithTags("cases");
        offers
            .MapGet("/{id}", (string id, OfferSourceFile offer, CancellationToken ct) => offer.Read(id, ct))
            .Requires(Permission.ReadCases)
            .WithSummary("案件或者现场责令改正的当事人是否可以建立污染源档案");
        offers
            .MapPost("/{id}", (string id, Request request, OfferSourceFile offer, CancellationToken ct) => offer.Handle(id, request, ct))
            .Requires(Permission.ReadClues)
            .WithSummary("为案件或者现场责令改正的当事人建立污染源档案");
    }

    private async Task<Outcome<Answer>> Read(string id, CancellationToken ct)
    {
        var (isVisible, it) = await FindSubject(id, ct);
        if (!isVisible)
            return Refusal.NotFound;
        if (it is null || !CanOpenFile(it))
            return new Answer(null);
        var (party, known) = (it.Party, (await ListKnownSources(it.Party, ct)).ConvertAll(each => new KnownFile(each.Id, each.Name)));
        // An individual's own address is their home, so the place of the act is proposed instead.
        var address = party.Kind == PartyKind.Person || party.Address.Length == 0 ? it.Place : party.Address;
        return new Answer(new(party.Name, party.Name, address, ReadCreditCode(party), GetRepresentative(party), known));
    }

    private async Task<Outcome<Filed>> Handle(string id, Request request, CancellationToken ct)
    {
        var (isVisible, it) = await FindSubject(id, ct);
        if (!isVisible)
            return Refusal.NotFound;
        if (it is null)
            return Refusal.Of("source-filed", "当事人已经有档案，或本案不符合建档条件。请刷新页面后查看。");
        if (!CanOpenFile(it))
            return Refusal.OfCaller("source-register", "档案由承办人、负责人或管理污染源档案的人员建立。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        var sourceId = request.KnownId ?? NewId.Make();
        if (await clues.Run<NameSource, NameSource.As>(it.Clue, new(work => OpenOrJoinFile(it, sourceId, request, work)), ct) is { } why)
            return why;
        live.Raise("sources");
        return new Filed(sourceId);
    }

    private async Task<Refusal?> OpenOrJoinFile(Subject it, string sourceId, Request request, UnitOfWork work)
    {
        var (clue, party, name) = (it.Clue, it.Party, UserInput.Line(request.Name));
        if (request.KnownId is not null)
        {
            if ((await ListKnownSources(party, work.Cancellation)).Find(each => each.Id == sourceId) is not { } known)
                return Refusal.Of("source-other", "该档案的信用代码或名称与当事人不同，不能归入。");
            work.AddHistory($"归入{name = known.Name}的档案");
        }
        else if ((await sources.AllEnterprises(work.Cancellation)).Any(each => UserInput.NameKey(each.Name) == UserInput.NameKey(name)))
            return Refusal.OfField("source-known", "name", $"“{name}”已经有档案；如确为另一处，请在名称中注明位置。");
        else
            work.AddHistory($"建立{name}的档案").Publish(await BuildSourceFound(it, sourceId, name, request, work.Cancellation));

        var visits = db.Inspections.Where(record => record.TaskId == clue.TaskId || record.ClueId == clue.Id).Select(record => record.NotebookId);
        var orders = await db.Set<SiteOrder>().Where(each => each.EnterpriseId == null && visits.Contains(each.NotebookId)).ToListAsync(work.Cancellation);
        // A source's accounts can read everything in its file, so only the rows against this party are moved.
        var partyOrders = orders.Where(each =>
            UserInput.NameKey(each.PartyName) == UserInput.NameKey(party.Name) || (each.CaseId is not null && each.CaseId == clue.CaseId)
        );
        foreach (
            var row in (object[])[.. partyOrders, .. await followSighting.ListPenaltyRows(clue.Id, ReadCreditCode(party), [party.Name], work.Cancellation)]
        )
            db.Entry(row).Property(nameof(clue.EnterpriseId)).CurrentValue = sourceId;
        if (await db.Set<Sighting>().FirstOrDefaultAsync(each => each.ClueId == clue.Id, work.Cancellation) is { } sighting)
            (sighting.EnterpriseId, sighting.Target, sighting.NeedsNoFile) = (sourceId, name, false);
        await LinkSighted.MoveToSource(db, clue, sourceId, name, work.Cancellation);
        work.LinkTo($"/sources/{sourceId}");
        return null;
    }

    // The firm's own accounts read the note, so it says nothing of a complaint or a case.
    private async Task<SourceFound> BuildSourceFound(Subject it, string sourceId, string name, Request request, CancellationToken ct)
    {
        var (clue, party) = (it.Clue, it.Party);
        var records = db
            .Inspections.AsNoTracking()
            .Where(record => record.TaskId == clue.TaskId && record.State == Matters.Inquiry.Inspections.InspectionState.Sealed);
        var siteRecord = (await records.OrderByDescending(record => record.SealedAt).FirstOrDefaultAsync(ct))?.Content;
        return new(sourceId, DiscoverSource.CodeOf(request.Kind), name, clue.Division, siteRecord?.Longitude, siteRecord?.Latitude, "执法检查中发现。")
        {
            Address = UserInput.Line(request.Address),
            CreditCode = ReadCreditCode(party),
            CreditCodeUnknown = ReadCreditCode(party) is null && party.Kind == PartyKind.Organisation,
            LegalName = party.Kind == PartyKind.Organisation && party.Name != name ? party.Name : "",
            LegalRepresentative = GetRepresentative(party),
        };
    }

    /// <returns>Whether the caller can see a case or an order with this id, and the subject for which a file could be created.</returns>
    private async Task<(bool Seen, Subject? It)> FindSubject(string id, CancellationToken ct)
    {
        // Sealed cases are excluded, because many readers of the register may not know of them.
        var unlinkedClues = db.Clues.Where(clue => clue.EnterpriseId == null && !db.CaseSeals.Any(seal => seal.ObjectId == clue.Id));
        if (await db.Set<Case>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } caseFile)
            return
                caseFile is { EnterpriseId: null, Party.Post: null }
                && await unlinkedClues.FirstOrDefaultAsync(each => each.Id == caseFile.ClueId, ct) is { } caseClue
                ? (true, new(caseClue, caseFile.Party, caseFile.Place, caseFile.IsHandledBy(db.Caller.PersonId)))
                : (true, null);
        if (await db.Set<SiteOrder>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } order)
            return (false, null);
        var record = await db.Inspections.AsNoTracking().FirstOrDefaultAsync(each => each.NotebookId == order.NotebookId && each.SealedAt != null, ct);
        if (order is not { EnterpriseId: null, State: not SiteOrderState.Revoked } || record is null)
            return (true, null);
        if (await unlinkedClues.OrderBy(each => each.RegisteredAt).FirstOrDefaultAsync(each => each.TaskId == record.TaskId, ct) is not { } taskClue)
            return (true, null);
        // The party may have been corrected in the case since.
        if (taskClue.CaseId is { } laterCaseId)
            return (true, (await FindSubject(laterCaseId, ct)).It);
        var (party, _) = await parties.ReadParty(taskClue, record, order, ct);
        return (true, new(taskClue, party, record.Content.Place, db.Caller.IsAmong(NameList.Split(order.OfficerIds))));
    }

    private bool CanOpenFile(Subject it) =>
        db.Caller.May(Permission.ReadClues)
        && (db.Caller.May(Permission.TriageClues) || db.Caller.May(Permission.EditSources) || (it.Own && db.Caller.May(Permission.Inspect)));

    private async Task<List<SourceEnterprise>> ListKnownSources(Party party, CancellationToken ct) =>
        ReadCreditCode(party) is { } code && await sources.PlantsOf(code, ct) is [_, ..] plants
            ? [.. plants]
            :
            [
                .. (await sources.AllEnterprises(ct)).Where(each =>
                    UserInput.NameKey(each.PartyName) == UserInput.NameKey(party.Name) && party.MatchesSource(Party.Of(each))
                ),
            ];

    // An older case may hold an identity number where the code belongs.
    private static string? ReadCreditCode(Party party) =>
        party.Kind == PartyKind.Organisation && party.CreditCode is { } typed && CreditCode.Read(typed).Try(out var read, out _) ? read.Code.Value : null;

    private static string? GetRepresentative(Party party) => party.Kind == PartyKind.Person ? party.Name : UserInput.Optional(party.LegalRepresentative);
}
