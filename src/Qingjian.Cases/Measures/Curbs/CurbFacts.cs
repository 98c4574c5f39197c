using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>A fact that a ground needs and the file does not show.</summary>
/// <param name="Sentence">What the file says instead, without a full stop.</param>
/// <param name="Contradicted">The file speaks against the fact. Otherwise it is silent, and the fact may still be proven.</param>
internal sealed record MissingFact(string Sentence, bool Contradicted = true);

/// <summary>Holds the grounds of 限停办法 arts 5, 6 and 8 against the file. An order carries out a decision, so only what that decision found counts.</summary>
internal sealed partial class CurbFacts(MattersDb db, CurbGroundLaw law, CaseLaw causes, ElementLaw elements, HeldResults results)
{
    [GeneratedRegex("(?<!未|不|没有)(?:超总量|(?:超过|超出)[^。；]{0,40}?(?:总量|许可排放量))")]
    private static partial Regex OverTotalPattern { get; }

    [GeneratedRegex("逃避监管|暗管|渗井|渗坑|灌注|篡改|伪造|不正常运行")]
    private static partial Regex EvasionPattern { get; }

    [GeneratedRegex("突发|事故")]
    private static partial Regex SuddenEventPattern { get; }

    [GeneratedRegex(@"超标(?<times>[0-9]{1,9}(?:\.[0-9]{1,9})?)倍")]
    private static partial Regex TimesAbovePattern { get; }

    /// <summary>Finds a fact that a ground lacks, a contradicted one before one on which the file is silent; null if the file shows them all.</summary>
    /// <param name="order">The order on which the government is asked to close the plant; null for an order that is being made.</param>
    public async Task<MissingFact?> FindMissing(Case caseFile, string groundId, Curb? order, CancellationToken ct)
    {
        var rules = law.On(caseFile.ActTo);
        List<MissingFact?> missing = [];
        foreach (var fact in rules.ListNeeds(groundId))
            missing.Add(await Check(fact, caseFile, order, rules, ct));
        return missing.OfType<MissingFact>().MaxBy(each => each.Contradicted);
    }

    private async Task<MissingFact?> Check(CurbFact fact, Case caseFile, Curb? order, CurbGroundRules rules, CancellationToken ct)
    {
        var acts = ListPunished(caseFile);
        return fact switch
        {
            CurbFact.Exceedance => Require(acts.Any(IsExceedance), "处罚决定未认定排放超标"),
            CurbFact.OverTotal => Require(acts.Any(IsOverTotal), "处罚决定未认定超过总量控制指标"),
            CurbFact.ExceedanceOrTotal => Require(acts.Any(one => IsExceedance(one) || IsOverTotal(one)), "处罚决定未认定超标或超总量"),
            CurbFact.EvadedSupervision => Require(acts.Any(IsEvasion), "处罚决定未认定以逃避监管的方式排污"),
            CurbFact.SuddenEvent => Require(acts.Any(one => SuddenEventPattern.IsMatch(one.Facts)), "处罚决定未认定发生突发事件"),
            CurbFact.ToxicExceedance => Require(HasToxicExceedance(caseFile, rules), "处罚决定未认定重金属等有毒物质超标"),
            CurbFact.ToxicMultiple => Require(
                await FindToxicMultiple(caseFile, rules, ct) >= rules.ToxicTimes,
                $"案卷中没有重金属等有毒物质达到限值{UserInput.TrimZeros(rules.ToxicTimes)}倍的监测结果"
            ),
            CurbFact.EarlierLimit => Require(await WasLimited(caseFile, ct), "当事人在本案行为之前未被责令限制生产"),
            CurbFact.EarlierPenalties => await CheckEarlierPenalties(caseFile, rules, ct),
            CurbFact.StopDefied => Require(order is { Kind: CurbKind.Stop, DefiedOn: not null }, "没有后督察发现拒不停产或擅自恢复生产的记录"),
            CurbFact.RelapseFound => Require(order?.State == CurbState.Relapsed, "无停产整治解除后经跟踪检查发现又实施同一违法行为的记录"),
            CurbFact.ClosingArticle => CheckClosingArticle(caseFile),
            _ => throw new ArgumentOutOfRangeException(nameof(fact)),
        };
    }

    private static MissingFact? Require(bool isShown, string otherwise) => isShown ? null : new(otherwise);

    private static IReadOnlyList<Violation> ListPunished(Case caseFile) => caseFile.PunishedViolations(caseFile.Decision?.Penalty);

    // One cause covers both the standard and the total, so its facts decide which was exceeded.
    private bool IsExceedance(Violation one) =>
        ElementLaw.Exceeds.IsMatch(one.Facts) || (!IsOverTotal(one) && (HasElement(one, "exceeded") || HasElement(one, "over-limit")));

    private static bool IsOverTotal(Violation one) => OverTotalPattern.IsMatch(one.Facts);

    private bool IsEvasion(Violation one) => one.IsTyped() ? EvasionPattern.IsMatch(one.Facts) : HasElement(one, "evasion");

    private bool HasElement(Violation one, string id) => elements.ListCauseElements(one).Any(element => element.Id == id);

    private bool HasToxicExceedance(Case caseFile, CurbGroundRules rules) =>
        ListPunished(caseFile).Any(one => IsExceedance(one) && rules.NamesToxic(one.Facts));

    // The highest multiple of its limit that a toxic pollutant reached. The measured results count where there are any, and otherwise the facts.
    private async Task<decimal?> FindToxicMultiple(Case caseFile, CurbGroundRules rules, CancellationToken ct)
    {
        var measured =
            from result in await results.List(caseFile, ct)
            let verdict = result.Measurement.Verdict
            where rules.NamesToxic(result.Measurement.FactorName) && verdict is { Compared: not null, Limit.Upper: > 0 }
            select verdict.Compared / verdict.Limit!.Upper;
        var stated =
            from one in ListPunished(caseFile)
            from clause in one.Facts.Split('。', '；')
            let excess = TimesAbovePattern.Match(clause)
            where excess.Success && rules.NamesToxic(clause[..excess.Index])
            select (decimal?)decimal.Parse(excess.Groups["times"].Value, CultureInfo.InvariantCulture) + 1;
        return measured.Max() ?? stated.Max();
    }

    // Only the day of an earlier order is used, so those of other areas count too.
    private async Task<bool> WasLimited(Case caseFile, CancellationToken ct)
    {
        var (enterpriseId, partyName) = (caseFile.EnterpriseId, caseFile.Party.Name);
        var limits = await db.Set<Curb>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(curb => curb.Kind == CurbKind.Limit && curb.InEffectAt != null && curb.Withdrawal == null)
            .Where(curb => enterpriseId == null ? curb.PartyName == partyName : curb.EnterpriseId == enterpriseId)
            .ToListAsync(ct);
        return limits.Exists(limit => BeijingTime.DayOf(limit.InEffectAt!.Value) <= ListPunished(caseFile).Max(one => one.ActTo));
    }

    // Earlier penalties may have been decided outside this program, so too few of them is no contradiction.
    private async Task<MissingFact?> CheckEarlierPenalties(Case caseFile, CurbGroundRules rules, CancellationToken ct)
    {
        var actDay = ListPunished(caseFile).Max(one => one.ActTo);
        var others = await db.Set<Case>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(other => other.EnterpriseId != null && other.EnterpriseId == caseFile.EnterpriseId && other.Id != caseFile.Id)
            .Where(other => other.OriginalId == null && other.FirmCaseId == null)
            .ToListAsync(ct);
        var count = others.Count(other =>
            other.FirstDecision() is { NoPenalty: false } decision
            && decision.On >= actDay.AddYears(-rules.Years)
            && decision.On <= actDay
            && HasToxicExceedance(other, rules)
        );
        return count >= rules.EarlierPenalties ? null : new($"系统中当事人此前{rules.Years}年内因有毒物质超标受处罚的记录为{count}次", Contradicted: false);
    }

    private MissingFact? CheckClosingArticle(Case caseFile)
    {
        var acts = ListPunished(caseFile).Where(one => one.Law is not null).ToList();
        var provisions = (
            from one in acts
            from further in causes.GetTier(one, db.Today).Further
            where further.By == ImposedBy.Government
            select one.Law!.MeetsCondition(further, caseFile.HasDefiedOrder())
        ).ToList();
        return provisions.Contains(true) ? null : new("处罚决定未认定法律法规规定应当停业、关闭的严重情节", Contradicted: false);
    }
}
