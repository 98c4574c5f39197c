using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Draws;

/// <summary>How many are drawn, as <c>law/draw-ratios</c> says.</summary>
internal sealed class DrawLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<DrawRatios> ratios = new(storage.Value, "draw-ratios");

    /// <summary>The ratios for a draw that is prepared on a day.</summary>
    public DrawRatios On(DateOnly day) => ratios.On(day).Body;
}

/// <param name="Team">Inspectors for each object.</param>
/// <param name="LoadFactor">How much more than an even share one inspector may be drawn for.</param>
/// <param name="Classes">Classes in the order of the draw.</param>
internal sealed record DrawRatios(int Team, decimal LoadFactor, IReadOnlyList<ClassRatio> Classes)
{
    /// <summary>Most objects that one inspector is drawn for.</summary>
    public int MaxVisits(int drawn, int inspectors) => inspectors == 0 ? 0 : (int)Math.Ceiling(LoadFactor * Team * drawn / inspectors);
}

/// <param name="Code">Code of the class: key, special or general.</param>
/// <param name="Name">Its name.</param>
/// <param name="City">For a bureau of a city.</param>
/// <param name="County">For one of a county.</param>
internal sealed record ClassRatio(string Code, string Name, Ratio City, Ratio County)
{
    /// <summary>The ratio that binds the bureau of a division.</summary>
    public Ratio For(string division) => DivisionScope.Prefix(division).Length > 4 ? County : City;
}

/// <param name="QuarterPercent">Per cent of the objects in a quarter.</param>
/// <param name="PerInspectorYear">Objects in a year for each inspector on post.</param>
internal sealed record Ratio(decimal? QuarterPercent = null, int? PerInspectorYear = null)
{
    /// <summary>Least number to draw in a quarter.</summary>
    public int MinimumToDraw(int objects, int inspectors) =>
        Math.Min(objects, (int)Math.Ceiling(QuarterPercent is { } percent ? objects * percent / 100 : (PerInspectorYear ?? 0) * (decimal)inspectors / 4));

    /// <summary>Divides the joint minimum of several areas among them in proportion to their objects, losing nothing to rounding.</summary>
    public List<int> SplitMinimum(IReadOnlyList<int> objects, int inspectors)
    {
        var (min, all) = (MinimumToDraw(objects.Sum(), inspectors), Math.Max(1, objects.Sum()));
        int CumulativeShare(int areas) => (int)Math.Round((decimal)min * objects.Take(areas).Sum() / all, MidpointRounding.AwayFromZero);
        return [.. Enumerable.Range(0, objects.Count).Select(at => CumulativeShare(at + 1) - CumulativeShare(at))];
    }
}
