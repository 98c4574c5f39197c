namespace Qingjian.Ambient.Standards;

/// <summary>How sections and rivers are evaluated beyond their class, as <c>law/water-evaluation</c> says.</summary>
/// <param name="NamedFirst">Cyanide and heavy metals, which are listed first among the main polluting factors.</param>
/// <param name="AutomaticFirst">Factors whose hand-taken values count only where there are no automatic ones.</param>
/// <param name="SectionsForShares">A river with fewer sections is judged by their mean concentrations.</param>
/// <param name="RiverStates">The first state that matches applies.</param>
internal sealed record WaterRules(
    IReadOnlyList<string> NamedFirst,
    IReadOnlyList<string> AutomaticFirst,
    int SectionsForShares,
    IReadOnlyList<WaterRules.State> RiverStates
)
{
    internal sealed record State(string Quality, decimal GoodFromPercent = 0, decimal WorstFromPercent = 0);

    /// <param name="goodPercent">Percent of the sections in classes Ⅰ to Ⅲ.</param>
    /// <param name="worstPercent">Percent of them beyond class Ⅴ.</param>
    public string QualityOf(decimal goodPercent, decimal worstPercent) =>
        RiverStates.First(state => goodPercent >= state.GoodFromPercent && worstPercent >= state.WorstFromPercent).Quality;
}
