namespace Qingjian.Matters.Complaints;

/// <summary>Open complaints on the map, where their informants marked them. A mark may be a home, so only readers of complaints see it.</summary>
internal sealed class ComplaintsOnMap(MattersDb db) : IMapLayer
{
    public string Key => "complaints";

    public Permission Duty => Permission.ReadCases;

    public async Task<IReadOnlyList<MapMark>> ListMarks(CancellationToken ct)
    {
        var open = await db.Set<Complaint>()
            .AsNoTracking()
            .Where(c => c.State == ComplaintState.Received || c.State == ComplaintState.Accepted)
            .OrderByDescending(c => c.ReceivedAt)
            .ToListAsync(ct);
        return open.ConvertAll(c => new MapMark(
            c.EnterpriseId,
            $"{c.Number} {c.Place}",
            c.Kind.InChinese(),
            c.State.InChinese(),
            c.State.ToneOf(),
            $"/complaints/{c.Id}"
        )
        {
            At = c is { Longitude: { } east, Latitude: { } north } ? (east, north, c.Division) : null,
        });
    }
}
