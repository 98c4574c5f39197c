using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>Each gateway serves the applicants that are connected to it, once a second, however many packets they send. Without applicants it does not query
/// the database.</summary>
internal sealed class EnrolLoggers(IServiceScopeFactory scopes, MainDatabase database, LinkBoard links, Node node, ILogger<EnrolLoggers> log)
    : ClusterLoop(node.HasAnyRole(NodeRoles.Gateway), TimeSpan.FromSeconds(1), log)
{
    private bool? hasUnconfirmed;

    protected override async Task Step(CancellationToken ct)
    {
        hasUnconfirmed ??= await database.Any("SELECT 1 FROM monitoring_logger_enrolment WHERE state = 'Assigned' AND sent_at IS NOT NULL", ct);
        var applicants = links.Applicants.All;
        if (applicants.Count == 0 && hasUnconfirmed == false)
            return;
        hasUnconfirmed = true;
        await using var scope = scopes.AsSystem();
        await scope.ServiceProvider.GetRequiredService<RecordApplicants>().Run([.. applicants.Where(each => !each.IsStored)], ct);
        hasUnconfirmed = await scope.ServiceProvider.GetRequiredService<DeliverMns>().Run(ct);
    }
}
