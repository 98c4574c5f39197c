using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Overview;

/// <summary>A figure of the overview.</summary>
/// <param name="Key">Stable name.</param>
/// <param name="Group">Chinese name of the card's group, e.g. 监测.</param>
/// <param name="Title">What is counted.</param>
/// <param name="Value">The number; null where there is nothing to count from.</param>
/// <param name="Unit">Unit, e.g. 家.</param>
/// <param name="Definition">What is counted.</param>
/// <param name="Path">Console address of the rows.</param>
/// <param name="Needs">Permission without which the card is not shown.</param>
public sealed record OverviewCard(string Key, string Group, string Title, decimal? Value, string Unit, string Definition, string Path, Permission Needs)
    : Figure(Title, Value, Unit, Definition, Path)
{
    /// <summary>A few words beneath the number.</summary>
    public string? Note { get; init; }

    /// <summary><c>good</c>, <c>near</c> or <c>bad</c> where the number asks for attention; null otherwise.</summary>
    [ToneWord]
    public string? Tone { get; init; }

    /// <summary>Returns the card, coloured red if the number is above zero.</summary>
    public OverviewCard BadAboveZero() => this with { Tone = Value > 0 ? "bad" : null };

    /// <summary>Returns the card, coloured yellow if the number is above zero.</summary>
    public OverviewCard NearAboveZero() => this with { Tone = Value > 0 ? "near" : null };
}

/// <summary>A module's numbers for the caller's post. Register with <c>AddScoped&lt;IOverviewSource, …&gt;()</c>.</summary>
public interface IOverviewSource
{
    /// <summary>The position of this source's groups, smallest first.</summary>
    int Order { get; }

    /// <summary>The cards, already within the caller's area.</summary>
    /// <param name="area">Division prefix to narrow to; empty for the whole area.</param>
    /// <param name="ct">Stops waiting.</param>
    Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct);
}
