using Qingjian.Matters.Forms;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Complaints;

/// <summary>Fills in 受理并派发 from what is known: whom the complaint may mean, who can go, and by when. A person decides.</summary>
internal sealed partial class ProposeDispatch(
    MattersDb db,
    ISources sources,
    IOfficers officers,
    FreestOfficers freest,
    ChecklistsInForce checklists,
    InquiryLaw law,
    ReceiveComplaint receive,
    Timetable timetable
)
{
    private const int NearMetres = 1000,
        MaxSuspects = 3,
        MinNameLength = 4;

    /// <summary>Sent instead of an enterprise id when the visit is to identify the enterprise.</summary>
    private const string NoFirm = "none";

    /// <param name="Why">The evidence that points to this enterprise.</param>
    /// <param name="Likely">It is the only one that the complaint names, or that earlier complaints of this place were about.</param>
    internal sealed record Suspect(string Id, string Name, string Why, bool Likely, double? Longitude, double? Latitude);

    /// <param name="Busy">Visits that he has on the day.</param>
    internal sealed record Candidate(string PersonId, string Name, string Unit, int Busy);

    /// <summary>A complaint about the same enterprise or place whose visit answers this one too.</summary>
    internal sealed record Running(string Id, string Number, string Gist, string? ClueId, ComplaintState State)
    {
        public static Running Of(Complaint one) => new(one.Id, one.Number, ListComplaints.GistOf(one.Text), one.ClueId, one.State);
    }

    /// <param name="EnterpriseId">The enterprise for which the rest of the proposal is calculated.</param>
    /// <param name="Matter">The complaint without what its writer says of himself.</param>
    /// <param name="Officers">Who may go on the day; the first two are proposed.</param>
    /// <param name="Checklist">The checklist of the enterprise's industry.</param>
    /// <param name="Matters">Further matters whose questions may be added.</param>
    internal sealed record Proposal(
        IReadOnlyList<Suspect> Suspects,
        string? EnterpriseId,
        string Matter,
        string Place,
        string Instruction,
        DateOnly VisitOn,
        DateTimeOffset? FeedbackBy,
        IReadOnlyList<Candidate> Officers,
        string? Checklist,
        IReadOnlyList<CodeName> Matters,
        Running? Running,
        ComplaintProgress.EarlierVisit? LastVisit
    );

    public static void Map(RouteGroupBuilder complaints) =>
        complaints.MapGet("/{id}/proposal", Handle).Requires(Permission.TriageClues).WithSummary("受理并派发的建议：被反映方、执法人员和期限");

    private static async Task<Outcome<Proposal>> Handle(
        string id,
        string? enterpriseId,
        DateOnly? on,
        MattersDb db,
        ProposeDispatch propose,
        CancellationToken ct
    ) =>
        await db.Set<Complaint>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } one
            ? await propose.Propose(one, enterpriseId, on is { Year: <= 2100 } day && day > db.Today ? day : db.Today, ct)
            : Refusal.NotFound;

    /// <summary>Removes the opening in which a hotline says who called, as in 市民某某来电反映：, or the informant introduces himself.</summary>
    internal static string WithoutOpening(string text) => Headline.WithoutIntroduction(Opening().Replace(text, ""));

    /// <summary>Clauses in which the writer speaks of himself or his home are left out: the words go into the task and its papers.</summary>
    internal static string MatterOf(Nuisance kind, string text)
    {
        var matterText = string.Concat(Clause().Matches(WithoutOpening(text)).Select(clause => clause.Value).Where(clause => !SelfReference().IsMatch(clause)))
            .Trim()
            .TrimEnd('，', ',', '；');
        return matterText.Length > 0 ? matterText : $"群众反映{(kind == Nuisance.Other ? "生态环境" : kind.InChinese())}问题。";
    }

    private async Task<Proposal> Propose(Complaint one, string? chosenFirmId, DateOnly day, CancellationToken ct)
    {
        var similar = (await receive.FindSimilar(one, ct)).Select(each => each.Complaint).ToList();
        var suspects = one.State == ComplaintState.Received ? await FindSuspects(one, similar, ct) : [];
        var id = one.State != ComplaintState.Received ? one.EnterpriseId : chosenFirmId ?? suspects.Find(each => each.Likely)?.Id;
        var firm = id is null or NoFirm ? null : await sources.FindEnterprise(id, ct);
        var division = firm?.Division ?? one.Division;
        var checklist = firm is null ? null : (await checklists.FindChecklist(firm.Industry, division, day, ct))?.Form;
        var at = DispatchTask.CertificateCheckTime(day, db.Now);
        return new(
            suspects,
            firm?.Id,
            MatterOf(one.Kind, one.Text),
            one.Place.Contains(InformantMask.Hidden, StringComparison.Ordinal) ? "" : one.Place,
            NightWords().IsMatch(one.Text) ? "来件反映的问题发生在夜间，请夜间到场。" : "",
            day,
            one.OuterDueAt is { } last ? timetable.FeedbackBy(last, at) : null,
            await ListCandidates(division, firm?.Id, day, ct),
            checklist is null ? null : $"{checklist.Title}（{checklist.Items.Count}项）",
            [.. law.Matters(db.Today).Body.Matters.OrderBy(each => each.Element != one.Kind.Element()).Select(each => new CodeName(each.Code, each.Name))],
            one.State == ComplaintState.Received ? await FindRunning(firm?.Id, one.ReceivedAt, similar, ct) : null,
            await ComplaintProgress.FindLastVisit(db, firm?.Id, exceptTaskId: null, ct)
        );
    }

    private async Task<List<Suspect>> FindSuspects(Complaint one, List<Complaint> similar, CancellationToken ct)
    {
        var (complaintText, earlier) = (
            UserInput.NameKey(one.Place + one.Text),
            similar.Select(each => each.EnterpriseId).OfType<string>().CountBy(id => id).ToDictionary()
        );
        var pin = one is { Longitude: { } east, Latitude: { } north } ? new Coordinates(east, north) : (Coordinates?)null;
        var found = (
            from firm in await sources.AllEnterprises(ct)
            where firm.State != EnterpriseState.Closed
            let coreName = LegalForm().Replace(UserInput.NameKey(firm.Name), "")
            let named = coreName.Length >= MinNameLength && complaintText.Contains(coreName, StringComparison.Ordinal)
            let hinted = coreName.Length > MinNameLength
                && ListComplaints.CountyOf(firm.Division) == ListComplaints.CountyOf(one.Division)
                && complaintText.Contains(coreName[^MinNameLength..], StringComparison.Ordinal)
            let site = firm is { Longitude: { } x, Latitude: { } y } ? new Coordinates(x, y) : (Coordinates?)null
            let metres = pin is { } here && site is { } there ? here.MetresTo(there) : double.MaxValue
            let earlierCount = earlier.GetValueOrDefault(firm.Id)
            where named || hinted || earlierCount > 0 || metres <= NearMetres
            orderby named descending, earlierCount descending, hinted descending, metres
            select (
                Firm: firm,
                Named: named,
                Before: earlierCount,
                Why: string.Join(
                    '；',
                    new[]
                    {
                        named ? "来件提及其名称"
                        : hinted ? $"来件提到“{coreName[^MinNameLength..]}”"
                        : null,
                        metres <= NearMetres ? $"{Compass.ToWord(pin!.Value.DegreesTo(site!.Value))}方向{metres:0}米" : null,
                        earlierCount > 0 ? $"该地点此前有{earlierCount}件举报指向该单位" : null,
                    }.OfType<string>()
                )
            )
        ).ToList();
        var isFirstLikely = found.Count(each => each.Named) is var names && (names == 1 || (names == 0 && found.Count(each => each.Before > 0) == 1));
        return
        [
            .. found
                .Take(MaxSuspects)
                .Select((each, at) => new Suspect(each.Firm.Id, each.Firm.Name, each.Why, isFirstLikely && at == 0, each.Firm.Longitude, each.Firm.Latitude)),
        ];
    }

    private async Task<List<Candidate>> ListCandidates(string division, string? firm, DateOnly day, CancellationToken ct)
    {
        var recused = await db.LoadRecusalReasons(firm, ct);
        var free = (await officers.ListQualified(division, DispatchTask.CertificateCheckTime(day, db.Now), ct))
            .Where(each => !recused.ContainsKey(each.PersonId))
            .ToList();
        var ranked = await freest.Rank(free, division, day, ct);
        return ranked.ConvertAll(each => new Candidate(each.Officer.PersonId, each.Officer.Name, each.Officer.OrganisationName, each.Busy));
    }

    private async Task<Running?> FindRunning(string? firm, DateTimeOffset received, List<Complaint> similar, CancellationToken ct)
    {
        var same = similar.Where(each => each.EnterpriseId is null).Select(each => each.Id).ToList();
        // A visit that is over still answers what was reported before it.
        var visited = db.Clues.Where(clue => db.Tasks.Any(task => task.Id == clue.TaskId && task.ArrivedAt > received));
        var open = db.Clues.Where(clue => clue.State == ClueState.Registered || clue.State == ClueState.Verified || clue.State == ClueState.Inspecting);
        var other = await db.Set<Complaint>()
            .AsNoTracking()
            .Where(each => each.State == ComplaintState.Accepted || each.State == ComplaintState.Replied)
            .Where(each => visited.Any(clue => clue.Id == each.ClueId) || (each.State == ComplaintState.Accepted && open.Any(clue => clue.Id == each.ClueId)))
            .Where(each => firm == null ? same.Contains(each.Id) : each.EnterpriseId == firm)
            .OrderByDescending(each => each.ReceivedAt)
            .ThenBy(each => each.Id)
            .FirstOrDefaultAsync(ct);
        return other is null ? null : Running.Of(other);
    }

    [GeneratedRegex(@"[^，,。；;！!？?\n]+[，,。；;！!？?\n]*")]
    private static partial Regex Clause();

    [GeneratedRegex(@"\*\*\*|我|本人|其家|家里|家中|家住|住在|居住|楼上|楼下|隔壁|来电人|举报人|投诉人|诉求人|保密")]
    private static partial Regex SelfReference();

    [GeneratedRegex(
        @"^\s*(?:[^，,。；;\n]{1,12}?(?:反映|举报|投诉)称?[：:]|(?:市民|群众|来电人|诉求人|\*{3}|先生|女士){1,3}(?:来电)?反映(?!强烈|的)称?[，,]?)\s*(?=\S)"
    )]
    private static partial Regex Opening();

    [GeneratedRegex("夜|晚上|每晚|凌晨")]
    private static partial Regex NightWords();

    [GeneratedRegex("(股份|有限|责任)*公司$")]
    private static partial Regex LegalForm();
}
