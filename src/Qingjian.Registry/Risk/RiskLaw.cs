using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Risk;

/// <summary>What makes a source risky, as <c>law/risk-scoring</c> says.</summary>
internal sealed class RiskLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<RiskTable> tables = new(storage.Value, "risk-scoring");

    public RiskTable Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow())).Body;
}

/// <param name="Rules">The signs of risk that are scored.</param>
/// <param name="Levels">Highest first.</param>
internal sealed record RiskTable(IReadOnlyList<RiskRule> Rules, IReadOnlyList<RiskBand> Levels)
{
    public RiskLevel LevelOf(int points) => Levels.First(level => points >= level.From).Code;
}

/// <summary>One sign of risk: a kind of conduct, an entry in the file, a tag or an industry.</summary>
/// <param name="Name">Chinese name.</param>
/// <param name="Points">Points for each occurrence.</param>
/// <param name="Most">The most points that the rule can add.</param>
internal sealed record RiskRule(string Name, int Points, int Most)
{
    public string? Conduct { get; init; }

    /// <summary>How many days back conduct counts.</summary>
    public int Days { get; init; }

    /// <summary>Kind of entry.</summary>
    public string? Entry { get; init; }

    /// <summary>Field of the entry that must hold one of <see cref="Values"/>; null for any entry of the kind.</summary>
    public string? Field { get; init; }
    public IReadOnlyList<string> Values { get; init; } = [];
    public string? Tag { get; init; }

    /// <summary>Prefixes of industry codes in GB/T 4754.</summary>
    public IReadOnlyList<string> Industries { get; init; } = [];
}

/// <param name="Code">Level.</param>
/// <param name="From">Fewest points.</param>
internal sealed record RiskBand(RiskLevel Code, int From);
