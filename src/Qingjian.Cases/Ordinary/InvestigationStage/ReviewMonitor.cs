using Qingjian.Cases.Ordinary.Proof;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>The result of reviewing the monitor that produced the data.</summary>
/// <param name="Document">Its legal and technical review.</param>
/// <param name="Faults">The points that do not meet the legal requirements; empty if the data may be used.</param>
/// <param name="ByName">Who carried out the review.</param>
/// <param name="On">Beijing day.</param>
internal sealed record MonitorReview(string Document, IReadOnlyList<string> Faults, string ByName, DateOnly On)
{
    /// <summary>The ids of the originals that were reviewed; null in a review that was stored without them, which covers all.</summary>
    public IReadOnlyList<string>? OriginIds { get; init; }

    public bool Covers(CaseEvidence piece) => OriginIds?.Contains(piece.OriginId) != false;
}

/// <summary>审核监控设备和记录 (处罚法 art 41): the data of a monitor that fails the review are excluded. The review can be repeated, and the data count again if it then
/// passes.</summary>
internal sealed class ReviewMonitor(CaseServices services) : CaseAction<ReviewMonitor.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("法制和技术审核（验收）文件", Example = "名称、文号和日期；没有的写“无”")] string Document,
        [FormField("设备经过审核，符合标准、设置合理、标志明显")] bool Conforms,
        [FormField("设置地点已向社会公布")] bool Published,
        [FormField(
            "记录真实、清晰、完整、准确",
            Hint = "三项均选中方为通过；任一项未选中，自动监测数据和监控录像即不再作为本案证据。如填写有误，可以重新审核。"
        )]
            bool Faithful
    ) : IRequest;

    protected override async Task<bool> IsOffered(CaseWork work) =>
        work.Case.MonitorReview is { Faults.Count: 0 } ? work.Case.RestsOnUnreviewedData(await work.LoadEvidence()) : (await ListRecords(work)).Count > 0;

    protected override Rule<CaseWork>[] Rules =>
        [
            .. CaseRules.Officers,
            new(
                "no-evidence",
                "本案以自动监测数据或监控录像作为证据",
                "",
                async it => (await ListRecords(it)).Count == 0,
                "本案没有以自动监测数据或监控录像作为证据，无须审核。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        (bool Holds, string Fault)[] items =
        [
            (request.Conforms, "设备未经审核或不符合要求"),
            (request.Published, "设置地点未公布"),
            (request.Faithful, "记录不符合要求"),
        ];
        var faults = items.Where(item => !item.Holds).Select(item => item.Fault).ToList();
        var exclusionReason = faults.Count == 0 ? null : DescribeExclusion(faults);
        var records = await ListRecords(work);
        var changed = records.FindAll(piece => piece.Excluded != exclusionReason);
        var repeatPrefix = work.Case.MonitorReview is null ? "" : "重新";
        work.Case.MonitorReview = new(request.Document.Trim(), faults, work.Caller.Name, work.Today)
        {
            OriginIds = records.ConvertAll(piece => piece.OriginId),
        };
        work.AddHistory($"{repeatPrefix}审核监控设备和记录：{(faults.Count == 0 ? "符合要求" : string.Join("，", faults))}", request.Document);
        foreach (var piece in changed)
            piece.Excluded = exclusionReason;
        if (changed.Count > 0)
            work.Case.EvidenceVersion++;
        return null;
    }

    private static string DescribeExclusion(IEnumerable<string> faults) => $"{Exclusion.Unreviewed.InChinese()}：{string.Join("，", faults)}";

    // Lists the monitoring evidence, including pieces that the last review excluded but not those excluded on another ground.
    private static async Task<List<CaseEvidence>> ListRecords(CaseWork work)
    {
        var lastReviewReason = DescribeExclusion(work.Case.MonitorReview?.Faults ?? []);
        var pieces = work.Db.Set<CaseEvidence>().Where(e => e.CaseId == work.Case.Id && (e.Excluded == null || e.Excluded == lastReviewReason));
        return (await pieces.OrderBy(e => e.Ordinal).ToListAsync(work.Cancellation)).FindAll(piece => piece.IsMonitorRecord(work.Case));
    }
}
