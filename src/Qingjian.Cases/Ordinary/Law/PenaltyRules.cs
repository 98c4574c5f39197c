using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A penalty that is proposed or decided in a case.</summary>
internal sealed record Proposal(CaseWork Work, Penalty Penalty)
{
    public Case Case => Work.Case;

    /// <summary>The Beijing day whose law applies to the penalty: the day of the decision, or today if there is no decision yet.</summary>
    public DateOnly On => Case.FirstDecision()?.On ?? Work.Today;

    /// <summary>Whether this is an actual penalty based on a report made in this system. A case investigated elsewhere has its proof in the paper
    /// file.</summary>
    public bool OnOwnReport => !Penalty.IsNone() && Case.Report is not { PaperId: ExternalReference.Id };

    /// <summary>The penalty most recently decided, notified or proposed.</summary>
    public static Proposal Latest(CaseWork work) => new(work, work.Case.Decision?.Penalty ?? work.Case.Notice?.Penalty ?? work.Case.Report!.Proposed);

    /// <summary>The basis of each punished violation. The basis of a daily fine was already checked in the case of the first fine.</summary>
    public IEnumerable<(AppliedBasis, string)> ListBases() =>
        from one in Case.Daily is null && !Penalty.IsNone() ? Case.PunishedViolations(Penalty) : []
        where one.Law is not null
        let basis = Work.Law.ApplyBasis(Case, one, On, ImposedPenalty.Of(one, Penalty)) with
        {
            Confiscated = Case.Further.Count == 0 ? Penalty.Confiscated : null,
            Mitigated = one.Assessment?.Adjustment == "减轻",
            ConditionWaits = one.Law!.Chosen.GetTier().If == Aggravation.Defied && Case.HasDefiedOrder(),
        }
        select (basis, Case.PrefixViolation(one.Number, ""));
}

/// <summary>The requirements on a penalty. The report, the decision and the check of the file all test these rules.</summary>
internal sealed class PenaltyRules(Mandates mandates, ElementLaw elements, OneFine oneFine, ImportedDataRule imported, HeldResults results, GroundRules grounds)
{
    public const string DaysAgree = "违法事实中的日期与登记的终了日适用同一法律";

    /// <summary>What would make the decision unlawful by its content.</summary>
    public Rule<Proposal>[] Content =>
        [
            .. Liability.Rules,
            .. MeasurementRules.ContentRules.Select(rule => rule.For<Proposal>(LoadMeasurements)),
            new(
                "conduct-unproven",
                "除当事人的身份材料以外，还有证明违法行为的证据",
                "行政处罚法第四十条",
                async it =>
                    it.OnOwnReport
                    && (await it.Work.LoadEvidence()).All(piece => piece.IsBackground() || piece.Point is ProofPoint.Party or ProofPoint.Defence),
                "案卷中仅有当事人的身份材料和申辩材料，没有证明违法行为的证据。请补充登记证据，或建议不予处罚。"
            ),
            imported.Rule,
            CaseRules.InTime.For<Proposal>(it => it.Work).When(it => !it.Penalty.IsNone()) with
            {
                MustKeepHolding = true,
                Defect = 20,
            },
            .. AdaptBasisRules([
                BasisRules.FitsParty,
                BasisRules.OurPower,
                BasisRules.Assigned,
                BasisRules.FitsAmount,
                BasisRules.NotNewerHeavier,
                BasisRules.NotOverLighter,
                BasisRules.NotOlderHeavier,
                BasisRules.WithinOldLaw,
                .. BasisRules.Range,
            ]),
        ];

    /// <summary>The rules against a second fine for one act. The report can explain a likely duplicate, and the decision checks for duplicates fined since
    /// then.</summary>
    public IEnumerable<Rule<Proposal>> FinedOnce =>
        OneFine.Rules.Select(rule =>
            rule.For<Proposal>(it => it.Work.LoadOnce(() => oneFine.ListUnexplained(it.Case, it.Work.Cancellation))).When(it => it.Penalty.Fine is not null)
        );

    public GroundRules Grounds => grounds;

    public Rule<Proposal> SamplingEntered => MeasurementRules.SamplingEntered.For<Proposal>(LoadMeasurements);

    /// <summary>The rules on the details that the report must state.</summary>
    public static Rule<Proposal>[] Particulars =>
        [
            new(
                "confiscation",
                "没收违法所得的，写明数额",
                "行政处罚法第二十八条第二款",
                it => it.OnOwnReport && it.Penalty.HasKind(PenaltyKinds.Confiscation) && it.Penalty.Confiscated is null,
                "没收违法所得须填写数额。"
            )
            {
                Field = "confiscated",
                MustKeepHolding = true,
            },
            new(
                "gains-unfound",
                "没收违法所得的，写明数额的认定方式",
                "",
                it => it.OnOwnReport && it.Penalty.HasKind(PenaltyKinds.Confiscation) && it.Penalty.GainsFound is null,
                "没收违法所得须填写数额的认定方式：所得的款项、算法和证据。"
            )
            {
                Field = "gainsFound",
                MustKeepHolding = true,
            },
            new(
                "goods",
                "没收非法财物的，写明名称和数量",
                "",
                it => it.OnOwnReport && it.Penalty.HasKind(PenaltyKinds.Goods) && it.Penalty.Goods is null,
                "没收非法财物须填写名称和数量。"
            )
            {
                Field = "goods",
                MustKeepHolding = true,
            },
            new(
                "licence",
                "暂扣或吊销许可证件的，写明名称和编号",
                "",
                it => it.OnOwnReport && it.Penalty.Other.Any(PenaltyKinds.TakesLicence) && it.Penalty.Licence is null,
                "暂扣或吊销许可证件须填写证件的名称和编号。"
            )
            {
                Field = "licence",
                MustKeepHolding = true,
            },
            new("days-differ", DaysAgree, "行政处罚法第三十六条、第三十七条", it =>
                (
                    from one in it is { OnOwnReport: true, Case.Daily: null } ? it.Case.PunishedViolations(it.Penalty) : []
                    let why = it.Work.Law.CheckActEndDate(one.CauseCode, one.Facts, one.ActTo, one.FoundOn, one.Harm)
                    where why is not null
                    select it.Case.PrefixViolation(one.Number, why)
                ).FirstOrDefault()
            ),
            .. AdaptBasisRules(BasisRules.Reasons).Select(rule => rule.When(it => it.OnOwnReport)),
        ];

    public static readonly Rule<CaseWork> MonitorReviewed = new(
        "monitor-unreviewed",
        "作为证据的自动监测数据和监控录像已经审核",
        "行政处罚法第四十一条",
        async it => it.Case is { Daily: null, Report: not { PaperId: ExternalReference.Id } } && it.Case.RestsOnUnreviewedData(await it.LoadEvidence()),
        "自动监测数据或监控录像未经审核，不得作为处罚的证据。请先“审核监控记录”，或排除该项证据。"
    )
    {
        MustKeepHolding = true,
    };

    public Rule<Proposal> NothingOmitted =>
        BuildMandateRule("条文规定应当作出的处罚都已作出，或写明了理由", each => each.Act is null || IsConfiscation(each), defect: 12);

    public Rule<Proposal> PersonsFiled => BuildMandateRule("条文规定应当处罚责任人员的，已经立案或写明理由", each => each.Early, defect: null);

    public Rule<Proposal> ElementsProven =>
        new("elements-unproven", "违法行为的每个要件都有证据，或写明了理由", "行政处罚法第四十条", async it =>
            it.OnOwnReport
            && ElementProof.DescribeGaps((await LoadProofs(it.Work)).Where(each => !each.IsExplained(it.Case)), it.Case.PunishedViolations(it.Penalty))
                is { } gaps
                ? $"{gaps}尚无证据，不能建议处罚。请“登记证据”；如已有的证据能够证明，请在“对应证据”中勾选；如无须另行取证，请在报告中填写理由，但监测数据不能用理由代替。"
                : null
        )
        {
            MustKeepHolding = true,
        };

    public async Task<IReadOnlyList<ElementProof>> LoadProofs(CaseWork work) =>
        await work.LoadOnce(async () => await elements.LoadProofs(work.Case, await work.LoadEvidence(), work.Db, work.Cancellation));

    // A daily fine rests on re-inspections, which have their own rules.
    private async Task<Measurements> LoadMeasurements(Proposal it)
    {
        var punished = it is { OnOwnReport: true, Case.Daily: null } ? it.Case.PunishedViolations(it.Penalty) : [];
        var proofs = (await LoadProofs(it.Work))
            .Where(each => each.Element.Measured && punished.Any(one => one.Number == ViolationElement.Parse(each.Element.Id).Violation))
            .ToList();
        var samplings = proofs.Count == 0 ? [] : await Sampling.ListForCase(it.Work.Db, it.Case.Id, it.Work.Cancellation);
        return elements.BuildMeasurements(it.Case, proofs, await it.Work.LoadEvidence(), samplings) with
        {
            Results = proofs.Count == 0 ? [] : await it.Work.LoadOnce(() => results.List(it.Case, it.Work.Cancellation)),
        };
    }

    private static bool IsConfiscation(Mandate mandate) => mandate.Kinds.Any(kind => kind is PenaltyKinds.Confiscation or PenaltyKinds.Goods);

    private Rule<Proposal> BuildMandateRule(string condition, Predicate<Mandate> matches, int? defect) =>
        new("ordered-by-law", condition, "", async it =>
            mandates.ListOwed(it.Case, it.Penalty, await it.Work.SubProcedures(), it.Work.Today).Find(matches)?.Why
        )
        {
            MustKeepHolding = true,
            Defect = defect,
        };

    // The form of a report or decision has none of the fields in which a basis is chosen.
    private static IEnumerable<Rule<Proposal>> AdaptBasisRules(IEnumerable<Rule<AppliedBasis>> rules) =>
        rules.Select(rule => rule.ForEach<Proposal>(it => it.ListBases()) with { Field = rule.Field == "fine" ? "fine" : null });
}
