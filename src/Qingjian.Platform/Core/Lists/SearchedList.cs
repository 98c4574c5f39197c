namespace Qingjian.Platform.Core.Lists;

/// <summary>Metadata of a list's endpoint. The searched list is created at the first search.</summary>
internal sealed record Searchable(Func<SearchedList?> Make);

/// <summary>How the global search queries a list. It finds only what the list would show the same caller.</summary>
/// <param name="Thing">Type of what is listed.</param>
/// <param name="OtherNumbers">The list only holds additional numbers of entities that other lists show.</param>
/// <param name="Among">Those of the given entities that the list shows the caller; with a search word, those that the list finds by that word.</param>
/// <param name="Fields">The fields that the list declares as its numbers and texts.</param>
/// <param name="Describe">Describes those of the given entities that the caller may see.</param>
internal sealed record SearchedList(
    Type Thing,
    bool OtherNumbers,
    Func<IReadOnlyList<string>, string?, IServiceProvider, CancellationToken, Task<List<string>>> Among,
    IReadOnlyList<System.Linq.Expressions.LambdaExpression> Fields,
    Func<IReadOnlyList<string>, IServiceProvider, CancellationToken, Task<IReadOnlyList<DescribedRow>>> Describe
);

internal sealed record DescribedRow(string Id, IReadOnlyList<string> Numbers, IReadOnlyList<ListedFact> Facts);

/// <summary>A cell of a list in words.</summary>
/// <param name="Label">Heading of its column.</param>
/// <param name="Text">The content of the cell.</param>
public sealed record ListedFact(string Label, string Text);
