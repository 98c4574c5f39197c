using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Proving;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>提交调查报告 (DOC16, 办法30 art 38): facts, evidence, basis and the confirmed amount go to review together.</summary>
[Issues("DOC16")]
internal sealed class SubmitReport(CaseOffice office, CaseLaw law, Mandates mandates, ElementLaw elements) : ActOnCase<SubmitReport.Request>(office)
{
    /// <param name="Course">调查经过.</param>
    /// <param name="Conclusion">调查结论.</param>
    /// <param name="Warning">Whether a warning is proposed.</param>
    /// <param name="WithFine">Whether what was weighed is proposed as a fine; of several violations, the sum.</param>
    /// <param name="Other">Further kinds from <see cref="PenaltyKinds"/>.</param>
    /// <param name="Complex">疑难复杂、涉及多个法律关系.</param>
    /// <param name="PublicInterest">涉及重大公共利益.</param>
    /// <param name="OtherBasis">Article for the kinds which the chosen basis does not provide for, e.g. 固体废物污染环境防治法第102条.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(
        string Course,
        string Conclusion,
        bool Warning,
        bool WithFine,
        IReadOnlyList<string> Other,
        bool Complex,
        bool PublicInterest,
        long Version,
        string? OtherBasis = null
    ) : IAsk
    {
        /// <summary>Unlawful gains that are to be confiscated, yuan.</summary>
        public decimal? Confiscated { get; init; }

        /// <summary>How that amount was established; report, notice and decision print it.</summary>
        public string? GainsFound { get; init; }

        /// <inheritdoc cref="Penalty.Goods"/>
        public string? Goods { get; init; }

        /// <inheritdoc cref="Penalty.Licence"/>
        public string? Licence { get; init; }

        /// <summary>Refuses monitoring data that nobody has reviewed, a proposal without a kind that the article orders, and a fine after that of a
        /// court. Without it the file shows these.</summary>
        public bool Strict { get; init; }

        /// <summary>Why a penalty that the article orders is not proposed, by its step, e.g. 没收违法所得.</summary>
        public IReadOnlyList<Excuse>? Forgone { get; init; }

        /// <inheritdoc cref="Penalty.Instead"/>
        public bool Instead { get; init; }

        /// <summary>Why an element needs no evidence of its own, by its id.</summary>
        public IReadOnlyList<Excuse>? Unproven { get; init; }
    }

    /// <param name="Of">What is left out.</param>
    /// <param name="Reason">Why; the report prints it.</param>
    internal sealed record Excuse(string Of, string Reason);

    protected override async Task<Refusal?> Not(CaseWork work) =>
        await work.Uncertified()
        ?? (
            (await RequestVisit.Out(work)).FirstOrDefault(each => each.Purpose == VisitPurpose.Supplement) is { } visit
                ? Refusal.Of(
                    "visit-out",
                    $"补充调查的任务{visit.TaskNumber}还没有反馈，调查尚未终结；不再需要的，请先排除该任务（生态环境行政处罚办法第三十七条）。"
                )
                : null
        )
        ?? CaseGuards.Report(work.Case, await work.Evidence())
        ?? DailyFine.Unproven(work.Case, await work.Evidence())
        ?? law.Overtaken(work.Case, work.Today)
        ?? work.Case.RefusedForOne(one =>
            law.Stands(one, work.Today) ? null : Refusal.Of("basis-stale", "案由、行为日期或者依据目录已经变更，请重新选定法律依据。")
        );

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if ((CaseGuards.Blank(request.Course, "course", "调查经过") ?? CaseGuards.Blank(request.Conclusion, "conclusion", "调查结论")) is { } blank)
            return blank;
        var (evidence, grounds) = (await work.Evidence(), await CaseGround.Of(work));
        if ((request.Strict || work.Strict) && file.RestsOnUnreviewedData(evidence))
            return Refusal.Of("monitor-unreviewed", "自动监测数据未经审核，不得作为处罚的证据（行政处罚法第四十一条）。请先“审核监控记录”，或者排除该项证据。");
        if ((request.Strict || work.Strict) && request.WithFine && await work.FineBarred() is { } barred)
            return Refusal.OfField(barred.Code, "withFine", barred.Message);
        if (!ProposedFines.With(new(request.Warning, null, request.Other), request.WithFine, file, grounds).Try(out var proposed, out var why))
            return why;
        var punishes = request.Warning || request.WithFine || request.Other.Count > 0;
        var punished = file.Punished(proposed);
        if (
            work.Strict
            && punishes
            && file.MonitorReview is { Faults.Count: > 0 }
            && punished.Any(one => elements.OfCause(one).Any(element => element.Id == "exceeded"))
            && !evidence.Any(each => each.MonitoringReport)
        )
            return Refusal.Of(
                "exceedance-unproven",
                "自动监测数据没有通过审核，已经排除，案卷中又没有监测报告，不能认定超标（行政处罚法第四十条、第四十一条）。审核结论填错的，请重新“审核监控记录”；否则请登记监测报告，或者建议不予处罚。"
            );
        if (PenaltyKinds.Unknown(request.Other) is { } unknown)
            return Refusal.OfField("penalty-kind", "other", $"没有“{unknown}”这种处罚种类，请从列表中选择。");
        if (punishes && law.Lapsed(file) is { } lapsed)
            return lapsed;
        if (request.Confiscated is { } gains && (gains <= 0 || gains != decimal.Round(gains, 2) || !request.Other.Contains(PenaltyKinds.Confiscation)))
            return Refusal.OfField("confiscation", "confiscated", "没收的数额须大于零、精确到分，并同时勾选“没收违法所得”。");
        if (work.Strict && request.Confiscated is null && request.Other.Contains(PenaltyKinds.Confiscation))
            return Refusal.OfField("confiscation", "confiscated", "没收违法所得须写明数额（行政处罚法第二十八条第二款）。");
        var found = request.Other.Contains(PenaltyKinds.Confiscation) ? request.GainsFound?.Trim() ?? "" : null;
        if (found?.Length > 1000 || (work.Strict && found is ""))
            return Refusal.OfField("gains-unfound", "gainsFound", "没收违法所得须写明数额是怎样认定的：所得的款项、算法和证据，不超过1000个字。");
        var goods = request.Other.Contains(PenaltyKinds.Goods) ? request.Goods?.Trim().TrimEnd('。', '；') ?? "" : null;
        if (goods?.Length > 500 || (work.Strict && goods is ""))
            return Refusal.OfField("goods", "goods", "没收非法财物须写明名称和数量，不超过500个字。");
        var licence = request.Other.Any(PenaltyKinds.TakesLicence) ? request.Licence?.Trim().TrimEnd('。', '；') ?? "" : null;
        if (licence?.Length > 200 || (work.Strict && licence is ""))
            return Refusal.OfField("licence", "licence", "暂扣或者吊销许可证件须写明证件的名称和编号，不超过200个字。");
        proposed = proposed with { Goods = goods is "" ? null : goods, GainsFound = found is "" ? null : found, Licence = licence is "" ? null : licence };
        var basis = request.OtherBasis?.Trim();
        string[] kinds = [.. request.Warning ? [PenaltyKinds.Warning] : Array.Empty<string>(), .. request.Other];
        var unprovided = kinds.Where(kind => !punished.Any(one => law.Provides(one, kind, work.Today))).ToList();
        var beyond = work.Strict ? kinds.Except(punished.SelectMany(one => law.Allowed(file, one, work.Today))).ToList() : unprovided;
        if (beyond.Count > 0 && unprovided.Count == 0 && basis?.Contains('第', StringComparison.Ordinal) != true)
            return Refusal.OfField(
                "penalty-condition",
                "other",
                $"{CaseText.Basis(punished)}规定的{string.Join("、", beyond)}另有条件，或者不由本机关自行决定。条件成立的，请在“选定法律依据”中认定；"
                    + "须报政府批准或者由其他机关决定的，请在作出决定后“移送其他机关”；已经批准或者本机关就是有权机关的，请写明所依据的条款。"
            );
        if (beyond.Count > 0 && basis?.Contains('第', StringComparison.Ordinal) != true)
            return Refusal.OfField(
                "penalty-basis",
                "otherBasis",
                $"所选依据{CaseText.Basis(punished)}没有规定{string.Join("、", unprovided)}。确有其他条款规定的，请写明法律名称和条款，例如“某法第10条第1款”；没有的，请取消勾选。"
            );
        var parts = proposed.Parts?.Zip(file.Violations(), (part, one) =>
            part with
            {
                Kinds = [.. kinds.Where(kind => law.Carrying(punished, kind, file.Defied(), work.Today).Any(each => each.Number == one.Number))],
            }
        );
        proposed = proposed with { OtherBasis = beyond.Count > 0 ? basis : file.Daily?.Basis, Confiscated = request.Confiscated, Parts = parts?.ToList() };
        proposed = proposed with { Instead = request.Instead };
        if (OrderedPenalties.Misplaced(law, file, proposed, work.Today) is { } misplaced)
            return misplaced;
        if (law.Unlawful(file, proposed, work.Strict, "withFine", work.Today) is { } unlawful)
            return unlawful;
        if (work.Strict && punishes && file.Daily is null && file.RefusedForOne(Unsaid) is { } unsaid)
            return unsaid;
        var proofs = await elements.Proven(file, evidence, work.Db, work.Stop);
        await Excuses(work, request, proposed, proofs);
        if ((request.Strict || work.Strict) && await mandates.Unmet(work, proposed) is { } ordered)
            return ordered;
        if (work.Strict && punishes && ElementProof.Gaps(proofs.Where(each => !each.IsExplained(file)), punished) is { } gaps)
            return Refusal.Of(
                "elements-unproven",
                $"{gaps}还没有证据，不能建议处罚（行政处罚法第四十条）。请“登记证据”；已有的证据能够证明的，请在“对应证据”中勾选；无须另行取证的，请在报告中写明理由。"
            );
        proposed = OrderedPenalties.WithReferred(law, file, proposed, work.Today);
        var paper = await work.Issue("DOC16", _ =>
            InvestigationReport.Blocks(file, evidence, request.Course, request.Conclusion, proposed, grounds, work.Today)
        );
        await work.AskToSign(paper, "调查人员", file.Investigators.Select(each => each.PersonId));
        file.Report = new Report(
            request.Course.Trim(),
            request.Conclusion.Trim(),
            proposed,
            request.Complex,
            request.PublicInterest,
            paper.Id,
            work.Caller.Name,
            work.Now
        );
        (file.Review, file.SentBack) = (null, false);
        work.Say($"提交调查报告，建议{CaseText.PenaltyLine(proposed)}");
        return null;

        Refusal? Unsaid(Violation one) => proposed.PardonOf(one.Number) is null ? BasisChoosing.Unsaid(one.Law!, law.Compared(file, one, work.Today)) : null;
    }

    // Keeps the reasons for what is really left out. One of a report that came back falls away with what it excused.
    private async Task Excuses(CaseWork work, Request request, Penalty proposed, IReadOnlyList<ElementProof> proofs)
    {
        var (file, tracks) = (work.Case, await work.Tracks());
        var earlier = file.Forgone;
        file.Forgone = [];
        var (all, open) = (mandates.Penalties(file, tracks, work.Today), mandates.Ahead(file, proposed, tracks, work.Today));
        var met = all.Select(each => each.Step).Except(open.Select(each => each.Step));
        var settled = met.Concat(proofs.Where(each => each.EvidenceIds.Count > 0).Select(each => each.Step())).ToHashSet();
        file.Forgone = earlier.FindAll(each => !settled.Contains(each.Step));
        foreach (var mandate in open.Where(each => each.Kinds.Count > 0))
            if (ReasonOf(request.Forgone, mandate.Step) is { } reason)
                work.Forgo(mandate.Step, mandate.Article, reason);
        foreach (var gap in proofs.Where(each => each.EvidenceIds.Count == 0))
            if (ReasonOf(request.Unproven, gap.Element.Id) is { } reason)
                work.Forgo(gap.Step(), "", reason);

        static string? ReasonOf(IReadOnlyList<Excuse>? given, string of) =>
            given?.FirstOrDefault(each => each?.Of == of && !string.IsNullOrWhiteSpace(each.Reason))?.Reason;
    }
}
