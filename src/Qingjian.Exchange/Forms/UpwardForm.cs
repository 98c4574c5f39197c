using System.Text.Json.Serialization;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Forms;

/// <summary>One column as an upper platform wants it.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Code">Its name for machines, or null.</param>
/// <param name="Field">Which of <see cref="IReportable.Fields"/> fills it.</param>
/// <param name="Text">The same text in every row, where no field does.</param>
/// <param name="Required">The platform refuses a row without it.</param>
/// <param name="Most">Most characters.</param>
/// <param name="Pattern">A regular expression that the whole text has to fit.</param>
/// <param name="Codes">The platform's code for each of this program's labels; any other label is a fault.</param>
internal sealed record UpwardColumn(
    string Name,
    string? Code = null,
    string? Field = null,
    string? Text = null,
    bool Required = false,
    int? Most = null,
    string? Pattern = null,
    IReadOnlyDictionary<string, string>? Codes = null
)
{
    /// <summary>Converts a label to the platform's code; a label without a code is returned unchanged.</summary>
    public string ToCode(string word) => Codes?.GetValueOrDefault(word) ?? word;

    /// <summary>Compiles the pattern without backtracking, so that matching takes linear time whatever a bureau has written.</summary>
    /// <exception cref="ArgumentException">The pattern is malformed.</exception>
    /// <exception cref="NotSupportedException">The pattern uses lookahead or lookbehind.</exception>
    public Regex? CompilePattern() => Pattern is null ? null : new($"^(?:{Pattern})\\z", RegexOptions.NonBacktracking | RegexOptions.CultureInvariant);
}

/// <summary>报表: the columns, codes and required fields of an upper platform.</summary>
/// <param name="Name">Unique in the installation; the form's editions share it.</param>
/// <param name="Subject">The <see cref="IReportable.Subject"/> of its rows.</param>
/// <param name="Source">The document that it was copied from.</param>
/// <param name="KnownBy">Heading of the column by which the platform's receipts name a row.</param>
/// <param name="Columns">In their order.</param>
/// <param name="DateFormat">One of <see cref="DateFormats"/>.</param>
/// <param name="Since">Inspections and cases before this Beijing day are not reported.</param>
/// <param name="Edition">Counts from 1.</param>
/// <param name="Example">The form is a sample and belongs to no real platform.</param>
internal sealed record UpwardForm(
    string Name,
    string Subject,
    string Source,
    string KnownBy,
    IReadOnlyList<UpwardColumn> Columns,
    string DateFormat = "yyyy-MM-dd",
    DateOnly? Since = null,
    int Edition = 1,
    bool Example = false
)
{
    public static readonly string[] DateFormats = ["yyyy-MM-dd", "yyyy/MM/dd", "yyyyMMdd"];

    /// <summary>The partner bureau that receives the rows; null for the form of a platform.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Partner? Partner { get; init; }

    /// <summary>One of the program's values as text; empty where nothing is known.</summary>
    public string FormatValue(object? value) => FormatValue(value, DateFormat);

    public static string FormatValue(object? value, string dateFormat) =>
        value switch
        {
            PersonalField => "",
            bool yes => yes ? "是" : "否",
            DateOnly day => day.ToString(dateFormat, CultureInfo.InvariantCulture),
            decimal number => UserInput.TrimZeros(number).ToString(CultureInfo.InvariantCulture),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)?.Trim() ?? "",
        };

    /// <summary>The cells of a row by their headings.</summary>
    public Dictionary<string, string> ByHeading(List<string> cells) => Columns.Zip(cells).ToDictionary(each => each.First.Name, each => each.Second);

    /// <summary>Refuses if the form is faulty, so that no batch can be made in it; otherwise null.</summary>
    /// <param name="rows">The subject of the form; null where the program has no such subject.</param>
    public Refusal? Validate(IReportable? rows)
    {
        var faults = rows is null ? [$"没有上报内容“{Subject}”。"] : ListFaults([.. rows.Fields]).ToList();
        return faults.Count == 0 ? null : Refusal.Of("form-unfit", $"报表“{Name}”有误：{string.Concat(faults.Take(5))}请改正后重新上传。");
    }

    private IEnumerable<string> ListFaults(HashSet<string> fields)
    {
        if (!DateFormats.Contains(DateFormat))
            yield return "日期的格式不在可选的三种之内。";
        if (!Columns.Any(column => column.Name == KnownBy && column.Field is not null))
            yield return "应当有一列是回执标识，并且取自本系统的数据。";
        foreach (var twice in Columns.GroupBy(column => column.Name).Where(same => same.Count() > 1))
            yield return $"列名“{twice.Key}”重复。";
        foreach (var column in Columns)
        {
            if (column.Field is { } field && !fields.Contains(field))
                yield return $"“{column.Name}”取自“{field}”，{Subject}没有该项。";
            if (column is { Field: not null, Text: not null })
                yield return $"“{column.Name}”不能既取自数据又有固定值。";
            if (!HasValidPattern(column))
                yield return $"“{column.Name}”的格式不是可用的正则表达式。";
        }
    }

    private static bool HasValidPattern(UpwardColumn column)
    {
        try
        {
            _ = column.CompilePattern();
            return true;
        }
        catch (Exception fault) when (fault is ArgumentException or NotSupportedException)
        {
            return false;
        }
    }
}
