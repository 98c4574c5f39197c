namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Officers at the source that they inspect now, or are sent to today. This layer shows no phone's position: access to GPS tracks is more
/// restricted.</summary>
internal sealed class OfficersOnMap(MattersDb db) : IMapLayer
{
    public string Key => "officers";
    public Permission Duty => Permission.ReadCases;

    public async Task<IReadOnlyList<MapMark>> ListMarks(CancellationToken ct)
    {
        var today = db.Today;
        var visits = await db.Tasks.AsNoTracking().Where(Crew.IsOutOn(today)).ToListAsync(ct);
        return visits.ConvertAll(t => new MapMark(
            t.EnterpriseId,
            $"{string.Join('、', t.Crew.Select(member => member.Name))}：{t.Target}",
            "执法人员",
            t.State == TaskState.OnSite ? "正在现场" : "今日前往",
            t.State.ToneOf(),
            $"/tasks/{t.Id}"
        ));
    }
}
