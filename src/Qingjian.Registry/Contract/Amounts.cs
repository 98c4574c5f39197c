namespace Qingjian.Registry.Contract;

/// <summary>Amounts with the units that lists and forms write beside them: 500 kg, 120 亩, 35 t/h.</summary>
public static partial class Amounts
{
    // Sizes in g, m², m³, s, kW, yuan, hPa, ppb, m/s, μS/cm.
    private static readonly Dictionary<string, (char Of, decimal Size)> Units = new(StringComparer.Ordinal)
    {
        ["ng"] = ('m', 0.000000001m),
        ["ug"] = ('m', 0.000001m),
        ["mg"] = ('m', 0.001m),
        ["g"] = ('m', 1m),
        ["kg"] = ('m', 1_000m),
        ["t"] = ('m', 1_000_000m),
        ["万t"] = ('m', 10_000_000_000m),
        ["m2"] = ('a', 1m),
        ["亩"] = ('a', 2000m / 3m),
        ["hm2"] = ('a', 10_000m),
        ["万m2"] = ('a', 10_000m),
        ["km2"] = ('a', 1_000_000m),
        ["mL"] = ('v', 0.000001m),
        ["L"] = ('v', 0.001m),
        ["m3"] = ('v', 1m),
        ["Nm3"] = ('v', 1m),
        ["万m3"] = ('v', 10_000m),
        ["s"] = ('t', 1m),
        ["min"] = ('t', 60m),
        ["h"] = ('t', 3_600m),
        ["d"] = ('t', 86_400m),
        ["a"] = ('t', 31_536_000m),
        ["kW"] = ('p', 1m),
        ["MW"] = ('p', 1_000m),
        ["kWh"] = ('j', 1m),
        ["MWh"] = ('j', 1_000m),
        ["万kWh"] = ('j', 10_000m),
        ["元"] = ('y', 1m),
        ["千元"] = ('y', 1_000m),
        ["万元"] = ('y', 10_000m),
        ["亿元"] = ('y', 100_000_000m),
        ["Pa"] = ('b', 0.01m),
        ["hPa"] = ('b', 1m),
        ["mbar"] = ('b', 1m),
        ["mmHg"] = ('b', 1.33322m),
        ["kPa"] = ('b', 10m),
        ["ppb"] = ('f', 1m),
        ["ppm"] = ('f', 1_000m),
        ["nmol/mol"] = ('f', 1m),
        ["umol/mol"] = ('f', 1_000m),
        ["m/s"] = ('w', 1m),
        ["km/h"] = ('w', 1m / 3.6m),
        ["uS/cm"] = ('e', 1m),
        ["mS/m"] = ('e', 10m),
        ["mS/cm"] = ('e', 1_000m),
        ["%"] = ('%', 1m),
        ["℃"] = ('c', 1m),
    };

    /// <summary>What an amount in <paramref name="from"/> is multiplied by to be in <paramref name="to"/>; null when the two cannot be compared.</summary>
    public static decimal? Ratio(string from, string to)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        if (from == to)
            return 1m;
        var (parts, wanted) = (SplitUnit(from), SplitUnit(to));
        if (parts.Length != wanted.Length || parts.Length > 2)
            return null;
        var ratio = 1m;
        for (var at = 0; at < parts.Length; at++)
        {
            if (!Units.TryGetValue(parts[at], out var one) || !Units.TryGetValue(wanted[at], out var other) || one.Of != other.Of)
                return null;
            ratio = at == 0 ? ratio * one.Size / other.Size : ratio * other.Size / one.Size;
        }
        return ratio;
    }

    /// <summary>The unit at the end of a heading, as typed: 氨氮（μg/L）, 氨氮 μg/L, 占地面积（亩）, 燃煤量/吨. Empty where none stands there: 总磷（以P计）.</summary>
    public static string ExtractUnit(string heading)
    {
        ArgumentNullException.ThrowIfNull(heading);
        var text = heading.TrimEnd(' ', '）', ')', ']', '】', '］');
        var bracketed = text.Length < heading.Length;
        // No unit is longer, and a heading may be as long as its file.
        const int longest = 40;
        for (var at = Math.Max(0, text.Length - longest); at < text.Length; at++)
        {
            var unit = text[at..];
            // A letter alone may end any word, and 提升 ends with a litre.
            if (
                (
                    bracketed
                        ? at > 0 && text[at - 1] is '（' or '(' or '[' or '【' or '［' or '：' or ':' or '，' or ',' or '位'
                        : unit.Length > 1 || unit is "%" or "℃" or "亩" or "吨"
                ) && IsUnit(unit)
            )
                return unit;
        }
        // A remark may follow in brackets of its own: 颗粒物（mg/m³）（标态）.
        var last = bracketed && heading.Length < 2 * longest ? heading.LastIndexOfAny(['（', '(']) : 0;
        return last > 0 && heading[last - 1] is '）' or ')' && ExtractUnit(heading[..last]) is { Length: > 1 } before ? before : "";
    }

    /// <summary>Treats a plain mass unit over a column of daily masses as per day: 吨 over 千克/天 becomes 吨/天. Any other unit is unchanged.</summary>
    public static string ToDailyRate(string unit, string column) =>
        Ratio(UnitText.Normalise(unit), "kg") is not null && UnitText.Normalise(column).Split('/') is [var mass, "d"] && Ratio(mass, "kg") is not null
            ? $"{unit}/天"
            : unit;

    /// <summary>A number in a unit: what was typed in another one is converted, a bare number is taken as it is. Money may be written in
    /// capitals.</summary>
    public static Outcome<decimal> Read(string typed, string unit)
    {
        if (Ratio(unit, "元") is not null)
            typed = ToFigures(UserInput.ToHalfWidth(typed));
        if (UserInput.ToHalfWidth(typed).EndsWith('%') && unit is not ("" or "%"))
            return Refusal.Of("typed-unit", $"“{typed}”是百分数，此处应当是以{unit}计的数，请核对。");
        if (UserInput.ReadNumber(typed).Try(out var bare, out var why))
            return UserInput.TrimZeros(bare);
        if (!UserInput.ReadWithUnit(typed).Try(out var measured, out _))
            return why;
        return Ratio(UnitText.Normalise(measured.Unit), UnitText.Normalise(unit)) is { } factor && Math.Abs(measured.Value) < 1e15m
            ? UserInput.TrimZeros(decimal.Round(measured.Value * factor, 9))
            : Refusal.Of("typed-unit", $"“{typed}”的单位不能换算为{unit}，请核对。");
    }

    private static string[] SplitUnit(string unit) => Units.ContainsKey(unit) ? [unit] : unit.Split('/');

    private static bool IsUnit(string typed) =>
        typed.Length < 24 && SplitUnit(UnitText.Normalise(typed)) is { Length: 1 or 2 } parts && parts.All(Units.ContainsKey);

    // Converts money written in Chinese capitals: 人民币伍万贰仟元整 is 52000元. If figures follow in brackets, the two must agree.
    private static string ToFigures(string money)
    {
        if (Capitals().Match(money) is not { Success: true, Groups: var parts })
            return Currency().Replace(money, "") + (money.EndsWith('万') ? "元" : "");
        var yuan = ChineseNumber.Read(parts["yuan"].Value) + ReadPart("jiao") / 10 + ReadPart("fen") / 100;
        var agree = !parts["figures"].Success || (UserInput.ReadNumber(parts["figures"].Value).Try(out var figures, out _) && figures == yuan);
        return yuan is not null && agree ? FormattableString.Invariant($"{yuan}元") : money;

        decimal? ReadPart(string name) => parts[name].Success ? ChineseNumber.Read(parts[name].Value) : 0;
    }

    [GeneratedRegex(@"^(人民币|RMB|[￥¥]|\s)+|(?<=元)[整正]$")]
    private static partial Regex Currency();

    [GeneratedRegex(
        @"^(人民币)?\s*(?<yuan>[零〇一二两三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟貳參陸萬億]+)([元圆]|(?<=[万萬]))零?((?<jiao>\w)角)?零?((?<fen>\w)分)?[整正]?"
            + @"\s*(\([￥¥]?\s*(?<figures>[0-9,.]+)元?\))?$"
    )]
    private static partial Regex Capitals();
}
