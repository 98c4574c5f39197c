using Qingjian.Judgement.Patterns.Daily;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>The list of one day and area as it stood when somebody decided a matter. A list that was not full gets a further row when it has grown.</summary>
internal sealed class MorningDay
{
    public required string Id { get; init; }
    public DateOnly Day { get; init; }

    /// <summary>Division code of the post, so that a city and each of its counties have a list of their own.</summary>
    public required string Area { get; init; }
    public IReadOnlyList<string> MatterKeys { get; init; } = [];

    /// <summary>The caller's list of today, and whether it is stored as it is.</summary>
    public static async Task<(MorningDay List, bool Stored)> LoadToday(MonitoringDb db, IEnumerable<GatheredMatter> matters, CancellationToken ct)
    {
        var (today, area) = (db.Today, db.Caller.DivisionCode);
        var rows = await db.Set<MorningDay>().AsNoTracking().Where(row => row.Day == today && row.Area == area).OrderBy(row => row.Id).ToListAsync(ct);
        var storedKeys = rows.MaxBy(row => row.MatterKeys.Count)?.MatterKeys ?? [];
        var keys = DailyList.Choose(matters.Select(m => new DailyCandidate(m.Key, m.Scored.Score, m.Scored.MayBeClue, m.Stage)), storedKeys);
        return (
            new()
            {
                Id = NewId.Make(),
                Day = today,
                Area = area,
                MatterKeys = keys,
            },
            keys.Count == storedKeys.Count
        );
    }
}
