namespace Qingjian.Judgement.Causes;

/// <summary>Additions by a bureau or a later release to a shipped cause. They do not replace it, so later corrections to the shipped cause still
/// apply.</summary>
/// <param name="Code">The code of the shipped cause.</param>
public sealed record CauseAddition(string Code)
{
    /// <summary>Further <see cref="CauseEntry.Words"/>.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>Further <see cref="CauseEntry.Told"/>.</summary>
    public IReadOnlyList<string> Told { get; init; } = [];

    /// <summary>Shipped search words and example facts that the bureau does not want.</summary>
    public IReadOnlyList<string> Dropped { get; init; } = [];

    /// <summary>Further bases; each takes the place of a shipped one with its key.</summary>
    public IReadOnlyList<CauseBasis> Bases { get; init; } = [];

    /// <summary>Further <see cref="CauseEntry.Titles"/>.</summary>
    public IReadOnlyList<OtherTitle> Titles { get; init; } = [];

    /// <inheritdoc cref="CauseEntry.Assignments"/>
    public IReadOnlyList<Assignment> Assignments { get; init; } = [];

    /// <summary>The shipped cause with these additions applied.</summary>
    public CauseEntry ApplyTo(CauseEntry shipped) =>
        shipped with
        {
            Words = [.. shipped.Words.Except(Dropped).Union(Words)],
            Told = [.. shipped.Told.Except(Dropped).Union(Told)],
            Titles = [.. shipped.Titles, .. Titles],
            Assignments = [.. shipped.Assignments, .. Assignments],
            Bases =
            [
                .. shipped.Bases.Select(basis => Bases.FirstOrDefault(addedBasis => addedBasis.Key() == basis.Key()) ?? basis),
                .. Bases.Where(addedBasis => shipped.Bases.All(basis => basis.Key() != addedBasis.Key())),
            ],
        };
}
