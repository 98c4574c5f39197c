namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Why a piece may not be relied on.</summary>
internal enum Exclusion
{
    [Label("以非法手段取得（行政处罚法第四十六条）")]
    Unlawful,

    [Label("与同一时段的现场监测数据不一致，以现场数据为准（生态环境行政处罚办法第三十条）")]
    SiteDataPrevail,

    [Label("监控记录未经审核或者审核不符合要求（行政处罚法第四十一条）")]
    Unreviewed,

    [Label("不能查证属实或者与本案无关（行政处罚法第四十六条）")]
    Unproven,
}

/// <summary>排除证据: the piece stays in the file with the reason, and no later paper relies on it.</summary>
internal sealed class ExcludeEvidence(CaseServices services) : CaseAction<ExcludeEvidence.Request>(services)
{
    /// <param name="EvidenceId">The piece.</param>
    /// <param name="Ground">The ground of the law.</param>
    /// <param name="Reason">What is the matter with it.</param>
    internal sealed record Request(
        long Version,
        [FormField("证据", Code = "no-evidence")] string EvidenceId,
        [FormField("法定理由")] Exclusion Ground,
        [FormField("具体情况", MaxLength = FormFieldAttribute.Paragraphs)] string Reason
    ) : IRequest, IHasReason;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-site-data",
                "以现场数据为准的，排除的是自动监测数据，且案卷中有现场监测报告",
                "生态环境行政处罚办法第三十条",
                async it =>
                    it.Request.Ground == Exclusion.SiteDataPrevail
                    && await it.Work.LoadEvidence() is var all
                    && all.FirstOrDefault(e => e.Id == it.Request.EvidenceId) is { } piece
                    && (piece.Origin != "verdict" || !all.Any(e => e.MonitoringReport)),
                "该理由仅适用于自动监测数据，且案卷中须有现场监测报告，请先登记报告。"
            )
            {
                Field = "ground",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var validEvidence = await work.Db.Set<CaseEvidence>().Where(e => e.CaseId == work.Case.Id && e.Excluded == null).ToListAsync(work.Cancellation);
        if (validEvidence.Find(e => e.Id == request.EvidenceId) is not { } piece)
            return Refusal.OfField("no-evidence", "evidenceId", "未找到该证据，或已被排除，请刷新后重新选择。");
        piece.Excluded = $"{request.Ground.InChinese()}：{request.Reason.Trim()}";
        work.Case.EvidenceVersion++;
        work.AddHistory($"排除证据：{piece.Name}", piece.Excluded);
        return null;
    }
}
