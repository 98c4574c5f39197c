using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Reads an official forecast as people write it, for the form, the revision and the import alike.</summary>
internal sealed partial class ForecastReader(AmbientDb db, AmbientLaw law, IDivisions divisions)
{
    private const int LongestCell = 60;
    private const int EarliestYear = 2000;

    private static readonly Dictionary<string, string[]> Spellings = new()
    {
        ["a34004"] = ["PM2.5", "PM25", "PM2_5", "细颗粒物"],
        ["a34002"] = ["PM10", "可吸入颗粒物"],
        ["a05024"] = ["O3", "臭氧"],
        ["a21004"] = ["NO2", "二氧化氮"],
        ["a21026"] = ["SO2", "二氧化硫"],
        ["a21005"] = ["CO", "一氧化碳"],
    };

    /// <summary>One day as it was typed. It needs a range or a grade.</summary>
    /// <param name="Range">AQI, e.g. 80-110.</param>
    /// <param name="Grade">E.g. 良-轻度. If omitted, it is derived from the range.</param>
    /// <param name="Primary">E.g. PM2.5、PM10.</param>
    internal sealed record Line(
        DateOnly Day,
        [property: FormField("AQI范围", MaxLength = LongestCell, Optional = true)] string? Range = null,
        [property: FormField("级别", MaxLength = LongestCell, Optional = true)] string? Grade = null,
        [property: FormField("首要污染物", MaxLength = LongestCell, Optional = true)] string? Primary = null,
        [property: FormField("预报说明", MaxLength = 500, Optional = true)] string? Words = null
    );

    /// <summary>Null where there is a fault.</summary>
    public OfficialForecast? Read(string division, string issuer, DateTimeOffset issuedAt, Line line, List<Refusal> faults)
    {
        var area = divisions.Find(division);
        if (area is not { Code.Length: 6 } || !DivisionScope.Prefix(area.Code).StartsWith(db.Caller.Division, StringComparison.Ordinal))
            faults.Add("division", "请填写本辖区或其中的市、区县。");
        issuer = FormFields.ReadText<OfficialForecast>(nameof(OfficialForecast.Issuer), issuer, faults);
        // The clock of a browser may be a little ahead.
        if (issuedAt > db.Now.AddMinutes(5) || issuedAt.Year < EarliestYear)
            faults.Add("issuedAt", "发布时间不能晚于当前时间，请核对年份和时刻。");
        else if (line.Day.DayNumber - BeijingTime.DayOf(issuedAt).DayNumber is < 0 or > OfficialForecast.MaxLead)
            faults.Add("day", $"预报日期应在发布当天至其后{OfficialForecast.MaxLead}天之间，请核对预报日期和发布时间。");
        if (ReadWording(line, faults) is not { } wording)
            return null;
        return new()
        {
            Id = NewId.Make(),
            Division = division,
            Guests = NameList.Of(divisions.AreasBelow(division)),
            AreaName = area!.Name,
            Day = line.Day,
            Issuer = issuer,
            IssuedAt = issuedAt.AddTicks(-(issuedAt.Ticks % TimeSpan.TicksPerMinute)),
            EnteredBy = db.Caller.Name,
            Wordings = [wording],
        };
    }

    /// <summary>Null where there is a fault.</summary>
    public ForecastWording? ReadWording(Line line, List<Refusal> faults)
    {
        var index = law.Air(line.Day).Body;
        line = FormFields.ReadRequest(line, faults);
        var (range, levels) = (ParseRange(NormaliseCell(line.Range), index, faults), ParseLevels(NormaliseCell(line.Grade), index, faults));
        var (primary, words) = (ParsePrimary(NormaliseCell(line.Primary), line.Day, faults), UserInput.Line(UserInput.TextOrEmpty(line.Words)));
        if (range is var (low, high))
        {
            var (best, worst) = (index.GradeOf(low).Level, index.GradeOf(high).Level);
            // Forecasters call 100-130 轻度, so a grade need not cover the whole range.
            if (levels?.Best > worst || levels?.Worst < best)
                faults.Add("grade", $"级别与AQI {low}～{high}不一致，请核对；不填级别则按AQI范围定级。");
            levels ??= (best, worst);
        }
        if (faults.Count == 0 && levels is null)
            faults.Add("range", "请填写AQI范围，如80-110；如只报了级别，请填写级别。");
        return faults.Count == 0 && levels is var (from, to) ? new(db.Now, range?.Low, range?.High, ToGrade(from), ToGrade(to), primary, words) : null;

        static string NormaliseCell(string? typed) => UserInput.TextOrEmpty(typed) is { Length: <= LongestCell } text ? UserInput.NameKey(text) : "";
        ForecastGrade ToGrade(int level) => new(level, index.Grades[level - 1].Name, index.Grades[level - 1].Colour);
    }

    private static (int Low, int High)? ParseRange(string text, AirIndex index, List<Refusal> faults)
    {
        if (text.Length == 0)
            return null;
        var ends = RangeText().Match(text).Groups["end"].Captures.Select(end => int.Parse(end.Value, CultureInfo.InvariantCulture)).ToList();
        if (ends.Count > 0 && ends[0] <= ends[^1] && ends[^1] > 0 && ends[^1] <= index.Steps[^1])
            return (ends[0], ends[^1]);
        faults.Add("range", $"“{text}”不是AQI范围。请从小到大写两个不超过{index.Steps[^1]}的整数，如80～110；如没有上限，请只填级别。");
        return null;
    }

    private static (int Best, int Worst)? ParseLevels(string text, AirIndex index, List<Refusal> faults)
    {
        if (text.Length == 0)
            return null;
        var levels = GradeSeparator()
            .Split(text)
            .Where(word => word.Length > 0)
            .Select(word => index.Grades.FirstOrDefault(grade => IsNameOf(grade, word))?.Level ?? 0)
            .ToList();
        if (levels.Count > 0 && !levels.Contains(0))
            return (levels.Min(), levels.Max());
        faults.Add("grade", $"无法识别级别“{text}”，请填写{string.Join('、', index.Grades.Select(grade => grade.Name))}，跨级的写成“良-轻度”。");
        return null;

        static bool IsNameOf(AirIndex.Grade grade, string word) =>
            grade.Name.StartsWith(word, StringComparison.Ordinal)
            || (
                word is [var sign]
                && Array.Exists(["一二三四五六", "123456", "ⅠⅡⅢⅣⅤⅥ"], signs => signs.IndexOf(sign, StringComparison.Ordinal) + 1 == grade.Level)
            );
    }

    private List<string> ParsePrimary(string text, DateOnly day, List<Refusal> faults)
    {
        var rest = string.Concat(text.Select(sign => sign is >= '₀' and <= '₉' ? (char)(sign - '₀' + '0') : sign));
        var names = new List<string>();
        foreach (var factor in law.Factors(SiteKind.Air, day))
        {
            var without = Spellings.GetValueOrDefault(factor.Code, []).Aggregate(rest, (left, word) => left.Replace(word, "、", StringComparison.Ordinal));
            if (without != rest)
                names.Add(factor.Name);
            rest = without;
        }
        if (text.Length > 0 && (names.Count == 0 || PollutantSeparator().Replace(rest, "").Length > 0))
            faults.Add("primary", $"无法识别首要污染物“{text}”，请填写PM2.5、PM10、O3、NO2、SO2、CO中的一项或几项；沙尘等原因请填写在预报说明中。");
        return names;
    }

    [GeneratedRegex("^(AQI:?)?(?<end>[0-9]{1,3})([-~—–−―〜∼至到]{1,2}(?<end>[0-9]{1,3}))?$")]
    private static partial Regex RangeText();

    [GeneratedRegex("[-~—–−―〜∼至到转或/、,()级]")]
    private static partial Regex GradeSeparator();

    [GeneratedRegex("8H|8小时|八小时|颗粒物|[-_/、,;()+和或及]")]
    private static partial Regex PollutantSeparator();
}
