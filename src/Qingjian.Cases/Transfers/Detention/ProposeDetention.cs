using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Aggravation = Qingjian.Judgement.Causes.Aggravation;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>提请移送行政拘留: proposes the transfer on a ground of the law in force on the day of the act, if the act is no crime and the penalty is decided
/// (拘留办法 art 2).</summary>
internal sealed class ProposeDetention(CaseServices services, TransferLaw law, CaseLaw causes, DetentionRules rules, FileStore files)
    : CaseAction<ProposeDetention.Request>(services)
{
    /// <param name="Ground">Code of one of the case's grounds.</param>
    internal sealed record Request(
        long Version,
        [FormField("移送依据", From = TransferFact.DetentionGround)] string Ground,
        [FormField<DetentionTransfer>(From = TransferFact.Persons)] string Persons,
        [FormField("经核查尚不构成犯罪", Optional = true)] bool NoCrime
    ) : IRequest
    {
        [FormField("结案后移送的理由", Optional = true, MaxLength = 500, Hint = "上级责令移送时，填写机关和文号")]
        public string? Late { get; init; }

        /// <summary>Required where the ground depends on an aggravation that the case has not found.</summary>
        [FormField("情节严重或造成后果的事实", Optional = true, MaxLength = 1000)]
        public string? Circumstances { get; init; }

        [FormField(DetainedPersons.ProofLabel, Optional = true, Hint = DetainedPersons.ProofHint)]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    /// <param name="Fits">The catalogue assigns the case's cause to this ground.</param>
    /// <param name="NeedsProof">The ground depends on an aggravation that the case has not found.</param>
    internal sealed record Choice(string Code, string Name, string Basis, string? Term, bool Fits, bool NeedsProof);

    public static void Map(RouteGroupBuilder cases) =>
        cases.MapGet("/{id}/detention-grounds", ListChoices).Requires(Permission.ReadCases).WithSummary("可选的行政拘留移送事由");

    // A higher bureau may order the transfer at any time (拘留办法 art 17).
    protected override bool AfterArchive => true;

    protected override Task<bool> IsOffered(CaseWork work) =>
        Task.FromResult(work.Case.State != CaseState.Closed || (work.Case.Decision is { NoPenalty: false } && ListGrounds(law, causes, work.Case).Any()));

    protected override Rule<CaseWork>[] Rules =>
        [
            .. CaseRules.Officers,
            new(
                "transfer-open",
                "尚未移送行政拘留",
                "",
                async it => (await it.SubProcedures()).Any(procedure => procedure is DetentionTransfer earlier && earlier.IsStanding()),
                "本案已有行政拘留移送，请在该移送中继续办理。"
            ),
            .. rules.OfCase,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-ground",
                "按行为发生时的法律应当拘留",
                $"{TransferLaw.PenaltyMeasures}第十七条",
                it => FindGround(it.Case, it.Request) is null,
                "本案的案由在行为发生时不属于这一情形；依法应当拘留的才移送。"
            )
            {
                Field = "ground",
            },
            new("no-order-refused", "以拒不执行为条件的，已经责令并经复查", "", it =>
                FindGround(it.Case, it.Request) is { AfterOrder: true } ground && !it.Case.HasDefiedOrder()
                    ? $"须先送达责令文书，并经复查发现拒不执行（{CaseText.FormatArticle(ground.Source)}）。"
                    : null
            )
            {
                Field = "ground",
            },
            new(
                "is-crime",
                "经核查尚不构成犯罪",
                $"{TransferLaw.DetentionMeasures}第二条",
                it => !it.Request.NoCrime,
                "尚不构成犯罪的才移送行政拘留。如涉嫌犯罪，请移送涉嫌犯罪。"
            )
            {
                Field = "noCrime",
            },
            new(
                "after-closing",
                "结案以后移送的，写明理由",
                $"{TransferLaw.DetentionMeasures}第十七条",
                it => it.Case.State == CaseState.Closed && string.IsNullOrWhiteSpace(it.Request.Late),
                "本案已结案。请填写结案后移送的理由；如系上级责令移送，请填写机关和文号。"
            )
            {
                Field = "late",
            },
            new("ground-unfounded", "以情节严重等为条件的，处罚没有按一般情形作出", "", it =>
                FindGround(it.Case, it.Request) is { Unfound: { } aggravation } ground && IsFinedWithout(it.Case, ground, it.Today)
                    ? $"{CaseText.FormatArticle(ground.Source)}的拘留以“{aggravation.InChinese()}”为条件，而本案选定的是不具有该情节的一档罚款，不能移送。"
                    : null
            )
            {
                Field = "ground",
            },
            new("ground-unproven", "以情节严重等为条件而案卷未认定的，写明事实并附证据", "行政处罚法第四十条", it =>
                FindGround(it.Case, it.Request) is { Unfound: { } aggravation }
                && (string.IsNullOrWhiteSpace(it.Request.Circumstances) || it.Request.FileIds is null or [])
                    ? $"该情形以“{aggravation.InChinese()}”为条件，案卷中尚未认定。请填写相应事实并上传证据，交法制审核。"
                    : null
            )
            {
                Field = "circumstances",
            },
            new(
                "returned-unchanged",
                "公安机关退回后再次移送的，附有新的证据",
                $"{TransferLaw.DetentionMeasures}第十五条",
                async it => it.Request.FileIds is null or [] && await WasReturned(it.Work, FindGround(it.Case, it.Request)!),
                "公安机关已经退回本案的同一移送。如取得新证据，请上传后再提请；如无新证据，应当结案。"
            )
            {
                Field = "fileIds",
            },
            DetainedPersons.AreOnFile.For<CaseRequest<Request>>(it => (it.Work, it.Request.Persons, it.Request.FileIds)),
        ];

    private DetentionGround? FindGround(Case caseFile, Request request) =>
        ListGrounds(law, causes, caseFile).FirstOrDefault(each => each.Code == request.Ground);

    private static async Task<bool> WasReturned(CaseWork work, DetentionGround ground) =>
        (await work.SubProcedures()).OfType<DetentionTransfer>().Any(earlier => earlier.State == DetentionState.Returned && earlier.Ground == ground.Name);

    // Whether the article has a tier of fines for the aggravation that the ground needs, and the officers chose another.
    private bool IsFinedWithout(Case caseFile, DetentionGround ground, DateOnly today) =>
        ListViolations(caseFile, ground)
            .TrueForAll(one =>
                ground.Unfound != Aggravation.Other && causes.FindChosenRow(one, today)?.Basis.Tiers.Any(tier => tier.If == ground.Unfound) == true
            );

    private List<Violation> ListViolations(Case caseFile, DetentionGround ground) =>
        [.. caseFile.PunishedViolations(caseFile.Decision?.Penalty).Where(one => law.ListGrounds(one, causes).Any(each => each.Code == ground.Code))];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        var caseFile = work.Case;
        var ground = FindGround(caseFile, request)!;
        var basis = CaseText.FormatArticle(ground.Source);
        var facts = CaseViolations.FactsOf(ListViolations(caseFile, ground));
        var procedure = new DetentionTransfer
        {
            Sender = caseFile.Agency.Name,
            Facts = UserInput.Optional(request.Circumstances) is { } circumstances ? Passages.WithFullStop(facts) + circumstances : facts,
            Ground = ground.Name,
            Basis = basis,
            Term = ground.Detention,
            Persons = request.Persons.Trim(),
            Enclosures = [.. uploads.Select(file => Enclosure.Of(TransferMaterial.Evidence, file))],
        };
        work.AddHistory("提请移送行政拘留", UserInput.Optional(request.Late));
        work.Create(procedure, "propose", $"提请移送行政拘留，依据{basis}");
        return null;
    }

    public static IEnumerable<DetentionGround> ListGrounds(TransferLaw law, CaseLaw causes, Case caseFile) =>
        caseFile
            .PunishedViolations(caseFile.Decision?.Penalty)
            .SelectMany(one => law.ListGrounds(one, causes))
            .OrderBy(ground => ground.Unfound is not null)
            .DistinctBy(ground => ground.Code)
            .OrderBy(ground => ground.Causes is [])
            .ThenBy(ground => ground.AfterOrder && !caseFile.HasDefiedOrder());

    private static async Task<Outcome<List<Choice>>> ListChoices(string id, MattersDb db, TransferLaw law, CaseLaw causes, CancellationToken ct) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } caseFile
            ? ListGrounds(law, causes, caseFile)
                .Select(g => new Choice(g.Code, g.Name, CaseText.FormatArticle(g.Source), g.Detention, g.Causes is not [], g.Unfound is not null))
                .ToList()
            : Refusal.NotFound;
}
