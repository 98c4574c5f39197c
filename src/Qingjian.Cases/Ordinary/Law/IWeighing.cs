using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>What the ordinary procedure asks when a fine is weighed.</summary>
internal interface IWeighing
{
    /// <summary>
    /// The tables that a violation may be weighed by, fitted to the range of its basis once that is chosen: those of its area on the day of the act and today,
    /// and examples only as long as there is none.
    /// </summary>
    Task<IReadOnlyList<DiscretionTable>> Tables(Case caseFile, Violation one, CancellationToken ct);

    /// <summary>One of them by id.</summary>
    Task<Outcome<DiscretionTable>> Table(Case caseFile, Violation one, string id, CancellationToken ct);

    /// <summary>What the file and the house know of the circumstances.</summary>
    /// <param name="caseFile">The case.</param>
    /// <param name="one">One of its violations.</param>
    /// <param name="fromAct">Look back from the first day of the act; else from its discovery.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<Known>> Known(Case caseFile, Violation one, bool fromAct, CancellationToken ct);

    /// <summary>How a fine in yuan stands out from those of like cases, in a sentence; null where it does not, or there are too few.</summary>
    Task<string?> Outlier(Case caseFile, Violation one, Money yuan, CancellationToken ct);
}

/// <summary>A circumstance that need not be asked for.</summary>
/// <param name="Fact">Which.</param>
/// <param name="Value">In the unit of the fact.</param>
/// <param name="Said">The same as a sentence.</param>
/// <param name="EvidenceIds">Evidence of the case that shows it.</param>
/// <param name="Sources">Pages on which it can be read.</param>
internal sealed record Known(KnownFact Fact, decimal Value, string Said, IReadOnlyList<string> EvidenceIds, IReadOnlyList<KnownSource> Sources)
{
    /// <summary>The same as a paper tells it to the party, where <see cref="Said"/> speaks to the officer.</summary>
    public string? OnPaper { get; init; }

    /// <summary>The grade that what is known gives a factor, with what gives it; null where nothing does.</summary>
    public static (DiscretionOption Grade, Known By)? Grade(DiscretionFactor factor, IReadOnlyList<Known> known) =>
        factor.Facts.SelectMany(fact => known.Where(each => each.Fact == fact)).FirstOrDefault() is { } by && factor.GradeOf(by.Fact, by.Value) is { } grade
            ? (grade, by)
            : null;
}

/// <param name="Name">Number or name.</param>
/// <param name="Path">Page of the console.</param>
internal sealed record KnownSource(string Name, string Path);
