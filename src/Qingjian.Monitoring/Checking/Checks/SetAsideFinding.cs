using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>搁置: an officer says why a finding does not count, or takes that back. Both are recorded; the finding stays as it was found.</summary>
internal static class SetAsideFinding
{
    internal sealed record Request(
        long Version,
        [FormField("理由", MaxLength = 1000, Code = "reason-missing", Example = "例如：核对质控记录和现场照片，分析仪当日检修，数值保持。")] string Reason
    ) : IRequest;

    internal sealed record BatchRequest(IReadOnlyList<string> Ids, [FormField("理由", MaxLength = 1000, Code = "reason-missing")] string Reason);

    internal sealed record Changed(string Id, long Version, DateTimeOffset? SetAsideAt);

    public static void Map(RouteGroupBuilder findings)
    {
        findings.MapPost("/{id}/set-aside", CreateHandler(aside: true)).Requires(Permission.ReviewData).WithSummary("搁置异常发现");
        findings.MapPost("/{id}/take-up", CreateHandler(aside: false)).Requires(Permission.ReviewData).WithSummary("恢复已搁置的异常发现");
        findings.MapPost("/set-aside", CreateBatchHandler(aside: true)).Requires(Permission.ReviewData).WithSummary("搁置多项异常发现");
        findings.MapPost("/take-up", CreateBatchHandler(aside: false)).Requires(Permission.ReviewData).WithSummary("恢复多项已搁置的异常发现");
    }

    private static Delegate CreateHandler(bool aside) =>
        [Signals("findings")]
        async Task<Outcome<Changed>> (
            [ById<MonitoringDb>(ChecksVersion = true)] CheckFinding finding,
            [Validated] Request request,
            MonitoringDb db,
            CancellationToken ct
        ) => await SaveDecision(finding, request.Reason.Trim(), aside, db, ct) is { } why ? why : new Changed(finding.Id, finding.Version, finding.SetAsideAt);

    private static Delegate CreateBatchHandler(bool aside) =>
        [Signals("findings")]
        ([Validated] BatchRequest request, MonitoringDb db, CancellationToken ct) =>
            DecideEach.DecideAll(request.Ids, async id =>
                await db.Findings.FirstOrDefaultAsync(finding => finding.Id == id, ct) is { } finding
                    ? await SaveDecision(finding, request.Reason.Trim(), aside, db, ct)
                    : DecideEach.Missing
            );

    private static async Task<Refusal?> SaveDecision(CheckFinding finding, string reason, bool aside, MonitoringDb db, CancellationToken ct)
    {
        if (aside && finding.SetAsideAt is not null)
            return Refusal.Of("finding-set-aside", "该项发现已经搁置，无需再搁置。");
        if (!aside && finding.SetAsideAt is null)
            return Refusal.Of("finding-standing", "该项发现未搁置，无需恢复。");
        var before = finding.SetAsideReason;
        (finding.SetAsideAt, finding.SetAsideBy, finding.SetAsideReason) = aside
            ? (db.Now, db.Caller.Name, reason)
            : ((DateTimeOffset?)null, (string?)null, (string?)null);
        await db.Commit(
            new AuditRecord(
                aside ? "finding.set-aside" : "finding.take-up",
                "finding",
                finding.Id,
                $"{(aside ? "搁置" : "恢复")}异常发现 {finding.EnterpriseName} {finding.OutletName} {FindingTitle.Format(finding.FactorName, finding.Name)}"
            )
            {
                Reason = reason,
            }.AddEvidence(
                "case.step",
                new
                {
                    finding.Id,
                    finding.Code,
                    finding.OutletId,
                    finding.FromAt,
                    finding.ToAt,
                    aside,
                    reason,
                    before,
                    person = db.Caller.PersonId,
                    at = db.Now,
                }
            ),
            ct
        );
        return null;
    }
}
