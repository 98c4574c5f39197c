namespace Qingjian.Platform.Core.Lists;

/// <summary>Metadata of a list's endpoint. What it holds is made at the first search.</summary>
internal sealed record Searchable(Func<SearchedList?> Make);

/// <summary>How the one search asks a list. It finds only what the list would show the same caller.</summary>
/// <param name="Thing">Type of what is listed.</param>
/// <param name="OtherNumbers">The list only knows further numbers of things that other lists show.</param>
/// <param name="Among">Those of some things that the list shows the caller; with a word, those that it finds by that word.</param>
/// <param name="Fields">What it declares as its numbers and texts.</param>
/// <param name="Describe">Those of some things that the caller may see.</param>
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
/// <param name="Text">What it holds.</param>
public sealed record ListedFact(string Label, string Text);
