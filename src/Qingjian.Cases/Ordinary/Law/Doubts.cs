using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Ordinary.Rounds;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Grounds on which courts and review bodies have cancelled penalties, and that no rule can decide. A case that shows such a doubt goes to the legal
/// reviewer, who is told what to check.</summary>
internal static partial class Doubts
{
    // This project set both numbers.
    private static readonly Money LargeFine = 100_000;
    private const int LongYears = 2;

    public static readonly Rule<CaseWork> Reviewed = new(
        "doubt-unreviewed",
        "有易被撤销的疑点（新旧法难分轻重、疑似重复处罚、顶格或者过罚失当、当事人存疑、超期）的，已经法制审核",
        "行政处罚法第五十八条",
        async it => await FindUnreviewed(it.Db, it.Case, it.Cancellation) is { } doubt ? $"本案有须经法制审核的疑点：{doubt}请先提请法制审核。" : null
    )
    {
        Todo = "提请法制审核",
    };

    [GeneratedRegex("(?:人民政府|街道办事处|管理委员会|管委会|村民委员会|居民委员会|[^务邮]局)$")]
    private static partial Regex PublicBodyPattern { get; }

    [GeneratedRegex("更名|改名|(?:名称|法定代表人|股东|经营者|建设单位)(?:已经?|发生)?变更|变更(?:了)?(?:企业|公司|单位)?(?:名称|法定代表人|股东)")]
    private static partial Regex RenamingPattern { get; }

    [GeneratedRegex("(?:新增|增加|添置|更换)了?.{0,15}(?:设备|机|炉|槽)")]
    private static partial Regex NewEquipmentPattern { get; }

    [GeneratedRegex("租赁|承租|租用|承包|委托.{0,12}(?:运营|运行|经营|施工)|(?:运营|运维)(?:单位|公司)")]
    private static partial Regex OtherOperatorPattern { get; }

    [GeneratedRegex("不可抗力|(?:没有|无|不存在)(?:主观)?过错|(?:政府|部门|机关)的?(?:原因|过错)")]
    private static partial Regex NoFaultPattern { get; }

    // One value against one limit of the same unit. A list of several cannot be paired.
    [GeneratedRegex(
        @"(?<![0-9.,、和])(?<value>[0-9]{1,9}(?:\.[0-9]{1,9})?) ?(?<unit>(?i:mg/L|mg/m[3³]|dB)|毫克/升|毫克/立方米|分贝)[^0-9。;未不]{0,12}(?<!分别)(?:超过|超出|高于)[^。;,]{0,60}?(?<![0-9.])(?<limit>[0-9]{1,9}(?:\.[0-9]{1,9})?) ?\k<unit>(?![、和])"
    )]
    private static partial Regex AboveLimitPattern { get; }

    /// <summary>Adds the doubts that arise from the answers to the party: whoever proves that they are not at fault is not punished (处罚法 art 33).</summary>
    public static Report AddDefenceDoubts(Report report, IEnumerable<ArgumentFinding> findings) =>
        findings.Any(each => !each.Accepted && NoFaultPattern.IsMatch(each.Argument))
            ? report with
            {
                Doubts = [.. report.Doubts.Union(["当事人主张没有过错、不可抗力或事出行政机关的原因，未被采纳。请核对其证据是否足以证明没有主观过错。"])],
            }
            : report;

    /// <summary>Lists the report's doubts, and adds one if the time for the decision has run out.</summary>
    public static async Task<IReadOnlyList<string>> ListOpen(MattersDb db, Case caseFile, CancellationToken ct) =>
        caseFile is { Decision: null, Report.PardonDoubt: { } pardonDoubt } ? [$"{pardonDoubt}。请核对能否不予处罚。"]
        : !IsPenaltyPending(caseFile) ? []
        : await FindExpiredDeadline(db, caseFile, ct) is { } day ? [.. caseFile.Report!.Doubts, DescribeOverdue(day)]
        : caseFile.Report!.Doubts;

    /// <summary>The first doubt that no legal review has covered, or null. A review made before the deadline expired does not cover the expiry.</summary>
    public static async Task<string?> FindUnreviewed(MattersDb db, Case caseFile, CancellationToken ct) =>
        !caseFile.LegalReviewStands() ? (await ListOpen(db, caseFile, ct) is [var first, ..] ? first : null)
        : IsPenaltyPending(caseFile) && await FindExpiredDeadline(db, caseFile, ct) is { } day && BeijingTime.DayOf(caseFile.LegalReview!.At) <= day
            ? DescribeOverdue(day)
        : null;

    /// <summary>Lists the doubts that a proposed penalty raises.</summary>
    /// <param name="ended">The report says that the conduct has been corrected or has ended.</param>
    public static async Task<IReadOnlyList<string>> ListDoubts(CaseWork work, Penalty proposed, bool ended)
    {
        var caseFile = work.Case;
        if (proposed.IsNone())
            return [];
        if (caseFile.Daily is not null)
            return ["按日连续处罚以拒不改正为条件。请核对当事人是否已经采取改正措施，不应仅凭复查的结果认定。"];
        var doubts = caseFile
            .PunishedViolations(proposed)
            .SelectMany(one => ListDoubts(work, one, proposed, ended).Select(said => caseFile.PrefixViolation(one.Number, said)))
            .ToList();
        if (proposed.Fine is not null)
            doubts.AddRange(
                caseFile
                    .Filing.OtherActs.Where(each => each.Sure)
                    .Select(each => $"当事人同一时段的同一案由或同一事实另有处理，承办人认为是另一行为：{each.Reason.TrimEnd('。')}。")
            );
        doubts.AddRange(await RoundRules.ListDoubts(work, proposed));
        var evidence = await work.LoadEvidence();
        doubts.AddRange(Liability.ListDoubts(caseFile, evidence));
        if (evidence.All(piece => piece.IsBackground() || piece.Kind == EvidenceKind.PartyStatement || piece.Point is ProofPoint.Party or ProofPoint.Defence))
            doubts.Add("违法行为只有当事人的陈述证明。请核对是否有其他证据印证。");
        doubts.AddRange(
            from sampling in await Sampling.ListForCase(work.Db, caseFile.Id, work.Cancellation)
            where sampling is { Method: SamplingMethod.Other, Demanded: 1 } && evidence.Any(piece => piece.Id == sampling.ReportId)
            select $"承办人自填了采样标准“{sampling.Standard}”，只要求1个样品。请对照该标准核对样品数。"
        );
        if (
            caseFile.Party is { Kind: PartyKind.Organisation } party
            && (party.CreditCode?.StartsWith("11", StringComparison.Ordinal) == true || PublicBodyPattern.IsMatch(party.Name))
        )
            doubts.Add("当事人是机关或基层组织。请核对其是否为实施违法行为的单位，而不是主管、监管单位。");
        if (
            await QueryClocks(work.Db, caseFile).Where(clock => clock.Key == "case_filing").FirstOrDefaultAsync(work.Cancellation) is
            { LateDays: > 30 and var lateDays }
        )
            doubts.Add($"立案超过期限{lateDays}日。请核对迟延的原因，以及证据是否仍然可靠。");
        return [.. doubts.Distinct()];
    }

    private static IEnumerable<string> ListDoubts(CaseWork work, Violation one, Penalty proposed, bool ended)
    {
        if (one.Law is not { } law)
            yield break;
        var fine = proposed.FineFor(one.Number);
        if (work.Law.CompareLaws(work.Case, one, work.Today, ImposedPenalty.Of(one, proposed)) is { NeedsReason: true } compared)
            yield return $"新旧法无法区分轻重。{compared.Said}";
        foreach (var reading in work.Law.ListAmbiguities(work.Case, one, proposed, work.Today))
            yield return $"案由库对所选依据有提示：{reading}。";
        if (work.Law.FindUnassignedCause(work.Case, one, work.Today) is { } other)
            yield return $"案情更符合“{other.Name}”，其处罚权须经当地分工。请核对案由和本机关的处罚权。";
        if (
            AboveLimitPattern.Matches(UserInput.ToHalfWidth(one.Facts)).FirstOrDefault(said => ParseFigure(said, "value") <= ParseFigure(said, "limit")) is
            { } notExceeding
        )
            yield return $"案情记载为“{notExceeding.Value}”，但测得的数值未高于限值。请对照监测报告核对。";
        if (HighestFine.IsAtTopOfRange(law, fine))
            yield return "罚款达到或接近法定最高额。请核对从重的情节都有证据，处罚与危害相当。";
        if (fine is not null && one.Assessment is { } assessment)
        {
            if (assessment.Outlier is { } outlier)
                yield return $"{outlier.TrimEnd('。')}。请核对过罚是否相当。";
            // 处罚法 art 32 orders a lighter penalty for whoever removes or lessens the harm of his own accord.
            var corrected = ended || assessment.Known.Any(each => each is { Fact: KnownFact.Correction, Value: <= 1 });
            if (corrected && fine >= LargeFine && assessment.Adjustment is not ("从轻" or "减轻"))
                yield return "当事人已经改正，罚款较大，裁量没有从轻或减轻。请核对是否属于主动消除或减轻危害后果。";
        }
        if (work.Case.Party.Post is null && OtherOperatorPattern.IsMatch(one.Facts))
            yield return "案情涉及租赁、承包或委托运营。请核对负有该项义务的是当事人，而不是另一方。";
        if (work.Law.FindCause(one.CauseCode, one.ActTo)?.Element != "eia")
            yield break;
        if (RenamingPattern.IsMatch(one.Facts))
            yield return "案情提到名称或主体的变更。这本身不是建设项目的重大变动，请核对性质、规模、地点、工艺或措施有无变动。";
        if (NewEquipmentPattern.IsMatch(one.Facts))
            yield return "案情是增加或更换设备。请核对其是否构成须重新报批的改建、扩建或重大变动。";
        if (one.ActFrom < one.FoundOn.AddYears(-LongYears))
            yield return "行为始于发现的两年以前。建成投产即建设终了，请核对其中有无已过追责期限的部分，以及现行名录是否仍要求环评或验收。";
    }

    private static decimal ParseFigure(Match match, string group) => decimal.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);

    private static bool IsPenaltyPending(Case caseFile) =>
        caseFile.Decision is null && caseFile.Report is not null && caseFile.LatestPenalty()?.IsNone() == false;

    private static string DescribeOverdue(DateOnly due) => $"作出决定的期限已于{BeijingTime.InChinese(due)}届满，逾期作出的决定可能被确认违法。";

    private static Task<DateOnly?> FindExpiredDeadline(MattersDb db, Case caseFile, CancellationToken ct)
    {
        var today = db.Today;
        return QueryClocks(db, caseFile)
            .Where(clock => clock.Key == "decision" && clock.DoneOn == null && clock.DueOn < today)
            .Select(clock => clock.DueOn)
            .FirstOrDefaultAsync(ct);
    }

    private static IQueryable<DeadlineInstance> QueryClocks(MattersDb db, Case caseFile) =>
        db.Set<DeadlineInstance>().AsNoTracking().Where(clock => clock.OwnerId == caseFile.Id);
}
