using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Release;

/// <summary>部门比对 over any range of days, by default the last month.</summary>
internal static class ShowDifferences
{
    internal sealed record View(DateOnly From, DateOnly To, ElementLaw.Rule Rule, IReadOnlyList<ReleaseLine> Lines);

    public static async Task<Outcome<View>> Handle(
        string? division,
        DateOnly? from,
        DateOnly? to,
        ComparePlaces compare,
        ToleranceLaw law,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        var last = to ?? (from is null ? today.AddDays(-today.Day) : today);
        if (!DaySpan.Of(from, last, last.Day, DaySpan.MaxHourlyDays).Try(out var days, out var why))
            return why;
        var lines = (await compare.ListShared(division, days, ct)).ConvertAll(place => ReleaseLine.Of(place, []));
        return new View(days.From, days.To, ElementLaw.Rule.Of(law.On(days.From)), lines);
    }
}
