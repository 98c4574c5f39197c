using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>裁量 (办法30 art 41): the table suggests, a person confirms an amount and says why. Each calculation is frozen with its inputs.</summary>
internal sealed class AssessFine(CaseServices services, IDiscretionServices weighing, GroundsOnFile groundsOnFile) : CaseAction<AssessFine.Request>(services)
{
    /// <param name="TableId">Discretion table; null when none is loaded for the violation.</param>
    /// <param name="Choices">Factor id to option and the evidence that proves it.</param>
    /// <param name="Adjustment">none, heavier, lighter or mitigated.</param>
    /// <param name="AdjustmentPercent">Percent of the adjustment.</param>
    /// <param name="Confirmed">Amount in yuan that the person confirms.</param>
    /// <param name="Reason">裁量理由.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(
        string? TableId,
        IReadOnlyList<Choice> Choices,
        AdjustmentKind Adjustment,
        decimal AdjustmentPercent,
        Money Confirmed,
        string Reason,
        long Version
    ) : IRequest, IHasReason
    {
        /// <summary>Why the amount differs from the table's; null uses <see cref="Reason"/>.</summary>
        public string? Deviation { get; init; }

        /// <summary>Why the amount stands out from similar cases, if it does.</summary>
        public string? OutlierReason { get; init; }

        /// <summary>Number of the violation; null is the first.</summary>
        public int? Violation { get; init; }
    }

    internal sealed record Choice(string FactorId, string OptionId, IReadOnlyList<string> EvidenceIds);

    private sealed record WeighingInput(CaseWork Work, Violation One, Request Ask, List<CaseGround> Grounds)
    {
        // 处罚法 art 32 requires mitigation whether or not a discretion table exists (art 34).
        public bool MitigatedByHand => Ask is { Adjustment: AdjustmentKind.Mitigated, TableId: null };
    }

    // What the law itself demands, whatever a table says.
    private static readonly Rule<WeighingInput>[] WeighingRules =
    [
        ResultChanges.NotDisproved.For<WeighingInput>(it => (it.Work.Case, it.One)),
        Liability.NotChild.For<WeighingInput>(it => (it.Work.Case, it.One)),
        new("no-basis", "该项违法行为已经选定法律依据", "", it => it.One.Law is null, "请先选定法律依据，再作裁量。"),
        new("no-fine", "所选档次规定了罚款", "", it =>
            it.One.CarriesNoFine() ? $"{it.One.Law!.Chosen.PenaltyLaw}的该档未规定罚款，无须裁量；如符合另一档的条件，请重新选定法律依据。" : null
        ),
        new("fine-amount", "罚款数额大于零", "", it => it.Ask.Confirmed <= Money.Zero, "罚款数额须大于零；如不予罚款，请在调查报告中建议。")
        {
            Field = "confirmed",
        },
        new(
            "mitigated-without-table",
            "不按裁量表而减轻处罚的，已经认定减轻的情形",
            "行政处罚法第32条，评查细则第12项",
            it => it.MitigatedByHand && !it.Grounds.Exists(each => each.Kind == LeniencyKind.Mitigated),
            "减轻处罚须有法定理由。如不按裁量表计算，请先在“适用清单事项”中认定减轻的情形和证据。"
        )
        {
            Field = "adjustment",
        },
        new("base-missing", "罚款基数已经查明", "", it =>
            it.One.Law is { } basis && basis.Range() is null
                ? $"{basis.Chosen.PenaltyLaw}的罚款按{basis.Chosen.FineBaseName()}计算，请重新选定法律依据并填写该金额。"
                : null
        ),
        .. BasisRules.Range.Select(AdaptBasisRule),
        new("not-mitigated", "减轻处罚的，罚款低于法定最低额", "", it =>
            it.MitigatedByHand && it.One.Law!.Range() is { Min.Yuan: > 0 } range && it.Ask.Confirmed >= range.Min
                ? $"减轻处罚应当低于法定最低额 {range.Min:#,0.##} 元；在法定幅度以内的是从轻。"
                : null
        )
        {
            Field = "confirmed",
        },
        new("ground-pardons", "没有认定应当不予处罚的情形", "行政处罚法第三十三条", it => CheckNotPardoned(it.Grounds)),
        new("ground-ignored", "认定了从轻、减轻情形的，作相应调整", "行政处罚法第三十二条", it =>
            it.Grounds.Find(each =>
                each.IsReduction()
                && it.Ask.Adjustment != AdjustmentKind.Mitigated
                && (each.Kind == LeniencyKind.Mitigated || it.Ask.Adjustment != AdjustmentKind.Lighter)
            )
                is { } ground
                ? $"本案已认定“{ground.Name}”，依照{ground.Article}应当{ground.Kind.InChinese()}，请作相应调整。"
                : null
        )
        {
            Field = "adjustment",
        },
        new(
            "youth-not-lighter",
            "对未成年人的罚款低于法定最高额",
            Liability.AgeArticle,
            it =>
                it.Grounds.Exists(each => each.ItemId == Liability.Youth)
                && it.One.Law!.Range() is { } range
                && range.Min < range.Max
                && it.Ask.Confirmed >= range.Max,
            "当事人行为时不满十八周岁，按法定最高额罚款不是从轻。请降低数额。"
        )
        {
            Field = "confirmed",
        },
        AdaptBasisRule(BasisRules.NotOverLighter),
        // Which law is lighter becomes clear only once the fine is assessed, and the report waits for that.
        AdaptBasisRule(BasisRules.NotOlderHeavier.When(it => it.Compared?.Applies == LawApplied.Neither)),
        HighestFine.Reasoned.For<WeighingInput>(it => (it.One.Law!, it.Ask.Confirmed, it.Ask.Choices.Count > 0 ? null : it.Ask.Reason)),
    ];

    private static Rule<WeighingInput> AdaptBasisRule(Rule<AppliedBasis> rule) =>
        rule.For<WeighingInput>(it =>
            it.Work.Law.ApplyBasis(it.Work.Case, it.One, it.Work.Today, new(it.Ask.Confirmed, [])) with
            {
                Mitigated = it.Ask.Adjustment == AdjustmentKind.Mitigated,
            }
        ) with
        {
            Field = "confirmed",
        };

    protected override async Task<bool> IsOffered(CaseWork work) => await work.CheckFineAllowed() is null;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.NotDaily,
            ResultChanges.ExceedanceLeft,
            new("no-basis", "已经选定法律依据", "", it => it.Case.Violations().All(one => one.Law is null), "请先选定法律依据，再作裁量。"),
            CaseRules.Handler,
        ];

    protected override IEnumerable<RuleHeading> ResultRules => [.. WeighingRules, KnownChoices.Agree, GradeProof.Proven];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        if (!caseFile.FindViolation(request.Violation).Try(out var one, out var why))
            return why;
        var grounds = await groundsOnFile.EnterYouthReduction(work, one, request.Adjustment);
        if (await WeighingRules.Check(new(work, one, request, grounds)) is { } refusal)
            return refusal;
        var onFile = (await work.LoadEvidence()).Select(each => each.Id).ToHashSet();
        if (!request.Choices.All(choice => choice.EvidenceIds.All(onFile.Contains)))
            return Refusal.OfField("factor-evidence", "choices", "所选证据不在本案的证据之中，请刷新后重新选择。");
        var outcome = request.TableId is { } id
            ? await AssessByTable(work, one, request, id, CaseGround.FindLargestCut(grounds))
            : await AssessByHand(work, one, request);
        if (!outcome.Try(out var assessment, out why))
            return why;
        if (await GradeProof.Proven.Check((assessment, await work.LoadEvidence())) is { } unproven)
            return unproven;
        var outlier = await weighing.DescribeOutlier(caseFile, one, request.Confirmed, work.Cancellation);
        var offeredTables = await weighing.ListTables(caseFile, one, work.Cancellation);
        assessment = assessment with
        {
            OfferedTables = [.. offeredTables.Where(each => !each.ExampleOnly).Select(each => each.Rule.Id)],
            Grounds =
            [
                .. grounds.Where(each => each.IsReduction()).Select(each => each.Describe() + CodeTiming.CiteForLeniency(work.Law, each.Article, one.ActTo)),
            ],
            AdjustmentPercent = request.AdjustmentPercent,
            OtherLaw = await OtherWeighing.Calculate(work, weighing, one, request, assessment, CaseGround.FindLargestCut(grounds)),
            Outlier = outlier,
            OutlierReason = outlier is null ? null : UserInput.Optional(request.OutlierReason),
        };
        caseFile.SetViolation(one with { Assessment = assessment });
        if (assessment.Suggested is not null || caseFile.Further.Count > 0)
            work.AddHistory(
                caseFile.PrefixViolation(one.Number, $"裁量：{(assessment.Suggested is { } table ? $"建议 {table} 元，" : "")}确认 {request.Confirmed} 元")
            );
        return null;
    }

    /// <summary>Why no penalty may be proposed, or null.</summary>
    public static string? CheckNotPardoned(IEnumerable<CaseGround> grounds) =>
        grounds.FirstOrDefault(each => each is { Kind: LeniencyKind.Shall, ItemId: not CaseGround.Unlisted }) is { } ground
            ? $"本案已认定“{ground.Name}”，依照{ground.Article}不予处罚。如条件不成立，请先撤回该清单事项。"
            : null;

    private async Task<Outcome<FineAssessment>> AssessByHand(CaseWork work, Violation one, Request request)
    {
        var bindingTable = (await weighing.ListTables(work.Case, one, work.Cancellation)).FirstOrDefault(table => !table.ExampleOnly);
        var line = bindingTable is null ? "没有适用的裁量表，由办案人员依据法定幅度和情节确定。" : $"未按《{bindingTable.Rule.Title}》计算，须经集体讨论。";
        var mitigated = request.Adjustment == AdjustmentKind.Mitigated;
        List<string> working = mitigated && bindingTable is null ? [line, "没有裁量表而减轻处罚，须经集体讨论。"] : [line];
        var knownFacts = await weighing.ListKnownFacts(work.Case, one, fromAct: false, work.Cancellation);
        return BuildAssessment(work, request, table: null, working, suggested: null, knownFacts) with { BeyondTable = bindingTable is not null || mitigated };
    }

    private async Task<Outcome<FineAssessment>> AssessByTable(CaseWork work, Violation one, Request request, string id, FineCut? cut)
    {
        if (!(await weighing.Table(work.Case, one, id, work.Cancellation)).Try(out var table, out var why))
            return why;
        var knownFacts = await weighing.ListKnownFacts(work.Case, one, table.LooksBackFromAct, work.Cancellation);
        if (table is { Model: "expression", Formula: null })
            return BuildAssessment(work, request with { Choices = [] }, table, [$"由办案人员按《{table.Rule.Title}》确定。"], suggested: null, knownFacts);
        request = request with { Choices = KnownChoices.Fill(table, request.Choices, knownFacts) };
        var adjustment = new Adjustment(request.Adjustment, request.AdjustmentPercent, request.Reason) { Cut = cut };
        if (!Judgement.Discretion.Discretion.Suggest(table, GroupByFactor(request.Choices), adjustment).Try(out var result, out why))
            return why;
        if (await KnownChoices.Agree.Check((table, request.Choices, knownFacts)) is { } contradiction)
            return contradiction;
        var allowed = result.Allows(request.Confirmed, request.Adjustment);
        // An interval gives no single amount for 从重 and 从轻.
        var followsTable = request.Confirmed == result.Final || (table.GivesInterval && allowed);
        return BuildAssessment(work, request, table, result.Working, result.Final, knownFacts) with
        {
            BeyondTable = result.NeedsCollectiveDiscussion || !allowed,
            Paragraph = result.Paragraph,
            Steps = result.Steps,
            Unknown = [.. table.Factors.Where(factor => result.Unknown.Contains(factor.Id)).Select(factor => factor.Name)],
            Deviation = followsTable ? null : UserInput.Optional(request.Deviation) ?? request.Reason.Trim(),
        };
    }

    private static FineAssessment BuildAssessment(
        CaseWork work,
        Request request,
        DiscretionTable? table,
        IReadOnlyList<string> working,
        Money? suggested,
        IReadOnlyList<Known> knownFacts
    ) =>
        new(
            table?.Rule.Id ?? "",
            table?.Rule.Title ?? "",
            table?.Rule.Digest ?? "",
            table?.ExampleOnly ?? false,
            table is null ? [] : ToFactorChoices(table, request.Choices, knownFacts),
            working,
            suggested,
            DescribeAdjustment(request.Adjustment),
            request.Confirmed,
            request.Reason.Trim(),
            work.Caller.Name,
            work.Now
        )
        {
            Known = knownFacts,
            TableNumber = table is { ExampleOnly: false, Rule.Clause: (['§' or '表', ..] or ['附', '表', ..] or ['序', '号', ..]) and var clause }
                ? $"{table.Rule.Document}，{clause.Split(' ')[0]}"
                : table?.Rule.Document,
        };

    /// <summary>Groups the choices by factor, as a table expects them.</summary>
    public static Dictionary<string, IReadOnlyList<string>> GroupByFactor(IReadOnlyList<Choice> choices) =>
        choices.GroupBy(c => c.FactorId).ToDictionary(g => g.Key, g => (IReadOnlyList<string>)[.. g.Select(c => c.OptionId)]);

    private static List<FactorChoice> ToFactorChoices(DiscretionTable table, IReadOnlyList<Choice> choices, IReadOnlyList<Known> knownFacts) =>
        [
            .. from choice in choices
            let factor = table.Factors.Single(f => f.Id == choice.FactorId)
            let option = factor.Options.SingleOrDefault(o => o.Id == choice.OptionId) ?? new(DiscretionFactor.NotApplicable, "不涉及", 0)
            let proposed = Known.FindGrade(factor, knownFacts)
            let followsFacts = proposed?.Grade.Id == option.Id
            let evidence = choice.EvidenceIds.Union(followsFacts ? proposed!.Value.By.EvidenceIds : [])
            select new FactorChoice(factor.Id, factor.Name, option.Id, option.Text, option.Percent, [.. evidence])
            {
                Grade = option.Grade,
                Source = proposed is null ? null : proposed.Value.By.Said + (followsFacts ? "" : $"，据此本应为“{proposed.Value.Grade.Text}”"),
            },
        ];

    private static string DescribeAdjustment(AdjustmentKind kind) =>
        kind switch
        {
            AdjustmentKind.Heavier => "从重",
            AdjustmentKind.Lighter => "从轻",
            AdjustmentKind.Mitigated => "减轻",
            _ => "",
        };
}
