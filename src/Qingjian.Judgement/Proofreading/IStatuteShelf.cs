using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Proofreading;

/// <summary>A law as running text cites it.</summary>
/// <param name="Start">Its first character.</param>
/// <param name="End">The position after its last.</param>
/// <param name="Law">Its short name; empty where the text does not say which law it means.</param>
/// <param name="Places">Empty where the law is named without an article.</param>
public sealed record CitedPlaces(int Start, int End, string Law, IReadOnlyList<Citation> Places);

/// <summary>The end of a law.</summary>
/// <param name="From">The first day on which it no longer holds.</param>
/// <param name="By">The article that says so, where that is known.</param>
public sealed record Repeal(DateOnly From, Citation? By);

/// <summary>Access to the loaded statute texts, as needed to check a paper.</summary>
public interface IStatuteShelf
{
    /// <summary>The laws that a text cites, in their order. The text must use half-width punctuation.</summary>
    IReadOnlyList<CitedPlaces> CitedIn(string text);

    /// <summary>The wording of a provision on a day; null where it is not loaded.</summary>
    string? FindWording(Citation place, DateOnly day);

    /// <summary>Whether the law has this place on a day; null where the texts at hand cannot tell.</summary>
    bool? Has(Citation place, DateOnly day);

    /// <summary>The day on which a law first came into force; null where only a revised text is at hand, or none.</summary>
    DateOnly? FirstDay(string law);

    /// <summary>Null where no end of the law is known.</summary>
    Repeal? RepealOf(string law);
}
