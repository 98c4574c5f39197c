using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>搁置: an officer says why a finding does not count, or takes that back. Both are recorded; the finding stays as it was found.</summary>
internal static class SetAsideFinding
{
    private const int MaxReasonLength = 1000;

    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Reason">Why, 5 to 1000 characters.</param>
    internal sealed record Request(long Version, string Reason);

    internal sealed record BatchRequest(IReadOnlyList<string> Ids, [FormField("理由", MaxLength = MaxReasonLength)] string Reason);

    internal sealed record Changed(string Id, long Version, DateTimeOffset? SetAsideAt);

    public static void Map(RouteGroupBuilder findings)
    {
        findings
            .MapPost("/{id}/set-aside", (string id, Request request, MonitoringDb db, LiveSignals live, CancellationToken ct) =>
                Handle(id, request, true, db, live, ct)
            )
            .Requires(Permission.ReviewData)
            .WithSummary("搁置异常发现");
        findings
            .MapPost("/{id}/take-up", (string id, Request request, MonitoringDb db, LiveSignals live, CancellationToken ct) =>
                Handle(id, request, false, db, live, ct)
            )
            .Requires(Permission.ReviewData)
            .WithSummary("恢复已搁置的异常发现");
        findings
            .MapPost("/set-aside", (BatchRequest request, MonitoringDb db, LiveSignals live, CancellationToken ct) => HandleBatch(request, true, db, live, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("搁置多项异常发现");
        findings
            .MapPost("/take-up", (BatchRequest request, MonitoringDb db, LiveSignals live, CancellationToken ct) => HandleBatch(request, false, db, live, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("恢复多项已搁置的异常发现");
    }

    private static Task<Outcome<DecideEach.Answer>> HandleBatch(BatchRequest request, bool aside, MonitoringDb db, LiveSignals live, CancellationToken ct) =>
        DecideEach.DecideAll(request.Ids, async id =>
        {
            if (await db.Findings.FirstOrDefaultAsync(finding => finding.Id == id, ct) is not { } finding)
                return DecideEach.Missing;
            if (Validate(finding, request.Reason, aside) is { } why)
                return why;
            await SaveDecision(finding, request.Reason.Trim(), aside, db, live, ct);
            return null;
        });

    private static async Task<Outcome<Changed>> Handle(string id, Request request, bool aside, MonitoringDb db, LiveSignals live, CancellationToken ct)
    {
        if (await db.Findings.FirstOrDefaultAsync(finding => finding.Id == id, ct) is not { } finding)
            return Refusal.NotFound;
        if (Validate(finding, request.Reason, aside) is { } why)
            return why;
        db.ExpectVersion(finding, request.Version);
        await SaveDecision(finding, request.Reason.Trim(), aside, db, live, ct);
        return new Changed(finding.Id, finding.Version, finding.SetAsideAt);
    }

    private static async Task SaveDecision(CheckFinding finding, string reason, bool aside, MonitoringDb db, LiveSignals live, CancellationToken ct)
    {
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
        live.Raise("findings");
    }

    /// <summary>Validates the request without side effects. Returns null when it is valid.</summary>
    internal static Refusal? Validate(CheckFinding finding, string? reason, bool aside)
    {
        if (aside && finding.SetAsideAt is not null)
            return Refusal.Of("finding-set-aside", "这项发现已经搁置，不需要再搁置。");
        if (!aside && finding.SetAsideAt is null)
            return Refusal.Of("finding-standing", "这项发现没有搁置，不需要恢复。");
        if (string.IsNullOrWhiteSpace(reason))
            return Refusal.OfField("reason-missing", "reason", "请写明理由：核对了什么，为什么不成立（或者为什么恢复）。");
        return reason.Length > MaxReasonLength ? Refusal.OfField("reason-too-long", "reason", $"理由不超过{MaxReasonLength}字。") : null;
    }
}
