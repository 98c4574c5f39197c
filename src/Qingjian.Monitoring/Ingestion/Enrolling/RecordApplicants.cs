using Qingjian.Monitoring.Ingestion.Gateway;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>Stores the request of each new applicant and has it answered. A request beyond the configured limits goes to the quarantine unanswered.</summary>
internal sealed class RecordApplicants(MonitoringDb db, Workflow<LoggerEnrolment> workflow, LinkBoard links, IOptions<GatewayOptions> options)
{
    public async Task Run(IReadOnlyList<Applicant> applicants, CancellationToken ct)
    {
        if (applicants.Count == 0)
            return;
        var prints = applicants.Select(each => each.Hardware.Fingerprint).ToList();
        var known = await db.Set<LoggerEnrolment>().Where(row => prints.Contains(row.ProposedMn)).ToDictionaryAsync(row => row.ProposedMn, ct);
        var waiting = await db.Set<LoggerEnrolment>().Where(row => row.State == LoggerEnrolmentState.Waiting).Select(row => row.Peer).ToListAsync(ct);
        foreach (var applicant in applicants)
        {
            var (row, peer) = (known.GetValueOrDefault(applicant.Hardware.Fingerprint), applicant.Session.Peer.ToString());
            if (row is null or { State: LoggerEnrolmentState.Enrolled })
            {
                if (waiting.Count >= options.Value.MostEnrolments || waiting.Count(each => each == peer) >= options.Value.EnrolmentsPerAddress)
                {
                    links.Applicants.Remove(applicant);
                    applicant.Session.Refuse(applicant.Last.Frame, 1001, "待审核的入网申请太多，或者来自同一地址的太多");
                    continue;
                }
                if (row is null)
                    known[applicant.Hardware.Fingerprint] = await Begin(applicant, peer, ct);
                else
                    await workflow.Run<ReopenEnrolment, string>(row, peer, ct);
                waiting.Add(peer);
            }
            applicant.Stored();
        }
    }

    private async Task<LoggerEnrolment> Begin(Applicant applicant, string peer, CancellationToken ct)
    {
        var hardware = applicant.Hardware;
        var row = new LoggerEnrolment
        {
            Id = NewId.Make(),
            ProposedMn = hardware.Fingerprint,
            LoggerNo = hardware.LoggerNo,
            CpuNo = hardware.CpuNo,
            Macs = $"{hardware.Mac1} {hardware.Mac2}".Trim(),
            SystemType = applicant.SystemType,
            Peer = peer,
            AskedAt = db.Now,
        };
        await workflow.Commit(row, workflow.BeginCreate(row, "ask", $"从 {peer} 申请入网", ct));
        return row;
    }
}
