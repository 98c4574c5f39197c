using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>提请查封扣押 (查封办法 art 4, 强制法 art 23): requires a ground in today's law that the file does not contradict, covers only items related to the
/// act, and never seizes an item twice.</summary>
internal sealed class ProposeSeizure(CaseServices services, MeasureLaw law, SeizureLaw facts, FileStore files) : CaseAction<ProposeSeizure.Request>(services)
{
    /// <summary>Fields whose absence a rule refuses with its article are declared optional.</summary>
    /// <param name="GroundId">A ground of <c>law/measures</c>.</param>
    internal sealed record Request(
        [FormField("措施", Usual = SeizureKind.Sealing)] SeizureKind Kind,
        [FormField("法定情形", Optional = true)] string GroundId,
        [FormField<Seizure>(Hint = "符合该情形的事实，写入决定书", From = CaseFact.AllFacts)] string Reason,
        [FormField("清单", Optional = true, From = MeasureFact.FirstThing)] IReadOnlyList<HeldThing> Things,
        [FormField("清单所列均与违法行为有关", Optional = true)] bool Related,
        [FormField("已核实，均未被其他国家机关查封", Optional = true)] bool NotSeizedElsewhere,
        long Version
    ) : IRequest, IHasReason
    {
        [FormField("已核实，清单中没有公民个人及其所扶养家属的生活必需品", Optional = true)]
        public bool NoNecessities { get; init; }

        [FormField("案情重大或社会影响较大（须集体审议）", Optional = true)]
        public bool Major { get; init; }

        [FormField("证明该情形的证据", Optional = true, Hint = "案由本身不属于所选情形时，须选择证据或上传材料，并经法制审核")]
        public IReadOnlyList<string>? EvidenceIds { get; init; }

        [FormField("证明该情形的其他材料", Optional = true)]
        public IReadOnlyList<string>? FileIds { get; init; }

        internal bool GivesProof() => EvidenceIds is [_, ..] || FileIds is [_, ..];
    }

    /// <param name="NeedsProof">The file does not show the ground by itself.</param>
    internal sealed record OfferedGround(MeasureGround Ground, bool NeedsProof);

    /// <summary>Lists today's grounds that the file does not contradict, first those that it shows.</summary>
    public static Outcome<List<OfferedGround>> ListOffered([ById<MattersDb>] Case caseFile, MattersDb db, MeasureLaw law, SeizureLaw facts)
    {
        var offered =
            from ground in law.On(db.Today).Grounds
            where ground.Measure == GroundFor.Seizure
            let fit = facts.On(db.Today).Compare(ground.Id, caseFile)
            where fit != SeizureGroundFit.Contradicted
            orderby fit
            select new OfferedGround(ground, NeedsProof: fit == SeizureGroundFit.Silent);
        return offered.ToList();
    }

    protected override Rule<CaseWork>[] Rules =>
        [CaseRules.AgainstFirm, .. CaseRules.Officers, EntrustedOfficers.MayNotSeize, ReleaseCall.CaseStands with { Hides = true }, SeizureRules.StillNeeded];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-ground",
                "有法定情形",
                "查封扣押办法第四条",
                it => law.On(it.Today).Find(GroundFor.Seizure, it.Request.GroundId) is null,
                "查封、扣押须有法定情形，请从列表中选择。"
            )
            {
                Field = "groundId",
            },
            .. SeizureRules
                .BuildGroundRules(facts)
                .Select(rule => rule.For<CaseRequest<Request>>(it => new IntendedSeizure(it.Work, it.Request.GroundId, it.Request.GivesProof()))),
            new(
                "ground-unproven",
                "案由本身不属于所选情形的，指明证明该情形的证据",
                "查封扣押办法第九条",
                it => IsFileSilent(it.Work, it.Request) && !it.Request.GivesProof(),
                "本案的案由本身不属于所选情形。请选择或上传证明该情形的证据，提请后由法制审核人员审核。"
            )
            {
                Field = "evidenceIds",
            },
            new(
                "ground-unproven",
                "调查中止期间查封、扣押的，有仍须立即实施的证明",
                "行政强制法第二十七条",
                it => it.Case.State == CaseState.Suspended && it.Request.FileIds is not [_, ..],
                "本案调查已经中止，而查封、扣押后应当及时查清事实。请先“恢复调查”；如确须立即实施，请上传证明材料，提请后由法制审核人员审核。"
            )
            {
                Field = "fileIds",
            },
            new(
                "ground-unproven",
                "所选的证据在案卷中，能够证明违法行为",
                "",
                async it => (await ListNamedEvidence(it.Work, it.Request)).Count < (it.Request.EvidenceIds ?? []).Distinct().Count(),
                "所选的证据不在案卷中、已被排除，或只是举报、许可证等背景材料。请重新选择。"
            )
            {
                Field = "evidenceIds",
            },
            new("no-things", "列明查封、扣押的场所、设施或财物", "行政强制法第二十四条", it => ValidateThings(it.Request).Fault()),
            new("not-seizable", "属于依法可以查封、扣押的类别", "", it =>
                law.On(it.Today) is var rules
                && ValidateThings(it.Request).Result().Find(thing => thing.Sort is null || !rules.SeizableSorts.Contains(thing.Sort)) is { } unseizable
                    ? $"依据{CaseText.FormatArticle(rules.SeizureBasis)}，只能查封、扣押{string.Join("、", rules.SeizableSorts)}，请核对“{unseizable.Name}”的类别。"
                    : null
            )
            {
                Field = "things",
            },
            new("not-seizable", "场所和固定设施只查封，不扣押", "行政强制法第九条、查封扣押办法第五条", it =>
                it.Request.Kind == SeizureKind.Impounding && ValidateThings(it.Request).Result().Find(thing => thing.IsPremises()) is { } place
                    ? $"“{place.Name}”是{place.Sort}，只能就地查封，不能扣押。请改选查封，或从清单中删除后另行提请。"
                    : null
            )
            {
                Field = "things",
            },
            new("not-seizable", "清单中没有证照、印章和钱款", "查封扣押办法第五条", it =>
                FindNamed(it.Request, facts.On(it.Today).UnseizableWords) is { } thing
                    ? $"“{thing.Name}”不是造成污染的场所、设施或财物，不得查封、扣押。请从清单中删除；如需作为证据，请复制或拍照。"
                    : null
            )
            {
                Field = "things",
            },
            new(
                "unrelated",
                "与违法行为有关",
                "行政强制法第二十三条",
                it => !it.Request.Related,
                "不得查封、扣押与违法行为无关的场所、设施或财物，请核实后确认。"
            )
            {
                Field = "related",
            },
            new("necessities", "清单中没有生活必需品和居民生活的水电", "行政强制法第二十三条", it =>
                FindNamed(it.Request, facts.On(it.Today).ListNecessityWords(it.Case.Party.CountsAs())) is { } necessity
                    ? $"“{necessity.Name}”是公民个人及其所扶养家属的生活必需品，不得查封、扣押。请从清单中删除。"
                    : null
            )
            {
                Field = "things",
            },
            new(
                "necessities",
                "当事人是公民的，承办人已经核实没有生活必需品",
                "行政强制法第二十三条",
                it => it.Case.Party.CountsAs() == PartyKind.Person && !it.Request.NoNecessities,
                "不得查封、扣押公民个人及其所扶养家属的生活必需品。请核实后确认。"
            )
            {
                Field = "noNecessities",
            },
            new(
                "seized-already",
                "未被其他国家机关查封",
                "行政强制法第二十三条",
                it => !it.Request.NotSeizedElsewhere,
                "已被其他国家机关依法查封的，不得重复查封，请核实后确认。"
            )
            {
                Field = "notSeizedElsewhere",
            },
            new("seized-already", "未被本机关查封、扣押", "行政强制法第二十三条", it =>
                SecondSeizure.CheckHeldOrApproved(it.Work, ValidateThings(it.Request).Result())
            ),
            SecondSeizure.NotRepeated.For<CaseRequest<Request>>(it => (it.Work, ValidateThings(it.Request).Result())) with
            {
                Field = "things",
            },
        ];

    private bool IsFileSilent(CaseWork work, Request request) => facts.On(work.Today).Compare(request.GroundId, work.Case) == SeizureGroundFit.Silent;

    private static HeldThing? FindNamed(Request request, IReadOnlyList<string> words) =>
        ValidateThings(request).Result().Find(thing => words.Any(word => (thing.Name + thing.Model).Contains(word, StringComparison.Ordinal)));

    private static async Task<List<CaseEvidence>> ListNamedEvidence(CaseWork work, Request request) =>
        [.. (await work.LoadEvidence()).Where(piece => !piece.IsBackground() && request.EvidenceIds?.Contains(piece.Id) == true)];

    private static Outcome<List<HeldThing>> ValidateThings(Request request) => HeldThing.ValidateList(request.Things, "行政强制法第二十四条");

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var rules = law.On(work.Today);
        var (ground, things) = (rules.Find(GroundFor.Seizure, request.GroundId)!, ValidateThings(request).Result());
        var seizure = new Seizure
        {
            Kind = request.Kind,
            AgencyName = work.Case.Agency.Name,
            Ground = ground.Text,
            Basis = ground.Article == rules.SeizureBasis ? ground.Article : $"{rules.SeizureBasis}；{ground.Article}",
            Required = ground.Required,
            GroundId = ground.Id,
            GroundProofs = [.. (await ListNamedEvidence(work, request)).Select(piece => piece.Name), .. stored.Select(file => file.Name)],
            NeedsReview = IsFileSilent(work, request) || work.Case.State == CaseState.Suspended,
            Major = request.Major || work.Case.Report?.PublicInterest == true,
            FileIds = [.. stored.Select(file => file.Id)],
            Reason = request.Reason.Trim(),
            Things = things,
        };
        work.Create(seizure, "propose", $"提请{seizure.Word} {things.Count} 项");
        return null;
    }
}
