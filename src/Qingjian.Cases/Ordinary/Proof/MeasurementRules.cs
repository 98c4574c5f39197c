using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>A case's evidence for the elements that only a measurement can prove, such as an exceedance.</summary>
/// <param name="Proofs">The proofs of the measured elements.</param>
/// <param name="Evidence">The case's evidence, without excluded pieces.</param>
/// <param name="MediumOf">Gives the environmental medium of a violation's cause, such as water.</param>
internal sealed record Measurements(
    Case Case,
    IReadOnlyList<ElementProof> Proofs,
    IReadOnlyList<CaseEvidence> Evidence,
    IReadOnlyList<Sampling> Samplings,
    IReadOnlyList<SamplingMethod> Methods,
    Func<Violation, string?> MediumOf
)
{
    /// <summary>The present results of the case's samples.</summary>
    public IReadOnlyList<HeldResult> Results { get; init; } = [];

    /// <summary>The proofs of the elements that assert an exceedance.</summary>
    public IEnumerable<ElementProof> ListExceedanceProofs() => Proofs.Where(each => ViolationElement.Parse(each.Element.Id).Code is "exceeded" or "over-limit");

    /// <summary>The results behind an exceedance for which the file has only reports whose results do not show one; otherwise null.</summary>
    public string? DescribeContraryResults(ElementProof proof)
    {
        var ids = proof.EvidenceIds.Count > 0 ? proof.EvidenceIds : proof.Fitting;
        var results = Results.Where(each => ids.Contains(each.Piece.Id)).ToList();
        var one = Case.Violations()[ViolationElement.Parse(proof.Element.Id).Violation - 1];
        var hasOtherProof = !ids.All(id => results.Exists(each => each.Piece.Id == id));
        if (results.Count == 0 || hasOtherProof || results.Exists(each => SampleVerdict.ProvesExceedance(each.Measurement) && !IsUnrelatedReading(each, one)))
            return null;
        return string.Join('；', results.Select(each => each.Measurement.Sentence + DescribeWeakness(each, one)));
    }

    // A sample's day and medium are checked with its sampling, which a reading does not have.
    private bool IsUnrelatedReading(HeldResult result, Violation one) =>
        result.Sample is null
        && (
            !one.CoversSampling(result.Measurement.GetDay())
            || (MediumOf(one) is ("water" or "air" or "noise") and var medium && medium != result.Measurement.Medium.ToElement())
        );

    private string DescribeWeakness(HeldResult result, Violation one) =>
        result.Measurement.Verdict.Proof is null ? ""
        : IsUnrelatedReading(result, one) ? "，但与案由或违法行为的日期不符"
        : result.Sample is null ? "，但本次测量不足以认定"
        : "，但样品不足以认定";

    /// <summary>The name of the first such element that nothing in the file can prove.</summary>
    public string? Unproven => Proofs.FirstOrDefault(each => each.Fitting.Count == 0)?.Element.Name;

    /// <summary>The reports on which a measured element relies, or all reports while any element has no proof. Each comes with its sampling, unless the
    /// sampling record was excluded.</summary>
    public IEnumerable<(CaseEvidence Report, Sampling? Sampling)> Reports() =>
        from report in Evidence
        where report.MonitoringReport && ViolationsRelyingOn(report.Id).Any()
        select (report, Samplings.FirstOrDefault(each => each.ReportId == report.Id && Evidence.Any(piece => piece.Id == each.RecordId)));

    /// <summary>The faults of a sampling, in itself and in relation to the violations that rely on it.</summary>
    public IEnumerable<string> ListFaults(Sampling sampling) =>
        sampling.Faults.Concat(ViolationsRelyingOn(sampling.ReportId).SelectMany(one => ListMismatches(sampling, one))).Distinct();

    private IEnumerable<Violation> ViolationsRelyingOn(string reportId) =>
        from proof in Proofs
        where proof.EvidenceIds.Count == 0 || proof.EvidenceIds.Contains(reportId)
        select Case.Violations()[ViolationElement.Parse(proof.Element.Id).Violation - 1];

    private IEnumerable<string> ListMismatches(Sampling sampling, Violation one)
    {
        if (!one.CoversSampling(sampling.On))
            yield return $"采样日期{BeijingTime.InChinese(sampling.On)}不在违法行为的起止日期之内";
        var usedMethod = Methods.FirstOrDefault(each => each.Id == sampling.Method);
        if (usedMethod?.Element is { } medium && MediumOf(one) is ("water" or "air" or "noise") and var causeMedium && causeMedium != medium)
            yield return $"采样方式“{usedMethod.Name}”与案由不符";
        // The wording of the facts may refer to the automatic data, and a standard named by the officer may require a different number of samples.
        if (Evidence.Any(each => each.Origin == "verdict") || sampling.Taken < sampling.Demanded || (usedMethod?.Samples is null && sampling.Demanded > 1))
            yield break;
        foreach (var method in Methods.Where(each => sampling.Taken < each.Samples && each.Words.Any(one.Facts.Contains)))
            yield return $"违法事实认定的是{method.Name}，{method.Standard}要求{method.Samples}个样品，仅采集{sampling.Taken}个";
    }
}

/// <summary>An exceedance needs reviewed automatic data, or a report with its sampling. No statement, photo or reason takes their place.</summary>
internal static class MeasurementRules
{
    private const string Article = "生态环境行政处罚办法第二十九条";
    private const string ProofArticles = "行政处罚法第四十条、第四十一条";

    public static readonly Rule<Measurements>[] ContentRules =
    [
        new("exceedance-unproven", "没有通过审核的自动监测数据不用于认定超标", ProofArticles, it =>
            it.Unproven is not null && it.Case.MonitorReview is { Faults.Count: > 0 }
                ? "自动监测数据未通过审核，已经排除，案卷中又没有监测报告，不能认定超标。如审核结论填错，请重新“审核监控记录”；否则请登记监测报告，或建议不予处罚。"
                : null
        )
        {
            MustKeepHolding = true,
            Defect = 6,
        },
        new("exceedance-unproven", "认定超标有经过审核的自动监测数据或监测报告", ProofArticles, it =>
            it.Unproven is { } name && it.Case.MonitorReview is not { Faults.Count: > 0 }
                ? $"“{name}”只能由监测报告或经过审核的自动监测数据证明，案卷中均没有。询问笔录、照片不能代替；请登记监测报告，或不在违法事实中认定超标。"
                : null
        )
        {
            MustKeepHolding = true,
            Defect = 6,
        },
        new("exceedance-gone", "认定超标的，监测结果按当前的数值和限值仍然超标", ProofArticles, it =>
            it.ListExceedanceProofs().Select(it.DescribeContraryResults).OfType<string>().FirstOrDefault() is { } results
                ? $"监测结果不能证明超标：{results}。如结果或限值登记有误，请在样品或笔录的页面上更正；否则请建议不予处罚，或撤销立案。"
                : null
        )
        {
            MustKeepHolding = true,
            Defect = 6,
        },
        new("sampling-faulty", "监测报告的样品数量、采样点位、采样人员、在场人员和机构资质符合要求", Article, it =>
            (
                from each in it.Reports()
                let faults = each.Sampling is null ? "" : string.Join('；', it.ListFaults(each.Sampling))
                where faults.Length > 0
                select $"监测报告“{each.Report.Name}”不能作为认定超标的证据：{faults}。如登记有误，请重新“登记采样情况”；否则请“排除证据”，重新监测。"
            ).FirstOrDefault()
        )
        {
            MustKeepHolding = true,
            Defect = 6,
        },
    ];

    public static readonly Rule<Measurements> SamplingEntered = new("sampling-unentered", "用于认定超标的监测报告附有采样记录，登记了采样情况", Article, it =>
        it.Reports().FirstOrDefault(each => each.Sampling is null).Report is { } report
            ? $"监测报告“{report.Name}”尚无采样记录。请“登记采样情况”：采样记录、样品数量、在场人员和监测机构的资质。"
            : null
    );
}
