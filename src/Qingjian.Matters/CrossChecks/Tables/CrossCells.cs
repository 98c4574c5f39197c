using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>Reads the cells of one row into the values that are compared. What a cell does not say stays null.</summary>
internal sealed partial class CrossCells(Cells cells, IReadOnlyList<Division> provinces)
{
    public const string Unit = "计量单位",
        CoordinateSystem = "坐标系";
    private const int MaxTextLength = 200;

    /// <summary>What was read so far, by the names of the fields.</summary>
    public Dictionary<string, object?> Values { get; } = [];

    /// <summary>Division code of the area that the import is complete for.</summary>
    public string Area { get; set; } = "";

    public static string MaskName(string name) => name.Length == 0 ? "" : $"{name.EnumerateRunes().First()}**";

    public static bool IsMasked(string name) => name.EndsWith("**", StringComparison.Ordinal);

    /// <summary>Whether a text is a month, a quarter or a year.</summary>
    public static bool IsPeriod(string text) => PeriodPattern().IsMatch(text);

    /// <summary>The value of a field by its reader.</summary>
    public object? Read(CrossField field)
    {
        var (first, second) = (field.From.Count > 0 ? field.From[0] : field.Title, field.From.ElementAtOrDefault(1));
        return field.Reader switch
        {
            CrossReader.Text => ReplaceByWord(Join(Text)),
            CrossReader.Code => ReplaceByWord(Join(Code)),
            CrossReader.Identifier => Identifier(first),
            CrossReader.People => MaskPeople(first),
            CrossReader.WasteCode => WasteCodes.Normalise(Code(first)),
            CrossReader.Number => Number(first),
            CrossReader.Amount => Amount(first, field.Unit),
            CrossReader.AmountIfConvertible => Amount(first, field.Unit, allowOtherUnits: true),
            CrossReader.Water => WaterVolume(first),
            CrossReader.YearlyScale => YearlyScale(first),
            CrossReader.Degrees => Degrees(first),
            CrossReader.WasteNumber => WasteCodes.NumberOf(RawText(first)),
            CrossReader.WordNumber => double.Parse(ReplaceByWord(Text(first))!, CultureInfo.InvariantCulture),
            CrossReader.Digits => PlainFigure().IsMatch(RawText(first)) ? (double?)RawText(first).TrimStart('0', '.').Count(char.IsAsciiDigit) : null,
            CrossReader.WholeMinutes => field.From.All(name => Values[name] is double at && Math.Round(at * 86_400) % 60 == 0) ? 1d : 0d,
            CrossReader.Border => CrossesBorder(first, second!, field.From[2]),
            CrossReader.Day => second is null ? Day(first) : DayBeside(first, second),
            CrossReader.Moment => OrderBoundary(first, begins: false),
            CrossReader.EndMoment => UserInput.ReadMoment(RawText(first)).Try(out _, out _) ? OrderBoundary(first, begins: false) : TermEnd(first),
            CrossReader.Clock => Clock(first, second!),
            CrossReader.PeriodStart => Period(first, second)?.First,
            CrossReader.PeriodEnd => Period(first, second)?.Last,
            CrossReader.TermStart => TermStart(first, second!),
            CrossReader.TermEnd => TermEnd(first),
            CrossReader.OrderStart or CrossReader.OrderEnd => OrderBoundary(first, begins: field.Reader == CrossReader.OrderStart),
            _ => null,
        };

        string? Join(Func<string, string?> read) => read(first) is { } text ? $"{text}{field.Joint}{(second is null ? "" : read(second))}".Trim() : null;

        string? ReplaceByWord(string? text) => field.Words.FirstOrDefault(word => Regex.IsMatch(text ?? "", word.Matches))?.Word ?? text;
    }

    /// <summary>Why the row does not count; null for one that does.</summary>
    public string? FindVoidReason(CrossTable table) =>
        table.Voids.FirstOrDefault(one => one.Matches is null ? cells.Flag(one.Column) : Regex.IsMatch(RawText(one.Column), one.Matches))?.Reason;

    public string RawText(string title) => Vocabulary.UserInput.ToHalfWidth(cells.Text(title));

    public string? Text(string title) =>
        Vocabulary.UserInput.Line(cells.Text(title)) is { Length: > 0 } text ? string.Concat(text.EnumerateRunes().Take(MaxTextLength)) : null;

    /// <summary>A number or code in normalised form: no blanks, capitals, and one kind of bracket.</summary>
    public string? Code(string title) => Text(title) is { } text ? CodeOf(text) : null;

    public static string CodeOf(string text) => ClosingBracket().Replace(OpeningBracket().Replace(Vocabulary.UserInput.NameKey(text), "〔"), "〕");

    /// <summary>A normalised code; null where blanks, zeros or words stand for a value that could not be read.</summary>
    public string? Identifier(string title) => Code(title) is { } code && !NoIdentifier().IsMatch(code) ? code : null;

    public double? Number(string title) => (double?)cells.Number(title);

    /// <summary>Cubic metres of water, which is commonly billed in tonnes.</summary>
    public double? WaterVolume(string title) =>
        Amounts.Read(RawText(title), "吨").Try(out _, out _) && !IsBare(RawText(title)) ? Amount(title, "吨") : Number(title);

    private static bool IsBare(string text) => Vocabulary.UserInput.ReadNumber(text).Try(out _, out _);

    public double? Degrees(string title) => cells.Degrees(title);

    /// <summary>An amount in a unit, which may stand in the cell or in the column of units. A count of drums is never converted.</summary>
    /// <param name="allowOtherUnits">The amount may be in a unit of another kind, which another field reads.</param>
    public double? Amount(string title, string unit, bool allowOtherUnits = false)
    {
        if (RawText(title) is not { Length: > 0 } text)
            return null;
        var bare = IsBare(text);
        if (bare && RawText(Unit).Length == 0)
            return allowOtherUnits ? null : Number(title);
        var whole = bare ? $"{text} {RawText(Unit)}" : text;
        if (Amounts.Read(whole, unit).Try(out var amount, out var why))
        {
            cells.ReportFigure(title, Vocabulary.UserInput.TrimZeros(amount).ToString(CultureInfo.InvariantCulture), unit);
            return (double)amount;
        }
        if (!NumberWithUnit().IsMatch(whole))
            cells.AddFault(title, why.Message);
        else if (!allowOtherUnits)
            cells.Note(title, $"单位不能换算为{unit}，该数不参加比对。");
        return null;
    }

    public double? Day(string title) => cells.Moment(title) is { } at ? DateOnly.FromDateTime(at).DayNumber : null;

    /// <summary>The first day of a term, which is given in its own column or as part of a range in the column of the last day.</summary>
    public double? TermStart(string first, string last) => Day(first) ?? cells.StartOfTerm(last)?.DayNumber;

    public double? TermEnd(string last) => cells.LastDay(last)?.DayNumber;

    /// <summary>A time of day with its day, which may stand in another column. A day alone is not midnight, and gives null.</summary>
    public double? Clock(string title, string dayTitle)
    {
        var text = RawText(title);
        if (text.Length == 0)
            return null;
        var whole = Vocabulary.UserInput.ReadMoment(text).Try(out _, out _) || RawText(dayTitle).Length == 0;
        var at = whole ? cells.Moment(title) : cells.MomentOn(title, RawText(dayTitle), title);
        return at is { TimeOfDay.Ticks: > 0 } moment ? moment.Ticks / (double)TimeSpan.TicksPerDay : null;
    }

    /// <summary>The day of a row, from its own column or from that of a time.</summary>
    public double? DayBeside(string dayTitle, string clockTitle)
    {
        if (RawText(dayTitle).Length + RawText(clockTitle).Length == 0)
            cells.AddFault(dayTitle, $"请填写{dayTitle}或{clockTitle}。");
        return RawText(dayTitle).Length > 0 ? Day(dayTitle) : Day(clockTitle);
    }

    /// <summary>Where an order begins or ends. A day without its hour is counted so that the order is as short as it may be.</summary>
    public double? OrderBoundary(string title, bool begins) =>
        cells.Moment(title) is not { } at
            ? null
            : (at.Ticks / (double)TimeSpan.TicksPerDay) + (begins && !Vocabulary.UserInput.HasTimeOfDay(RawText(title)) ? 86_399 / 86_400d : 0);

    /// <summary>A day, month, quarter or year; a month may stand in a column beside its year.</summary>
    public (double First, double Last)? Period(string title, string? monthTitle = null)
    {
        var text = RawText(title);
        if (monthTitle is not null && RawText(monthTitle).TrimEnd('月') is [>= '0' and <= '9', ..] month)
            text = month.Length > 2 ? month : $"{text.TrimEnd('年', '度')}年{month}月";
        if (PeriodPattern().Match(text).Groups is { } groups && groups["year"].Success)
        {
            var quarter = groups["quarter"].Success ? ("1234一二三四".IndexOf(groups["quarter"].Value, StringComparison.Ordinal) % 4) : (int?)null;
            var (first, months) = groups["month"].Success
                ? (int.Parse(groups["month"].Value, CultureInfo.InvariantCulture), 1)
                : ((3 * quarter ?? 0) + 1, quarter is null ? 12 : 3);
            var day = new DateOnly(int.Parse(groups["year"].Value, CultureInfo.InvariantCulture), first, 1);
            return (day.DayNumber, day.AddMonths(months).DayNumber - 1);
        }
        if (cells.StartOfTerm(title) is { } from && TermEnd(title) is { } until)
            return (from.DayNumber, until);
        return Day(title) is { } one ? (one, one) : null;
    }

    /// <summary>1 where the receiver lies in another province, 0 where not, null where the row does not say.</summary>
    public double? CrossesBorder(string flag, string from, string to) =>
        RawText(flag) is { Length: > 0 } flagText
            ? (
                flagText.Contains("省内", StringComparison.Ordinal) ? 0
                : flagText.StartsWith("跨省", StringComparison.Ordinal) || cells.Flag(flag) ? 1
                : 0
            )
        : ProvinceOf(RawText(to)) is { } targetProvince && Area.Length > 0 ? (targetProvince == (ProvinceOf(RawText(from)) ?? Area[..2]) ? 0 : 1)
        : null;

    /// <summary>The people of a cell. They are shown masked, and their names are not stored.</summary>
    public List<string> People(string title)
    {
        List<string> names = [.. RawText(title).Split([',', '、', ';', '/', ' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Distinct().Take(10)];
        // 王 伟 is one person.
        if (names.Exists(name => name.Length == 1))
            names = [.. RawText(title).Replace(" ", "", StringComparison.Ordinal).Split([',', '、', ';', '/'], StringSplitOptions.RemoveEmptyEntries).Take(10)];
        return names;
    }

    public void Fault(string title, string message) => cells.AddFault(title, message);

    private string MaskPeople(string title)
    {
        var masked = string.Join('、', People(title).Select(MaskName));
        if (masked.Length > 0)
            cells.ReportStored(title, masked, "个人的姓名不保存。");
        return masked;
    }

    // The scale may be in drums, or split by method in one cell. Such a licence has none that can be compared.
    private double? YearlyScale(string title) =>
        Scale().Match(RawText(title)) is { Success: true } scale && RawText(Unit) is "" or "吨" or "吨/年" or "t" or "t/a"
            ? double.Parse(scale.Groups["number"].Value, NumberStyles.Number, CultureInfo.InvariantCulture) * (scale.Groups["many"].Success ? 10_000 : 1)
            : null;

    private string? ProvinceOf(string place) => provinces.FirstOrDefault(each => place.StartsWith(each.Name[..2], StringComparison.Ordinal))?.Code[..2];

    [GeneratedRegex(@"^(?<number>[0-9][0-9,]{0,11}(\.[0-9]+)?) ?(?<many>万)?(吨|t)?(/年|/a|每年)?$")]
    private static partial Regex Scale();

    [GeneratedRegex(@"^[0-9]+(\.[0-9]+)?$")]
    private static partial Regex PlainFigure();

    [GeneratedRegex(@"[\[【(﹝]")]
    private static partial Regex OpeningBracket();

    [GeneratedRegex(@"[\]】)﹞]")]
    private static partial Regex ClosingBracket();

    [GeneratedRegex(@"^([0F\-?*.,;/|_]*|0X[0F]*|N/?A|NULL|NONE|.*[不未无].*)$")]
    private static partial Regex NoIdentifier();

    [GeneratedRegex(@"^-?[0-9][0-9,.]*\s*\p{L}[\p{L}0-9/]{0,7}$")]
    private static partial Regex NumberWithUnit();

    [GeneratedRegex(
        @"^(?<year>(19|20)[0-9]{2})(年度?|年?全年|[年\-/.]?(?<month>1[0-2]|0?[1-9])月?份?|年?-?(第?(?<quarter>[1-4一二三四])季度|Q(?<quarter>[1-4])))?$"
    )]
    private static partial Regex PeriodPattern();
}
