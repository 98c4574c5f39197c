using Qingjian.Judgement.Limits;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>Compares what an enterprise published with what it had measured.</summary>
internal static class ComparePublished
{
    public static string OutletOf(ManualResult result) => result.OutletName.Split(' ')[0];

    /// <summary>A sample of the day of the check, or a later one, could not have been published yet.</summary>
    public static IEnumerable<MonitoringDifference> Differences(IEnumerable<ManualResult> results, PublicationCheck check)
    {
        var measured = results.ToLookup(result => (OutletOf(result), result.Factor, BeijingTime.DayOf(result.SampledAt)));
        var published = check.Lines.ToLookup(line => (line.Outlet, line.Factor, line.Day));
        foreach (var key in measured.Select(same => same.Key).Union(published.Select(same => same.Key)).OrderBy(key => key.Item3))
        {
            var (left, wrong) = (measured[key].ToList(), new List<PublishedValue>());
            foreach (var line in published[key])
                if (left.FindIndex(result => Agrees(result, line.Value)) is >= 0 and var at)
                    left.RemoveAt(at);
                else
                    wrong.Add(line);
            var day = BeijingTime.InChinese(key.Item3);
            foreach (var (at, line) in wrong.Index())
                yield return at < left.Count
                    ? new(MonitoringGap.Differs, line.Outlet, line.FactorName, day, Shown(left[at]), line.Value)
                    : new(MonitoringGap.Unfounded, line.Outlet, line.FactorName, day, "", line.Value);
            foreach (var result in left.Skip(wrong.Count).Where(_ => key.Item3 < check.CheckedOn))
                yield return new(MonitoringGap.Unpublished, key.Item1, result.FactorName, day, Shown(result), "");
        }
    }

    // An enterprise may publish the measured or the converted value.
    private static bool Agrees(ManualResult result, string published) =>
        UserInput.Reading(published).Try(out var read, out _)
        && new[] { result.ValueText, result.ConvertedText }.Any(text =>
            text.Length > 0 && UserInput.Reading(text).Try(out var own, out _) && Agrees(own, result.Unit, read)
        );

    // Rounding to the published places is no difference.
    private static bool Agrees(MeasuredValue result, string unit, MeasuredValue read)
    {
        var own = result.Value ?? 0;
        return read.Bound == result.Bound && ((read.Bound != Bound.Exact && (read.Value is null || own == 0)) || Near());

        bool Near() =>
            read.Value is { } value
            && (read.Unit.Length == 0 ? 1 : Units.Factor(unit, UnitText.Normalise(read.Unit))) is { } ratio
            && Math.Abs((own * ratio) - value) <= new decimal(5, 0, 0, false, (byte)Math.Min(28, value.Scale + 1))
            && (value != 0 || own == 0);
    }

    private static string Shown(ManualResult result) =>
        $"{result.ValueText} {(result.Unit.Length > 0 ? UnitText.Shown(result.Unit) : "")}{(result.Exceeded == true ? "（超标）" : "")}".Trim();
}
