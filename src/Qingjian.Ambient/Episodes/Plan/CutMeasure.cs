namespace Qingjian.Ambient.Episodes.Plan;

/// <summary>A measure as worded in a plan, and the percentage by which it cuts production.</summary>
/// <param name="Percent">Null if the wording does not determine it, as when one of an unknown number of production lines stops.</param>
/// <param name="Wording">What the plan says beyond the percentage; empty when nothing.</param>
/// <param name="Why">How the percentage follows from the wording, where that is not obvious.</param>
internal sealed partial record CutMeasure(int? Percent, string Wording, string? Why = null)
{
    public static CutMeasure Read(string typed)
    {
        var (wording, text) = (UserInput.Line(typed), UserInput.ToHalfWidth(typed).Replace(" ", "", StringComparison.Ordinal));
        if (ExportedPattern().Match(wording) is { Success: true } exported)
            return new(ParsePercent(exported.Groups["cut"].Value), exported.Groups["wording"].Value);
        if (BareMeasurePattern().IsMatch(text))
            return new(ParsePercent(text), "");
        var clauses = ClauseSeparator()
            .Split(text.Replace("结合实际,", "结合实际", StringComparison.Ordinal))
            .Select(clause => NumberingPattern().Replace(clause, ""))
            .Where(clause => clause.Length > 0)
            .ToList();
        var productionClauses = clauses.FindAll(clause => !TransportPattern().IsMatch(clause) || ProductionPattern().IsMatch(clause));
        var vehicleNote = productionClauses.Count < clauses.Count ? "车辆和机械的措施不折算为压减比例。" : null;
        if (productionClauses.Count == 0)
            return new(vehicleNote is null ? null : 0, wording, vehicleNote);
        if (
            StoppedLinesPattern().Match(string.Concat(productionClauses)) is { Success: true } lines
            && Count(lines, "all") is > 0 and var all
            && Count(lines, "stopped") <= all
        )
            return new((int)Math.Round(100 * Count(lines, "stopped") / all), wording, "按停产的条数占总条数折算；如各条产能不同，请修改比例。");
        return new(productionClauses.Select(ParsePercent).Distinct().ToList() is [var only] ? only : null, wording, vehicleNote);

        static decimal Count(Match match, string group) =>
            UserInput.ReadNumber(match.Groups[group].Value).Try(out var count, out _) ? count : ChineseNumber.Read(match.Groups[group].Value) ?? 0;
    }

    private static int? ParsePercent(string clause)
    {
        if (StopPattern().IsMatch(clause))
            return EmissionCut.Stop;
        if (NoCutPattern().IsMatch(clause))
            return 0;
        // A bare 1 is how a spreadsheet program stores 100%.
        if (PercentPattern().Match(clause) is not { Success: true } share || clause == "1")
            return null;
        var percent = int.Parse(share.Groups["percent"].ValueSpan, CultureInfo.InvariantCulture);
        return share.Groups["left"].Success ? EmissionCut.Stop - percent : percent;
    }

    [GeneratedRegex("^(?<cut>不限产|停产|限产[0-9]{1,2}%)〔(?<wording>.+)〕$")]
    private static partial Regex ExportedPattern();

    [GeneratedRegex("^(停产|不限产|(限产)?[0-9.]+%?)$")]
    private static partial Regex BareMeasurePattern();

    [GeneratedRegex("[,;。\r\n]|并且|并|同时")]
    private static partial Regex ClauseSeparator();

    [GeneratedRegex(@"^(\(?[0-9][.、)](?![0-9])|[①-⑨])")]
    private static partial Regex NumberingPattern();

    [GeneratedRegex(
        "^(全厂|企业|全部|所有)*((涉气|涉VOCs|涉废气)(排放)?)?(生产)?(工序|生产线|环节|设施)?(全部|全面|一律)?(停产|停止生产)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex StopPattern();

    [GeneratedRegex("^(不限产|不停产、?不限产|不停限产|正常生产|豁免|(鼓励)?(企业)?(结合实际)?(实施|采取)?自主(采取)?减排(措施)?)$")]
    private static partial Regex NoCutPattern();

    [GeneratedRegex(
        @"^((全厂|涉气工序)?(生产负荷|负荷|产能|产量)?(限产|减产|停产|压减|压产|降低|降)(生产负荷|负荷|产能|产量)?(?<left>至|到)?)?"
            + @"(?<percent>[0-9]{1,3})(%(?(left)(及?以下)?|(\(含\))?(及?以上)?))?$"
    )]
    private static partial Regex PercentPattern();

    [GeneratedRegex(
        "^(共有?)?(?<all>[0-9一二两三四五六七八九十]{1,2})条(生产)?线中?(停产?(?<stopped>[0-9一二两三四五六七八九十]{1,2})条|(?<stopped>[0-9一二两三四五六七八九十]{1,2})条停产)$"
    )]
    private static partial Regex StoppedLinesPattern();

    [GeneratedRegex("车辆|货车|汽车|运输|非道路")]
    private static partial Regex TransportPattern();

    [GeneratedRegex("[停限减压]产|生产|工序|负荷")]
    private static partial Regex ProductionPattern();
}
