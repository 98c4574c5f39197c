using Qingjian.Platform.Documents.Papers.Numbers;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>Numbers that were issued before this program was used: how they are compared, and how the program's own series continue after them.</summary>
internal sealed partial class PastNumbers(MattersDb db, IOfficers officers) : IEarlierNumbers
{
    private static readonly Dictionary<string, string> Series = new()
    {
        ["任务"] = "task",
        ["现检"] = "inspection",
        ["信访"] = "complaint",
        ["问题"] = "problem",
    };

    private readonly Dictionary<string, string> bureaux = [];

    [GeneratedRegex(@"[〔\[【(﹝〖〕\]】)﹞〗]")]
    private static partial Regex Brackets { get; }

    [GeneratedRegex("第|号$|(?<![0-9])0+(?=[0-9])")]
    private static partial Regex Padding { get; }

    [GeneratedRegex("(?<word>任务|现检|信访|问题)/(?<year>[0-9]{4})/(?<serial>[0-9]{1,6})$")]
    private static partial Regex OwnSeriesPattern { get; }

    /// <summary>A key that is identical for every way of writing a number, such as 〔2025〕7号 and [2025]第07号.</summary>
    public static string KeyOf(string number) => Padding.Replace(Brackets.Replace(UserInput.NameKey(number), "/"), "");

    /// <summary>The key of a number from a register that may restart each year without stating the year, such as 231号.</summary>
    public static string KeyOf(string number, DateOnly day) =>
        KeyOf(number) is var key && key.Contains('/', StringComparison.Ordinal) ? key : $"{day.Year}:{key}";

    /// <summary>A short key for a row that can be distinguished only by its text.</summary>
    public static string Digest(string words) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(UserInput.NameKey(words))))[..24];

    public async Task<IReadOnlyList<string>> ListForYear(int year, CancellationToken ct)
    {
        var digits = year.ToString(CultureInfo.InvariantCulture);
        var rows = await db.Set<BroughtIn>()
            .IgnoreQueryFilters()
            .Where(each => each.PaperNumbers.Contains(digits))
            .Select(each => each.PaperNumbers)
            .ToListAsync(ct);
        return [.. rows.SelectMany(numbers => numbers.Split('\n')).Where(number => number.Contains(digits, StringComparison.Ordinal))];
    }

    /// <summary>Assigns the number of a row. A number in the form of one of this program's series advances that series; a row without a number gets one that
    /// marks it as historical.</summary>
    /// <param name="typed">As the table has it; empty for none.</param>
    /// <param name="word">E.g. 检查.</param>
    /// <param name="day">Beijing day of the row.</param>
    /// <param name="division">The division of the row.</param>
    /// <param name="formerNumber">The number that the row had before a correction.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<string> AssignNumber(string typed, string word, DateOnly day, string division, string? formerNumber, CancellationToken ct)
    {
        if (typed.Length == 0)
            return formerNumber ?? $"历史{word}〔{day.Year}〕{await db.NextNumber($"past.{word}", "", day.Year, ct)}号";
        if (OwnSeriesPattern.Match(KeyOf(typed)) is not { Success: true } ownSeries)
            return typed;
        if (!bureaux.TryGetValue(division, out var bureau))
            bureaux[division] = bureau = (await officers.FindCovering(division, OrganisationKind.Bureau, ct))?.Division ?? division;
        await db.ContinueAfter(Series[ownSeries.Groups["word"].Value], bureau, ReadNumber("year"), ReadNumber("serial"), ct);
        return typed;

        int ReadNumber(string name) => int.Parse(ownSeries.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
    }
}
