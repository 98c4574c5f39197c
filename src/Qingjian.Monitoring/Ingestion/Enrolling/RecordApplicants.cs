using Qingjian.Monitoring.Ingestion.Gateway;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>Stores the request of each new applicant and has it answered. A request beyond the configured limits goes to the quarantine unanswered.</summary>
internal sealed class RecordApplicants(MonitoringDb db, Workflow<LoggerEnrolment> workflow, LinkBoard links, IOptions<GatewayOptions> options)
{
    public async Task Run(IReadOnlyList<Applicant> applicants, CancellationToken ct)
    {
        if (applicants.Count == 0)
            return;
        var fingerprints = applicants.Select(each => each.Hardware.Fingerprint).ToList();
        var enrolments = await db.Set<LoggerEnrolment>().Where(row => fingerprints.Contains(row.ProposedMn)).ToDictionaryAsync(row => row.ProposedMn, ct);
        var waitingPeers = await db.Set<LoggerEnrolment>().Where(row => row.State == LoggerEnrolmentState.Waiting).Select(row => row.Peer).ToListAsync(ct);
        foreach (var applicant in applicants)
        {
            var (row, peer) = (enrolments.GetValueOrDefault(applicant.Hardware.Fingerprint), applicant.Session.Peer.ToString());
            if (row is null or { State: LoggerEnrolmentState.Enrolled })
            {
                if (waitingPeers.Count >= options.Value.MostEnrolments || waitingPeers.Count(each => each == peer) >= options.Value.EnrolmentsPerAddress)
                {
                    links.Applicants.Remove(applicant);
                    applicant.Session.Refuse(applicant.Last.Frame, 1001, "待审核的入网申请过多，或来自同一地址的申请过多");
                    continue;
                }
                if (row is null)
                    enrolments[applicant.Hardware.Fingerprint] = await CreateEnrolment(applicant, peer, ct);
                else
                    await workflow.Run<ReopenEnrolment, string>(row, peer, ct);
                waitingPeers.Add(peer);
            }
            applicant.MarkStored();
        }
    }

    private async Task<LoggerEnrolment> CreateEnrolment(Applicant applicant, string peer, CancellationToken ct)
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
