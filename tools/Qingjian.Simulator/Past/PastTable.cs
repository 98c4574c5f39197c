using System.Globalization;

namespace Qingjian.Simulator.Past;

/// <summary>One of the bureau's old registers. Its rows begin with number, party, county and day, and each county numbers them by year.</summary>
/// <param name="Key">The kind of import.</param>
/// <param name="Kind">The tab of 历史数据 that lists its rows.</param>
/// <param name="Series">The word in its numbers.</param>
internal sealed record PastTable(string Key, string Kind, string Title, string Series, string Headings)
{
    public List<(Party Party, DateOnly Day, object?[] Cells)> Rows { get; } = [];

    public void Add(Party party, DateOnly day, params object?[] cells) => Rows.Add((party, day, cells));

    /// <summary>The number of a further row of that county and year.</summary>
    public string NextNumber(Party party, DateOnly day) =>
        Number(party, Series, day, 1 + Rows.Count(row => row.Party.Division == party.Division && row.Day.Year == day.Year));

    private static string Number(Party party, string series, DateOnly day, int serial) => $"演环{party.County}{series}〔{day.Year}〕{serial}号";

    public string Csv()
    {
        var lines = Rows.OrderBy(row => row.Day)
            .GroupBy(row => (row.Party.Division, row.Day.Year))
            .SelectMany(same => same.Select((row, at) => Line(Number(row.Party, Series, row.Day, at + 1), row.Party, row.Day, row.Cells)));
        return string.Join('\n', lines.Prepend(Headings));
    }

    private static string Line(string number, Party party, DateOnly day, object?[] cells) =>
        $"{number},{party.Name},{party.Division},{day:O},"
        + string.Join(',', cells.Select(cell => cell is DateOnly on ? $"{on:O}" : Convert.ToString(cell, CultureInfo.InvariantCulture)));
}
