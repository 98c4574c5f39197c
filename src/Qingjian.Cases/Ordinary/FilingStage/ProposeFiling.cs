using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>提请立案 (办法30 arts 18, 19): a case is made of a clue and its inspection; party, facts, officers and evidence are taken over, not typed
/// again.</summary>
internal sealed class ProposeFiling(
    MattersDb db,
    CaseOrigin origin,
    CaseLaw law,
    IOfficers officers,
    Clocks clocks,
    NewCase newCase,
    LinkedCases linked,
    UnitHeads heads,
    OneFine oneFine,
    Jurisdiction jurisdiction,
    FileStore files
) : ICaseStep
{
    public static readonly Refusal NoAgency = Refusal.Of("no-agency", "未找到本区域的执法机关，请先在“机构”中登记生态环境局。");

    /// <param name="CauseCode">V-code of the catalogue, or <c>typed</c> with a typed basis.</param>
    /// <param name="Conditions">The four conditions of art 19.</param>
    /// <param name="SecondOfficerId">Second officer, where the inspection does not name one.</param>
    /// <param name="Facts">Facts as worded for the case; null takes the record's.</param>
    /// <param name="ActFrom">First day of the act; null takes the clue's.</param>
    /// <param name="ActTo">Last day of the act; null takes the clue's.</param>
    internal sealed record Request(
        string CauseCode,
        [FormField("立案理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason,
        FilingConditions Conditions,
        string? SecondOfficerId,
        string? Facts,
        DateOnly? ActFrom,
        DateOnly? ActTo
    ) : IPicksCause
    {
        /// <summary>Whether the local branch files the case in its own name rather than in its bureau's.</summary>
        public bool OwnName { get; init; }

        /// <summary>Null takes the party from the register or the record, and leaves its kind unspecified.</summary>
        public PartyInput? Party { get; init; }

        /// <inheritdoc/>
        public string? CauseKey { get; init; }

        /// <summary>A tier of the cause. It becomes the basis of the case, unless the laws must be compared or something found out first.</summary>
        public string? BasisKey { get; init; }

        /// <inheritdoc/>
        public TypedBasis? TypedBasis { get; init; }

        /// <summary>The responsible persons who each get a case of their own with this filing (双罚).</summary>
        public ResponsibleChoice? Responsible { get; init; }

        /// <summary>Why this is a different act from the cases that the preview lists as likely duplicates.</summary>
        [FormField(OneFine.Label, MaxLength = 500, Optional = true)]
        public string? AnotherAct { get; init; }

        /// <summary>Stored files that show the act, for a clue that has no record, data or attachment.</summary>
        public IReadOnlyList<string>? EvidenceFileIds { get; init; }

        /// <inheritdoc cref="Filing.Jurisdiction"/>
        [FormField(Law.Jurisdiction.Label, Optional = true)]
        public string? Jurisdiction { get; init; }
    }

    private sealed record Proposed(Request Ask, CaseDraft Draft, DateOnly Today);

    private static readonly Rule<Proposed>[] Rules =
    [
        FilingRules.Conditions.For<Proposed>(it => it.Ask.Conditions),
        FilingRules.ActDays.For<Proposed>(it => (it.Ask.ActFrom ?? it.Draft.ActFrom, it.Ask.ActTo ?? it.Draft.ActTo, it.Today)),
        new("facts-missing", "写明案情", "", it => it.Draft.Facts.Length == 0 && string.IsNullOrWhiteSpace(it.Ask.Facts), "请填写案情。") { Field = "facts" },
        new(
            "no-own-name",
            "以派出机构自己的名义立案的，它依法具有处罚权",
            "生态环境法典第五十三条",
            it => it.Ask.OwnName && it.Draft.Branch is null,
            "只有登记在册的派出机构，才能依照生态环境法典第五十三条自该法施行之日起以自己的名义处罚。请以市局的名义立案。"
        )
        {
            Field = "ownName",
        },
    ];

    public IEnumerable<RuleHeading> Conditions =>
        [
            .. Rules,
            BasisRules.FitsParty,
            FilingRules.InTime,
            LongerLimitation.NotDenied,
            FilingRules.InOwnArea,
            FirstEvidence.OnFile,
            FilingRules.FinedOnce,
            .. OneFine.Rules,
            .. NamedOfficers.Rules,
        ];

    public static void Map(RouteGroupBuilder clues)
    {
        clues.MapGet("/{clue}/case-draft", GetDraft).Requires(Permission.InvestigateCases).WithSummary("由线索预填的立案内容");
        clues.MapPost("/{clue}/case", Handle).Requires(Permission.InvestigateCases).WithSummary("由线索提请立案");
    }

    private static async Task<Outcome<CaseDraft>> GetDraft(string clue, MattersDb db, CaseOrigin origin, CancellationToken ct) =>
        await db.Clues.AsNoTracking().SingleOrDefaultAsync(c => c.Id == clue, ct) is { } found
            ? await origin.BuildDraft(found, await db.ListConfirmedWith(found, ct), ct)
            : Refusal.NotFound;

    private static async Task<Outcome<Created<CaseDone>>> Handle(
        string clue,
        Request request,
        ProposeFiling filing,
        Workflow<Clue> workflow,
        CancellationToken ct
    )
    {
        var into = new OpenCase.Into((from, work) => filing.CreateCase(from, request, work));
        if (!(await workflow.RunForUser<OpenCase, OpenCase.Into>(clue, into, ct)).Try(out var done, out var problem))
            return problem;
        var caseFile = done.Work.Created.OfType<Case>().Single(each => each.ClueId == clue);
        return TypedResults.Created($"/api/cases/{caseFile.Id}", CaseDone.Of(caseFile, done.Work));
    }

    // Creates the case of a clue, as part of the action on that clue.
    private async Task<Outcome<string>> CreateCase(Clue entity, Request request, UnitOfWork work)
    {
        var relatedClues = await origin.ListRelatedClues(entity, request.ActFrom, request.ActTo, work.Cancellation);
        var draft = await origin.BuildDraft(entity, relatedClues, work.Cancellation);
        if ((FormFields.Validate(request) ?? await Rules.Check(new(request, draft, work.Today))) is { } why)
            return why;
        var party = draft.Party;
        if (request.Party is { } entered && !entered.Read(draft.Party).Try(out party, out why))
            return why;
        if ((request.OwnName ? draft.Branch : draft.Agency) is not { } agency)
            return NoAgency;
        var caseFile = newCase.BuildCase(entity, draft, request, party, agency, []);
        if (!newCase.ApplyCauseAndBasis(caseFile, request).Try(out var openBasisNote, out why))
            return why;
        var one = caseFile.Violations()[0];
        IReadOnlyList<string?> ids =
            draft.Officers.Count >= 2 && request.SecondOfficerId is null
                ? [.. draft.Officers.Take(2).Select(o => o.PersonId)]
                : [work.Caller.PersonId, request.SecondOfficerId];
        var outside = jurisdiction.DescribeOutside(entity, caseFile.Place, agency);
        var namedOfficers = new NamedOfficers(db, officers, ids, entity.Division, entity.EnterpriseId, work.Cancellation);
        if (
            (
                await FilingRules.InTime.Check((law, one))
                ?? await LongerLimitation.NotDenied.Check((law, one))
                ?? await FilingRules.InOwnArea.Check((outside, request.Jurisdiction))
                ?? await FilingRules.FinedOnce.Check((db, entity.ThreadId, one, null, work.Cancellation))
                ?? await NamedOfficers.Rules.Check(namedOfficers)
                ?? await OneFine.Rules.Check(await oneFine.RecordExplanation(caseFile, request.AnotherAct, work.Cancellation))
            ) is
            { } ruleRefusal
        )
            return ruleRefusal;
        var gathered = await origin.GatherEvidence(entity, relatedClues, caseFile, work.Cancellation);
        if (!(await FirstEvidence.AddUploads(db, files, caseFile, gathered, request.EvidenceFileIds, work)).Try(out var evidence, out why))
            return why;
        if (await FirstEvidence.OnFile.Check((db, entity, evidence, work.Cancellation)) is { } unproven)
            return unproven;

        var id = caseFile.Id;
        caseFile.Filing = caseFile.Filing with { Jurisdiction = outside is null ? null : UserInput.Optional(request.Jurisdiction) };
        caseFile.Roles = await namedOfficers.BuildRoles();
        db.Add(caseFile);
        work.OfferToFile(draft.Party, party, caseFile.EnterpriseId, id);
        foreach (var other in relatedClues)
            if (await work.RunAction<Clue, OpenCase, OpenCase.Into>(other, new((_, _) => Task.FromResult<Outcome<string>>(id))) is { } clueRefusal)
                return clueRefusal;
        db.AddRange(evidence);
        List<string?> taskIds = [.. relatedClues.Prepend(entity).Select(each => each.TaskId)];
        if ((await CaseProblems.LinkToCase(db, caseFile, taskIds, work) ?? await CaseTasks.TakeOver(db, taskIds, work)) is { } takeoverRefusal)
            return takeoverRefusal;
        await clocks.Start(new("case", id, caseFile.Division), "case_filing", entity.FilingFrom, paperId: null, lawOn: null, work.Cancellation);
        if (entity.FilingExtendedOn is { } extended)
            await clocks.Extend(id, "case_filing", "机关负责人", entity.FilingExtensionReason ?? "", extended, work.Cancellation);
        caseFile.RecordAction(work.Now, await clocks.FindRunning(id, work.Cancellation));
        if (await linked.OpenAtFiling(caseFile, request.Responsible, work.WithReason(request.Reason)) is { } linkRefusal)
            return linkRefusal;
        var line =
            caseFile.HasTypedBasis() ? $"提请立案{TypedBasis.Mark}"
            : openBasisNote.Length > 0 ? $"提请立案（{openBasisNote.TrimEnd('。')}）"
            : "提请立案";
        work.Create(caseFile, "propose-filing", line, new { clue = entity.Id, caseFile.CauseCode });
        await heads.AskForNew(work);
        return id;
    }
}
