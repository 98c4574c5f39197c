using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Elements;

/// <summary>The assessment result of one site.</summary>
/// <param name="Says">The result in words, or the reason why the site cannot be assessed.</param>
internal sealed record SiteAssessment(AmbientSite Site, string Says)
{
    /// <summary>Null without data, and without a standard.</summary>
    public ElementLaw.Grade? Grade { get; init; }

    /// <summary>Whether the grade is acceptable.</summary>
    public bool Good { get; init; }

    /// <summary>The day of the sample that was judged, or the last with a value.</summary>
    public DateOnly? On { get; init; }
    public IReadOnlyList<Part> Parts { get; init; } = [];
    public IReadOnlyList<Curve> Curves { get; init; } = [];

    /// <summary>One figure of the assessment.</summary>
    internal sealed record Part(string Name, string Unit, decimal Value)
    {
        /// <summary>The limit as text; empty if there is no limit.</summary>
        public string Limit { get; init; } = "";

        /// <summary>The value divided by its limit, where that ratio is meaningful.</summary>
        public decimal? Share { get; init; }
        public ElementLaw.Grade? Grade { get; init; }

        /// <summary>For noise: how many days or nights met the limit, out of those counted in <see cref="Judged"/>.</summary>
        public int Met { get; init; }
        public int Judged { get; init; }
    }

    internal sealed record Curve(string Name, string Unit, decimal? Limit, IReadOnlyList<Point> Points);

    internal sealed record Point(DateOnly Day, decimal Value);
}
