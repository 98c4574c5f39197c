using Qingjian.Platform.Files.Shapes;

namespace Qingjian.Ambient.Surveys;

/// <summary>A track as received, from a file or through the API.</summary>
internal sealed record TrackRows(IReadOnlyList<StableSurveyFactor> Factors, IReadOnlyList<StableSurveyPoint> Rows, IReadOnlyList<string> Notes)
{
    public const int MaxFactors = 12,
        MaxRows = 50_000;

    /// <summary>A larger value is an instrument's placeholder for no value, and would make sums overflow.</summary>
    private const double MaxValidValue = 1e12;

    /// <summary>No vehicle, drone or boat that measures goes faster.</summary>
    private const double FastestKmh = 200;

    /// <summary>The positioning error of a receiver between buildings.</summary>
    private const double ScatterMetres = 200;

    /// <summary>The factor values that mean "at least this much", because they are at the end of the instrument's range.</summary>
    public HashSet<(string Factor, double Value)> RangeEnds { get; init; } = [];

    public int Metres => (int)Math.Min(int.MaxValue, Rows.Zip(Rows.Skip(1), MetresBetween).Sum());

    /// <summary>Sorts the points by time, converts them to CGCS2000, and drops those with a missing or false position.</summary>
    public Outcome<TrackRows> CleanTrack(Datum datum, DateTimeOffset now)
    {
        if (Factors.Count is 0 or > MaxFactors || Factors.Any(factor => factor is not { Name.Length: > 0 and <= 40, Unit.Length: <= 20 }))
            return Refusal.Of("survey-factors", $"请提供1至{MaxFactors}个因子，各有名称和单位。");
        if (Factors.DistinctBy(factor => factor.Name).Count() < Factors.Count)
            return Refusal.Of("survey-factors", "有两个因子同名，请改名或去掉一个。");
        if (Rows.Count > MaxRows || Rows.Any(row => row?.Values?.Count != Factors.Count))
            return Refusal.Of("survey-rows", $"一次最多{MaxRows}个点，每个点的数值个数须与因子数一致，请核对。");
        // A receiver without a satellite fix writes zeros.
        var locatedRows = Rows.Where(row => new Coordinates(row.Longitude, row.Latitude).AreInChina).OrderBy(row => row.At).ToList();
        if (locatedRows.Count < 2)
            return Refusal.Of("survey-places", "经纬度在中国境内的点不足两个，请核对经度和纬度是否写反、是否为十进制度。");
        if (locatedRows[^1].At > now.AddHours(1) || locatedRows[0].At.Year < 2000)
            return Refusal.Of("survey-time", "部分点的时间晚于当前时间，或年份不正确，请核对仪器的时钟。");
        var clean = locatedRows.ConvertAll(row => CleanRow(row, datum));
        var jumps = FindJumps(clean);
        List<StableSurveyPoint> rows = [.. clean.Where((_, at) => !jumps.Contains(at))],
            jumped = [.. jumps.Order().Select(at => clean[at])];
        if (rows.Count < 2)
            return Refusal.Of("survey-places", $"各点之间快于每小时{FastestKmh}公里，无法形成轨迹，请核对时间和经纬度。");
        if (rows.TrueForAll(row => row.Values.All(value => value is null)))
            return Refusal.Of("survey-values", "轨迹上没有浓度数值，请核对文件。");
        var notes = Notes.ToList();
        if (Rows.Count - locatedRows.Count is > 0 and var unlocatedCount)
            notes.Add($"有{unlocatedCount}个点没有定位，未计入。");
        if (jumped is [var first, ..])
            notes.Add($"有{jumped.Count}个点位置跳变（快于每小时{FastestKmh}公里），未计入，最早的在{BeijingTime.ClockOf(first.At):HH:mm:ss}。");
        if (locatedRows.Sum(row => row.Values.Count(value => value is not null && !IsValue(value))) is > 0 and var invalidCount)
            notes.Add($"有{invalidCount}个值是-999之类的无效标记，按未测计。");
        return this with { Rows = rows, Notes = notes };
    }

    private static HashSet<int> FindJumps(List<StableSurveyPoint> rows)
    {
        // Some clocks show no seconds, and some receivers repeat their last fix for a while.
        var tick = TimeSpan.FromSeconds(rows.TrueForAll(row => row.At.Second == 0) ? 60 : 1);
        var fixTimes = rows.ConvertAll(row => row.At);
        for (var at = 1; at < rows.Count; at++)
            if (MetresBetween(rows[at - 1], rows[at]) == 0)
                fixTimes[at] = new[] { fixTimes[at - 1], rows[at].At.AddMinutes(-1) }.Max();
        return Jumps.Find(rows.Count, (from, to) =>
            MetresBetween(rows[from], rows[to]) - ScatterMetres <= FastestKmh * 1000 * (rows[to].At - fixTimes[from] + tick).TotalHours
        );
    }

    private static double MetresBetween(StableSurveyPoint one, StableSurveyPoint other) =>
        new Coordinates(one.Longitude, one.Latitude).MetresTo(new(other.Longitude, other.Latitude));

    // Instruments write -999 for no value, while a value slightly below zero is just noise.
    private static bool IsValue(double? value) => value is > -99 and < MaxValidValue;

    public MeasuredTrack ToColumns() =>
        new(
            [.. Rows.Select(row => row.At.ToUnixTimeMilliseconds())],
            [.. Rows.Select(row => row.Longitude)],
            [.. Rows.Select(row => row.Latitude)],
            [
                .. Factors
                    .Select((factor, at) => new TrackColumn(factor.Name, factor.Unit, [.. Rows.Select(row => row.Values[at])]))
                    .Where(column => Array.Exists(column.Values, value => value is not null)),
            ]
        );

    private static StableSurveyPoint CleanRow(StableSurveyPoint row, Datum datum)
    {
        var place = datum switch
        {
            Datum.Gcj02 => Coordinates.FromGcj02(row.Longitude, row.Latitude),
            Datum.Bd09 => Coordinates.FromBd09(row.Longitude, row.Latitude),
            _ => new(row.Longitude, row.Latitude),
        };
        return new(
            row.At,
            place.Longitude.RoundTo(6),
            place.Latitude.RoundTo(6),
            [.. row.Values.Select(value => IsValue(value) ? value : null)],
            row.WindFrom is >= 0 and <= 360 ? row.WindFrom : null,
            row.WindSpeed is >= 0 and < 100 ? row.WindSpeed : null
        );
    }
}
