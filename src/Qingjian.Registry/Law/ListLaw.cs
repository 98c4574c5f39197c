using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Law;

/// <summary>The lists that sources are put on, as <c>law/source-lists</c> says.</summary>
internal sealed class ListLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<ListTable> tables = new(storage.Value, "source-lists");

    public IReadOnlyList<SourceList> Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow())).Body.Lists;

    public SourceList? Find(string code) => Now.FirstOrDefault(list => list.Code == code);
}

internal sealed record ListTable(IReadOnlyList<SourceList> Lists);

/// <param name="Code">Key in rows.</param>
/// <param name="Name">Chinese name.</param>
/// <param name="Months">How long a source stays on it unless it is removed.</param>
/// <param name="ExemptsVisit">Whether a listed source is exempt from visits unless there is a clue.</param>
/// <param name="Grounds">The grounds that bar a source from the list and remove a listed source.</param>
internal sealed record SourceList(string Code, string Name, int Months, bool ExemptsVisit, IReadOnlyList<ListGround> Grounds)
{
    /// <summary>Categories to choose from; empty for a list without.</summary>
    public IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>Other names of the categories, used in documents and in the previous rule.</summary>
    public IReadOnlyList<CategoryName> CategoryNames { get; init; } = [];

    /// <summary>Categories that are no longer offered but are still accepted from an older document.</summary>
    public IReadOnlyList<string> FormerCategories { get; init; } = [];

    /// <summary>Each word that means a category, with that category. The categories themselves come first.</summary>
    public IReadOnlyList<(string Word, string Category)> CategoryWords() =>
        [.. Categories.Concat(FormerCategories).Select(each => (each, each)), .. CategoryNames.Select(each => (each.Name, each.Category))];

    /// <summary>The category that a word means; null when it means none.</summary>
    public string? CategoryOf(string? word) => CategoryWords().FirstOrDefault(each => each.Word == word).Category;

    /// <summary>Whether a document decides the list for a year: it is imported whole, and its months count from the first day of the year.</summary>
    public bool Yearly { get; init; }

    /// <summary>The last day on the list for a source that is listed from the given day.</summary>
    public DateOnly LastDayFrom(DateOnly first) => first.AddMonths(Months).AddDays(-1);

    /// <summary>The name with one of its categories; empty for a list without.</summary>
    public string NameWith(string category) => category.Length > 0 ? $"{Name}（{category}）" : Name;
}

internal sealed record CategoryName(string Name, string Category);

/// <param name="Code">Key known to the module that checks for this ground.</param>
/// <param name="Name">Chinese name.</param>
/// <param name="Days">How many days back the ground is looked for.</param>
internal sealed record ListGround(string Code, string Name, int Days);
