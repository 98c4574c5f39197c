using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Handbook;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>当场处罚 (DOC27): every step of 办法30 art 68 in one action, begun from a clue with what its sealed record says.</summary>
[Issues(PaperCode.SpotPenaltyDecision, "SPOT-RECORD")]
internal sealed class DecideOnSpot(
    MattersDb db,
    CaseOrigin origin,
    CaseLaw law,
    SummaryLaw summary,
    IOfficers officers,
    Clocks clocks,
    TakeEffect effect,
    CaseServices services,
    Rulebook book,
    Statutes statutes,
    OneFine oneFine,
    IReceipts receipts,
    Jurisdiction jurisdiction
) : ICaseStep
{
    // A visit late in the evening may be decided after midnight. This project set the number.
    private const int NightHours = 6;

    /// <param name="SecondOfficerId">The officer beside the caller.</param>
    /// <param name="Facts">The act, as it was found on the spot.</param>
    /// <param name="Warning">警告.</param>
    /// <param name="CertificatesShown">Both showed their certificates.</param>
    /// <param name="RightsTold">Facts, penalty, basis and the right to state its case were told.</param>
    /// <param name="Statement">What the party said, or that it has nothing to say.</param>
    /// <param name="Finding">The officers' conclusion on the statement.</param>
    /// <param name="Receiver">Who was handed the decision.</param>
    /// <param name="RefusedToSign">He would not sign for it.</param>
    /// <param name="Fine">Yuan.</param>
    /// <param name="BasisKey">A basis of the catalogue, by its key; null where the two articles are typed.</param>
    /// <param name="Violated">The duty that was broken, e.g. 某条例第10条.</param>
    /// <param name="Basis">The article that punishes it.</param>
    /// <param name="Cash">Where the fine was taken on the spot.</param>
    internal sealed record Request(
        string SecondOfficerId,
        [FormField("违法事实", MaxLength = 2000)] string Facts,
        bool Warning,
        bool CertificatesShown,
        bool RightsTold,
        string Statement,
        string Finding,
        [FormField("签收人", MaxLength = 50)] string Receiver,
        bool RefusedToSign,
        Money? Fine = null,
        string? BasisKey = null,
        string? Violated = null,
        string? Basis = null,
        CashTaken? Cash = null
    )
    {
        /// <summary>The facts were established on site, and nothing that the party said against them remains to be checked.</summary>
        public bool FactsCertain { get; init; }

        /// <summary>The party as the officer enters it; null takes the party of the clue.</summary>
        public PartyInput? Party { get; init; }

        /// <summary>What the typed <see cref="Basis"/> provides for; required with it.</summary>
        public TypedPenalty? Provides { get; init; }

        /// <summary>The decree that published a typed 规章, e.g. 陕西省人民政府令第200号.</summary>
        [FormField("公布该规章的令号", MaxLength = 60, Optional = true)]
        public string? Decree { get; init; }

        /// <summary>Last Beijing day of the act, which chooses the law; null takes the clue's.</summary>
        public DateOnly? ActTo { get; init; }

        /// <summary>Why this act differs from one for which the party is fined in another case or penalty.</summary>
        [FormField(OneFine.Label, MaxLength = 500, Optional = true)]
        public string? AnotherAct { get; init; }
    }

    /// <param name="Ground">Why it is allowed.</param>
    /// <param name="ReceiptNo">Number of the finance office's receipt.</param>
    /// <param name="Note">The circumstances, unless the fine is small.</param>
    /// <param name="LandsOn">On the water: day of landing.</param>
    /// <param name="Obstacle">Only where the fine could hardly be collected later.</param>
    internal sealed record CashTaken(CashGround Ground, string ReceiptNo, string? Note = null, DateOnly? LandsOn = null, CashObstacle? Obstacle = null)
    {
        internal string DescribeCircumstances() => (Ground == CashGround.HardToCollect ? $"当事人{Obstacle!.Value.InChinese()}：" : "") + Note?.Trim();
    }

    /// <param name="Clue">What the clue and its record say.</param>
    /// <param name="Limits">The limits of the summary procedure in force today.</param>
    /// <param name="Bases">The catalogue's bases whose minimum fine is within the on-the-spot limit.</param>
    /// <param name="Colleagues">Who may be the second officer.</param>
    /// <param name="PenaltyId">The on-the-spot penalty already made for the clue; null if there is none.</param>
    /// <param name="TooLate">Why it is too late for an on-the-spot penalty; null if it is not.</param>
    internal sealed record Draft(
        CaseDraft Clue,
        SummaryLimits Limits,
        IReadOnlyList<LawCandidate> Bases,
        IReadOnlyList<DraftOfficer> Colleagues,
        string? PenaltyId,
        string? TooLate
    );

    internal sealed record Decided(string Id, string Number);

    public IEnumerable<RuleHeading> Conditions =>
        [
            .. Rules,
            .. SpotRules.CatalogueBasisRules,
            SpotRules.IsPublishedRule,
            SpotRules.NoHigherFine,
            SpotRules.NotFinedThere,
            .. OneFine.Rules,
            .. NamedOfficers.Rules,
        ];

    private Rule<SpotDraft>[] Rules =>
        [
            new("spot-late", "在检查的当天作出", "行政处罚法第五十一条、第五十二条", it => CheckSameDay(it.Draft, it.Stop)),
            .. SpotRules.RequestRules,
            new(
                "recusal-on-site",
                "当事人没有在现场申请回避",
                "行政处罚法第四十三条",
                async it =>
                    it.Draft.InspectionId is { } id
                    && (await db.Inspections.AsNoTracking().SingleAsync(each => each.Id == id, it.Stop)).Content.WithdrawalAsked,
                "现场检查笔录记载当事人申请回避，须由负责人决定，不能当场处罚。请提请立案，在案件中登记该申请。"
            ),
            .. SpotPartyRules.Rules.Select(rule =>
                rule.For<SpotDraft>(it => (it, ListBases(it.Draft).FirstOrDefault(each => each.Key == it.Ask.BasisKey)?.Range(null)?.Max))
            ),
            new(
                "spot-unproven",
                "已经制作现场检查笔录",
                "生态环境行政处罚办法第六十八条第二项",
                async it => !await FirstEvidence.HasFindings(db, it.Clue, it.Stop),
                "该线索尚无现场检查笔录，不能当场处罚。请先在检查任务中记录查明的事实并取证。"
            ),
            new(Jurisdiction.Code, Jurisdiction.Condition, Jurisdiction.Article, it =>
                jurisdiction.DescribeOutside(it.Clue, it.Draft.Place, it.Draft.Agency!) is { } outside
                    ? $"{outside}请将线索移送发生地的生态环境部门；如另有管辖的依据，请提请立案。"
                    : null
            ),
            new("party-incomplete", PaperHeading.PartyCondition, PaperHeading.Article, it => CheckPartyComplete(it.Party, it.SourceId, it.Stop)),
            new("agency-incomplete", PaperHeading.AgencyCondition, PaperHeading.Article, it => services.CheckAgency(it.Draft.Agency!, it.Stop)),
            new("limitation", "违法行为在追责期限内被发现", "行政处罚法第三十六条", it => law.CheckLimitation(it.Draft.ActTo, it.Draft.FoundOn, HarmDone.None)
                    is not { } lapsed
                    ? null
                : it.Ask.ActTo is null ? lapsed
                : Refusal.OfField(lapsed.Code, "actTo", $"{lapsed.Message}危害后果须回到线索，在“提出立案”时注明。")),
            new("days-differ", PenaltyRules.DaysAgree, "行政处罚法第三十六条、第三十七条", it =>
                law.CheckActEndDate(it.Ask.BasisKey?.Split('/')[0] ?? TypedBasis.Code, it.Ask.Facts, it.Draft.ActTo, it.Draft.FoundOn, HarmDone.None)
            )
            {
                Field = "actTo",
            },
            new(
                "exceedance-unproven",
                "不当场认定超标",
                "行政处罚法第五十一条",
                it => ElementLaw.Exceeds.IsMatch($"{it.Ask.Facts}。{ListBases(it.Draft).FirstOrDefault(each => each.Key == it.Ask.BasisKey)?.Title}"),
                "超标须由监测报告或经过审核的自动监测数据证明，不能当场认定。请提请立案；如处罚的不是超标行为，请勿在违法事实中认定超标。"
            )
            {
                Field = "facts",
            },
        ];

    public static void Map(RouteGroupBuilder clues)
    {
        clues
            .MapGet("/{clue}/spot-penalty", (string clue, DateOnly? actTo, DecideOnSpot act, CancellationToken ct) => act.ReadDraft(clue, actTo, ct))
            .Requires(Permission.InvestigateCases)
            .WithSummary("由线索预填的当场处罚内容");
        clues.MapPost("/{clue}/spot-penalty", Handle).Requires(Permission.InvestigateCases).WithSummary("作出当场处罚");
    }

    private static async Task<Outcome<Created<Decided>>> Handle(
        string clue,
        Request request,
        MattersDb db,
        DecideOnSpot act,
        Workflow<SpotPenalty> workflow,
        CancellationToken ct
    )
    {
        if (await db.Clues.SingleOrDefaultAsync(each => each.Id == clue, ct) is not { } found)
            return Refusal.NotFound;
        if (!(await act.BuildPenalty(found, request, ct)).Try(out var spot, out var why))
            return why;
        var work = workflow.BeginCreate(spot, "decide", "当场处罚", ct);
        if (await act.HandOver(spot, found, request, work) is { } refused)
        {
            await db.DiscardChanges();
            return refused;
        }
        await workflow.Commit(spot, work);
        return TypedResults.Created($"/api/spot-penalties/{spot.Id}", new Decided(spot.Id, spot.Number));
    }

    private async Task<Outcome<Draft>> ReadDraft(string clue, DateOnly? actTo, CancellationToken ct)
    {
        if (await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == clue, ct) is not { } found)
            return Refusal.NotFound;
        if (CheckNotFuture(actTo) is { } future)
            return future;
        var (draft, limits) = (await origin.BuildDraft(found, await db.ListVisitedWith(found, ct), actTo, ct), summary.On(db.Today));
        var others = (await officers.ListQualified(found.Division, db.Now, ct)).Where(each => !db.Caller.Is(each.PersonId));
        return new Draft(
            draft,
            limits,
            [.. ListBases(draft).Where(each => each.Range(null)!.Min <= limits.Organisation)],
            [.. others.Select(each => new DraftOfficer(each.PersonId, each.Name, each.CertificateNumber))],
            found.SpotPenaltyId ?? await db.Set<SpotPenalty>().Where(spot => spot.ClueId == clue).Select(spot => spot.Id).FirstOrDefaultAsync(ct),
            (await CheckSameDay(draft, ct))?.Message
        );
    }

    private Refusal? CheckNotFuture(DateOnly? actTo) => actTo > db.Today ? Refusal.OfField("act-days", "actTo", "违法行为终了日不能晚于今天，请核对。") : null;

    private async Task<Refusal?> CheckSameDay(CaseDraft draft, CancellationToken ct)
    {
        if (draft.InspectionId is not { } id)
            return null;
        var record = await db.Inspections.AsNoTracking().SingleAsync(each => each.Id == id, ct);
        var day = BeijingTime.DayOf(record.EndedAt ?? record.StartedAt);
        return day < BeijingTime.DayOf(db.Now.AddHours(-NightHours))
            ? Refusal.Of("spot-late", $"检查已于{BeijingTime.InChinese(day)}结束，不能再当场处罚（行政处罚法第五十一条、第五十二条）。请提请立案。")
            : null;
    }

    // The bases usable on the spot, where nobody can have a rule confirmed or calculate a cost or an investment.
    private IEnumerable<LawCandidate> ListBases(CaseDraft draft) =>
        draft
            .Causes.SelectMany(cause => WithoutAggravation(law.ListCandidates(cause.Code, draft.ActTo, db.Today, db.Caller.Division)))
            .Where(each => each.Trust != "memory" && each.ViolatedLaw.Length > 0 && each.Range(null) is not null)
            .Where(each => each.GetTier().Fine is not null || SpotRules.FindWarning(each) is not null)
            .DistinctBy(each => each.Key);

    /// <summary>The tiers that require no more aggravation than the first tier of their article, such as the tier for a citizen beside that for a
    /// unit.</summary>
    internal static IEnumerable<LawCandidate> WithoutAggravation(IReadOnlyList<LawCandidate> all) =>
        all.Where(each => each.Tier?.If is not { } asked || all.Any(first => first.Key == each.Row() && first.Tier?.If == asked));

    private LawChoice BuildLawChoice(LawCandidate basis, CaseDraft draft, string division) =>
        new(basis, law.ListCandidates(basis.Code, draft.ActTo, db.Today), "", "", db.Now)
        {
            NamesEarlierDuty = !basis.InForceOnActDay,
            Power = law.FindPowerDocument(basis, division, db.Today),
        };

    private async Task<Outcome<SpotPenalty>> BuildPenalty(Clue clue, Request request, CancellationToken ct)
    {
        if (CheckNotFuture(request.ActTo) is { } future)
            return future;
        var (draft, today) = (await origin.BuildDraft(clue, await db.ListVisitedWith(clue, ct), request.ActTo, ct), db.Today);
        var party = draft.Party;
        if (request.Party is { } entered && !entered.Read(draft.Party).Try(out party, out var faulty))
            return faulty;
        var sourceId = party.MatchesSource(draft.Party) ? draft.SourceId : null;
        var limits = summary.On(today);
        if (draft.Agency is null)
            return SpotCases.NoAgency;
        var namedOfficers = new NamedOfficers(db, officers, [db.Caller.PersonId, request.SecondOfficerId], clue.Division, clue.EnterpriseId, ct)
        {
            OnTheSpot = true,
        };
        var spotDraft = new SpotDraft(request, draft, party, sourceId, limits, today, clue, ct);
        if ((FormFields.Validate(request) ?? await Rules.Check(spotDraft)) is { } unfit)
            return unfit;
        if (!ResolveArticles(request, draft, party, clue.Division).Try(out var articles, out var why))
            return why;
        if (await NamedOfficers.Rules.Check(namedOfficers) is { } barred)
            return barred;
        var basis = ListBases(draft).FirstOrDefault(each => each.Key == request.BasisKey);
        var betterFit = HigherFine.FindBetterFit(book, law, request.Facts, draft.ActTo, party, clue.Division);
        if (await SpotRules.NoHigherFine.Check((betterFit?.Code == basis?.Code ? null : betterFit, request.Fine)) is { } lower)
            return lower;
        if (request.Fine is not null)
        {
            var typed = new LawCandidate(
                "",
                "",
                "",
                ValidFrom: null,
                ValidTo: null,
                articles.Violated,
                articles.Basis,
                FineMin: null,
                FineMax: null,
                "",
                "",
                HearingPossible: false,
                InForceOnActDay: true,
                ""
            );
            var act = new Violation(
                1,
                basis?.Code ?? TypedBasis.Code,
                basis?.Name ?? $"违反{CaseText.FormatArticle(articles.Violated)}",
                request.Facts,
                draft.Place,
                draft.ActTo,
                draft.ActTo,
                today,
                HarmDone.None
            )
            {
                Law = new(basis ?? typed, [], "", "", db.Now),
            };
            // A second penalty for the clue itself is refused by the clue.
            var duplicates = await oneFine.FindDuplicates(party, sourceId, [act], other => other.ClueId != clue.Id, ct);
            var unexplained = UserInput.Optional(request.AnotherAct) is null ? duplicates : [];
            if ((await SpotRules.NotFinedThere.Check(duplicates) ?? await OneFine.Rules.Check(unexplained)) is { } twice)
                return twice;
        }
        return new SpotPenalty
        {
            Id = NewId.Make(),
            Division = clue.Division,
            EnterpriseId = sourceId,
            ClueId = clue.Id,
            ClueNumber = clue.Number,
            PartyName = party.Name,
            Party = draft.Party.Revise(party, $"当场处罚时填写（{db.Caller.Name}）", db.Now),
            Place = draft.Place,
            Facts =
                request.ActTo < today
                    ? $"{Passages.WithFullStop(request.Facts.Trim())}该行为终了于{BeijingTime.InChinese(draft.ActTo)}。"
                    : request.Facts.Trim(),
            Violated = articles.Violated,
            Basis = articles.Basis,
            CauseName = basis?.Name,
            Warning = request.Warning,
            Fine = request.Fine,
            Officers = await namedOfficers.BuildRoles(),
            Statement = $"{Passages.WithFullStop(request.Statement)}复核意见：{Passages.WithFullStop(request.Finding)}",
            DecidedAt = db.Now,
            Cash = request.Cash is { } cash ? new(cash.Ground, cash.DescribeCircumstances(), cash.ReceiptNo.Trim()) { LandsOn = cash.LandsOn } : null,
            Payments = request.Cash is { } paid ? [new(today, request.Fine!.Value, Money.Zero, paid.ReceiptNo.Trim(), "当场收缴", db.Caller.Name)] : [],
        };
    }

    private async Task<Refusal?> HandOver(SpotPenalty spot, Clue clue, Request request, UnitOfWork work)
    {
        if (spot.Cash is { } taken && await receipts.Claim(taken.ReceiptNo, spot.Id, "cash", work.Cancellation) is { } twice)
            return twice;
        var receiver = request.Receiver.Trim();
        var draft = await origin.BuildDraft(clue, await db.ListVisitedWith(clue, work.Cancellation), request.ActTo, work.Cancellation);
        work.OfferToFile(draft.Party, spot.Party, spot.EnterpriseId, spot.Id);
        var choice = request.BasisKey is null ? null : BuildLawChoice(ListBases(draft).First(each => each.Key == request.BasisKey), draft, clue.Division);
        var decision = await work.Issue(PaperCode.SpotPenaltyDecision, head =>
            services.Quotation.InsertQuotes(
                spot.Party.ApplyFormOfAddress(SpotPapers.DecisionBlocks(spot, choice, draft.ActTo, head, request.RefusedToSign, clocks.Limits(work.Today))),
                spot.Violated,
                spot.Basis,
                Statutes.DayFor(draft.ActTo, choice?.Chosen.ValidFrom, choice?.Chosen.ValidTo),
                choice?.FindViolatedBasis() is { InForceOnActDay: true } ? draft.ActTo : null
            )
        );
        (spot.Number, spot.PaperId) = (decision.Number!, decision.Id);
        var record = await work.Issue("SPOT-RECORD", _ => SpotPapers.Record(spot, receiver, request.RefusedToSign));
        string[] names = [.. spot.Officers.Select(each => each.Name)];
        decision.Service = new(
            ServiceMethod.Direct,
            receiver,
            ReceiverRelation: null,
            work.Today,
            names,
            Witness: null,
            request.RefusedToSign ? "拒绝签收" : null,
            ProofFileId: null,
            record.Id,
            work.Now,
            work.Caller.Name
        )
        {
            Place = spot.Place,
        };
        var owner = new ClockOwner(SummaryModule.StateMachine.Type, spot.Id, spot.Division);
        await clocks.Start(owner, "summary_filing", work.Today, paperId: null, lawOn: null, work.Cancellation);
        if (spot.Cash is { } cash)
            await clocks.Start(owner, "cash_handover", cash.LandsOn ?? work.Today, paperId: null, lawOn: null, work.Cancellation);
        else if (spot.Fine is not null)
            await clocks.Start(owner, "pay_fine", work.Today, decision.Id, lawOn: null, work.Cancellation);
        if (await effect.Execute(spot, new(spot.Version), work) is { } why)
            return why;
        work.AddHistory($"当场处罚：{CaseText.PenaltyLine(spot.Penalty())}{(spot.Cash is null ? "" : "，当场收缴")}").AttachDigest(decision.DocxSha256);
        string?[] reasons =
        [
            choice is null ? $"自填依据规定的处罚：{request.Provides!.InWords()}" : null,
            choice is null && UserInput.Optional(request.Decree) is { } decree ? $"公布该规章的令号：{decree}" : null,
            UserInput.Optional(request.AnotherAct) is { } another ? $"{OneFine.Label}：{another}" : null,
        ];
        if (string.Join('；', reasons.OfType<string>()) is { Length: > 0 } reasonText)
            work.WithReason(reasonText);
        // One act is fined once (处罚法 art 29), however many clues spoke of it.
        foreach (var each in (await db.ListVisitedWith(clue, work.Cancellation)).Prepend(clue))
            if (await work.RunAction<Clue, PunishOnSpot, PunishOnSpot.Decided>(each, new(spot.Id, spot.Number, $"/spot-penalties/{spot.Id}")) is { } open)
                return open;
        return null;
    }

    private async Task<Refusal?> CheckPartyComplete(Party party, string? enterpriseId, CancellationToken ct) =>
        party.Form is not null
            ? PaperHeading.CheckParty(party, "请在本页补全。", path: null)
                ?? await services.CheckNotPlantName(party, enterpriseId, "", $"/sources/{enterpriseId}?edit=basic", ct)
        : enterpriseId is null ? PaperHeading.CheckParty(party, "如当事人是公民，请在本页补全；如为单位，请按普通程序立案后补正当事人信息。", path: null)
        : PaperHeading.CheckParty(party, "请监控中心或监管科室先在企业档案中补全。", $"/sources/{enterpriseId}?edit=basic")
            ?? await services.CheckNotPlantName(party, enterpriseId, "", $"/sources/{enterpriseId}?edit=basic", ct);

    private Outcome<(string Violated, string Basis)> ResolveArticles(Request request, CaseDraft draft, Party party, string division)
    {
        if (request.BasisKey is null)
            return ParseTypedArticles(request, draft.ActTo);
        if (ListBases(draft).FirstOrDefault(each => each.Key == request.BasisKey) is not { } basis)
            return Refusal.OfField("no-basis", "basisKey", "该项依据不能用于当场处罚，请重新选择（行政处罚法第五十一条）。");
        var choice = BuildLawChoice(basis, draft, division);
        var compared = OldOrLighter.Compare(choice, choice.Candidates, party, defied: false, db.Today, SpotRules.ToImposed(request.Fine, request.Warning));
        var applied = new AppliedBasis(choice, party, compared, law.CheckOwnPower(basis, draft.Agency!.Division, db.Today))
        {
            Fine = request.Fine,
            Unassigned = law.CheckAssignment(basis, division, db.Today),
            TextChanged = law.CheckTexts(basis, draft.ActTo, db.Today),
        };
        return SpotRules.CatalogueBasisRules.FindFirstRefusal((applied, request.Warning)) is { } unlawful
            ? unlawful
            : (choice.FindViolatedBasis().ViolatedLaw, basis.PenaltyLaw);
    }

    // The form shows both articles in one field.
    private Outcome<(string Violated, string Basis)> ParseTypedArticles(Request request, DateOnly actDay)
    {
        List<Refusal> faults = [];
        var duty = TypedBasis.ReadCitations(faults, "basis", "违反的条款", request.Violated ?? "", actDay, statutes);
        var penalty = TypedBasis.ReadPenaltyCitations(faults, "basis", request.Basis ?? "", actDay, book.Causes(db.Today), statutes);
        var tier = (request.Provides ?? new()).ToTier(faults, "provides");
        if (faults.Count == 0 && SourcesOfLaw.CheckProvides(penalty, tier, actDay, statutes) is { } unprovided)
            faults.Add("basis", unprovided);
        if (faults.Join() is { } refusal)
            return refusal with { Code = "no-basis" };
        if (SpotRules.IsPublishedRule.CheckNow((SourcesOfLaw.FindUnprovenRule(penalty, statutes), request.Decree)) is { } unpublished)
            return unpublished;
        var basis = TypedBasis.BuildCandidate("", duty, penalty, tier);
        return (law.CheckTexts(basis, actDay, db.Today) ?? SpotRules.PenaltyRangeRules.FindFirstRefusal((basis, request.Fine, request.Warning))) is { } unlawful
            ? unlawful
            : (basis.ViolatedLaw, basis.PenaltyLaw);
    }
}
