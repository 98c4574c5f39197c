using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Complaints;

/// <summary>Answers other modules' queries about complaints.</summary>
internal sealed class ReportedNuisances(MattersDb db) : INuisances
{
    public async Task<IReadOnlyList<ReportedNuisance>> ListReceived(Medium medium, DateTimeOffset since, DateTimeOffset until, CancellationToken ct)
    {
        List<Nuisance> kinds = medium is Medium.Air ? [.. Enum.GetValues<Nuisance>().Where(kind => kind.Element() == "air")] : [Nuisance.Sewage];
        var found = await db.Set<Complaint>()
            .AsNoTracking()
            .Where(c => c.ReceivedAt >= since && c.ReceivedAt < until && kinds.Contains(c.Kind) && c.State != ComplaintState.Declined)
            .OrderBy(c => c.ReceivedAt)
            .ToListAsync(ct);
        return found.ConvertAll(c => new ReportedNuisance(
            c.Id,
            c.Number,
            c.Kind.InChinese(),
            c.ReceivedAt,
            c.Division,
            c.EnterpriseId,
            c is { Longitude: { } east, Latitude: { } north } ? new(east, north) : null
        ));
    }
}
