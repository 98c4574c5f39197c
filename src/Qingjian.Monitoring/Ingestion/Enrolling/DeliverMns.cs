using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.Addresses;
using Qingjian.Monitoring.Ingestion.Gateway.Commands;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>Sends each assigned MN to its applicant (1002), and follows it until the logger has confirmed it or reports under it.</summary>
internal sealed class DeliverMns(
    MonitoringDb db,
    GatewayDb gateway,
    Workflow<LoggerEnrolment> workflow,
    IStations stations,
    LinkBoard links,
    KnownAddresses addresses,
    Conversations conversations
)
{
    private const string WrongPassword = "申请中的访问密码与登记的不一致，MN 未下发；请改正档案或现场的密码";

    private static readonly TimeSpan ResendPause = TimeSpan.FromMinutes(10);

    /// <returns>Whether an MN was sent that is not confirmed yet.</returns>
    public async Task<bool> Run(CancellationToken ct)
    {
        var assigned = await db.Set<LoggerEnrolment>().Where(row => row.State == LoggerEnrolmentState.Assigned).ToListAsync(ct);
        var applicants = links.Applicants.All.Where(each => each.IsStored).OrderByDescending(each => each.Last.At).ToLookup(each => each.Hardware.Fingerprint);
        foreach (var row in assigned)
        {
            if (stations.Find(row.Mn.AsSpan()) is not { } station)
                continue;
            if (row.SentAt is not null && await FindConfirmation(row, station, ct) is { } confirmation)
            {
                await workflow.Run<FinishEnrolment, string>(row, confirmation, ct);
                foreach (var applicant in applicants[row.ProposedMn])
                    links.Applicants.Remove(applicant);
            }
            else if (
                applicants[row.ProposedMn].Where(each => row.SentAt is not { } sent || each.Last.At > sent && db.Now - sent >= ResendPause).ToList()
                is [_, ..] askingApplicants
            )
                await Send(row, station, askingApplicants.Find(each => CheckApplicant(each, station) is null) ?? askingApplicants[0], ct);
        }
        return assigned.Exists(row => row is { State: LoggerEnrolmentState.Assigned, SentAt: not null });
    }

    // Returns why the MN must not be sent, or null. The command contains the registered password, so it goes only to an applicant that has presented it.
    private string? CheckApplicant(Applicant applicant, Station station) =>
        !CryptographicOperations.FixedTimeEquals(applicant.Last.Password, station.Password.Span) ? WrongPassword
        : !addresses.MaySendTo(station, applicant.Session.Peer) ? $"来源地址 {applicant.Session.Peer} 未经核实，MN 未下发；请在该数采仪的链路页核实该地址"
        : null;

    private async Task Send(LoggerEnrolment row, Station station, Applicant applicant, CancellationToken ct)
    {
        if (CheckApplicant(applicant, station) is { } obstacle)
        {
            await NoteTrouble(row, obstacle, ct);
            return;
        }
        (applicant.Offered, var at) = (station, db.Now);
        var fields = new Dictionary<string, string> { ["i23005-Info"] = row.LoggerNo };
        if (
            !(await conversations.Send(links.GetOrAdd(station.Mn).Mn, 1002, fields, Caller.System, applicant.Session, ct)).Try(
                out var conversation,
                out var why
            )
        )
        {
            await NoteTrouble(row, why.Message, ct);
            return;
        }
        (row.SentAt, row.ConversationId, row.Peer, row.Trouble) = (at, conversation, applicant.Session.Peer.ToString(), null);
        await workflow.Commit(row, workflow.BeginChange(row, "send", $"向 {row.Peer} 下发 MN", ct));
    }

    private async Task<string?> FindConfirmation(LoggerEnrolment row, Station station, CancellationToken ct)
    {
        if (
            links.Find(station.Mn)?.TakeSnapshot(station, db.Now) is { LastCommand: not (9011 or 9012) } link
            && link.Peers.Any(peer => peer.Value >= row.SentAt && peer.Key.ToString() == row.Peer)
        )
            return "数采仪已用分配的 MN 上报";
        if (row.Trouble is not null)
            return null;
        var conversation = await gateway.Conversations.AsNoTracking().FirstOrDefaultAsync(each => each.Id == row.ConversationId && each.EndedAt != null, ct);
        if (conversation is { State: ConversationState.Done })
            return "数采仪确认已设置 MN";
        if (conversation is not null)
            await NoteTrouble(row, conversation.Outcome, ct);
        return null;
    }

    // Records one obstacle per attempt; otherwise a stranger could flood the history. Once the password has been corrected, the next obstacle replaces it.
    private async Task NoteTrouble(LoggerEnrolment row, string trouble, CancellationToken ct)
    {
        if (row.Trouble is not (null or WrongPassword) || row.Trouble == trouble)
            return;
        row.Trouble = trouble;
        await workflow.Commit(row, workflow.BeginChange(row, "trouble", trouble, ct));
    }
}
