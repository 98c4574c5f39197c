using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources.Checks;

/// <summary>The factors that an outlet measures and the standards and limits that it must meet, entered in one form.</summary>
/// <param name="Factors">Factors in order.</param>
/// <param name="Standards">Emission standards with their days.</param>
/// <param name="Limits">Limits of this outlet alone with their days.</param>
/// <param name="Version">The outlet's version that was shown.</param>
internal sealed record DutiesForm(IReadOnlyList<OutletFactor> Factors, IReadOnlyList<AppliedStandard> Standards, IReadOnlyList<OwnLimit> Limits, long Version);

/// <summary>Checks factors, standards and limits of an outlet.</summary>
internal sealed class DutiesCheck(ISourceRules rules, FactorWords words)
{
    private const string PhCode = "w01001";
    private static readonly FormFieldAttribute Reference = new("依据") { Optional = true };

    public DutiesForm Check(DutiesForm form, Medium medium, List<Refusal> faults, List<FormNote> notes)
    {
        var factors = form.Factors.Select((f, at) => CheckFactor(f, $"factors[{at}]", medium, faults, notes)).ToList();
        foreach (var duplicate in factors.GroupBy(f => f.Code).Where(g => g.Count() > 1))
            faults.Add("factors", $"因子{GetFactorName(duplicate.Key)}重复。");
        var standards = form.Standards.Select((s, at) => CheckStandard(s, $"standards[{at}]", medium, faults)).ToList();
        var limits = form.Limits.Select((l, at) => CheckLimit(l, $"limits[{at}]", factors, medium, faults, notes)).ToList();
        foreach (var group in limits.Select((l, at) => (l, at)).GroupBy(x => (x.l.Code, x.l.Period, x.l.Basis)))
        foreach (var (a, b) in group.SelectMany((a, i) => group.Skip(i + 1).Select(b => (a, b))))
            if (a.l.From <= (b.l.Until ?? DateOnly.MaxValue) && b.l.From <= (a.l.Until ?? DateOnly.MaxValue))
                faults.Add($"limits[{b.at}].from", $"{GetFactorName(b.l.Code)}的两条限值在时间上重叠，请先为前一条填写终止日期。");
        return form with { Factors = factors, Standards = standards, Limits = limits };
    }

    /// <summary>Checks one limit against the outlet's factors; also used row by row by the import.</summary>
    public OwnLimit CheckLimit(
        OwnLimit limit,
        string field,
        IReadOnlyCollection<OutletFactor> factors,
        Medium medium,
        List<Refusal> faults,
        List<FormNote> notes
    )
    {
        var code = ReadFactorCode(limit.Code, field, words.FindCodeForLimit(limit.Code ?? "", medium), faults);
        var unit = UnitText.Normalise(limit.Unit);
        var known = code is null ? null : rules.FindFactor(code) ?? rules.FindFactorOfStandards(code, medium);
        if (code is null)
            return limit;
        if (known?.Medium is { } factorMedium && factorMedium != medium)
            faults.Add($"{field}.code", $"{known.Name}是{(factorMedium == Medium.Water ? "废水" : "废气")}因子，与排放口介质不符。");
        else
        {
            var factor = factors.FirstOrDefault(f => f.Code == code);
            var expected = factor?.Unit ?? known?.Unit;
            if (factor is null && rules.FindFactor(code) is not null)
                notes.Add(new($"{field}.code", $"该排放口尚未登记因子{GetFactorName(code)}。"));
            if (expected is not null && !rules.AreComparable(unit, expected))
                faults.Add(
                    $"{field}.unit",
                    $"限值单位“{UnitText.Format(limit.Unit)}”与{GetFactorName(code)}的单位“{UnitText.Format(expected)}”不能换算，请核对。"
                );
        }
        if (limit.Lower is null && limit.Upper is null)
            faults.Add($"{field}.upper", "请填写限值。");
        if (limit.Upper <= 0)
            faults.Add($"{field}.upper", "限值应大于0。");
        // 6-9 becomes a day in a spreadsheet, and 46182 when its format is lost.
        if (code == PhCode && limit.Upper > 14)
            faults.Add($"{field}.upper", $"pH的限值应在0到14之间，现为{limit.Upper}；表格软件可能将6-9转换为日期。请将该列设为文本格式，重新填写。");
        if (limit.Lower is { } low && limit.Upper is { } high && low >= high)
            faults.Add($"{field}.lower", "下限应小于上限。");
        if (limit.Lower is not null && limit.Upper is null)
            faults.Add($"{field}.upper", "有下限时也须填写上限，如pH 6到9。");
        if (limit.Until is { } until && until < limit.From)
            faults.Add($"{field}.until", "终止日期早于起始日期。");
        var reference = FormFields.ReadText(Reference, $"{field}.reference", limit.Reference, faults);
        if (reference.Length == 0)
            faults.Add($"{field}.reference", "请填写依据，如排污许可证编号或文件号。");
        return limit with { Code = code, Unit = unit, Reference = reference };
    }

    private OutletFactor CheckFactor(OutletFactor factor, string field, Medium medium, List<Refusal> faults, List<FormNote> notes)
    {
        if (ReadFactorCode(factor.Code, field, words.Code(factor.Code ?? "", medium), faults) is not { } code)
            return factor;
        var known = rules.FindFactor(code);
        if (known is null)
            notes.Add(new($"{field}.code", $"编码{code}不在因子表中，将按原编码保存。"));
        else if (known.Medium is { } factorMedium && factorMedium != medium)
            faults.Add($"{field}.code", $"{known.Name}是{(factorMedium == Medium.Water ? "废水" : "废气")}因子，与排放口介质不符。");
        if (factor.Decimals is < 0 or > 6)
            faults.Add($"{field}.decimals", "小数位数应在0到6之间。");
        if (factor.YearlyTonnes is <= 0)
            faults.Add($"{field}.yearlyTonnes", "许可年排放量应大于0（吨/年）；没有许可量的无需填写。");
        var unit = UnitText.Normalise(factor.Unit);
        if (unit.Length > 20)
            faults.Add($"{field}.unit", "单位过长。");
        if (known is not null && !rules.AreComparable(unit, known.Unit))
            notes.Add(new($"{field}.unit", $"单位“{UnitText.Format(factor.Unit)}”与标准单位“{UnitText.Format(known.Unit)}”不能换算，比较限值时需要留意。"));
        return factor with { Code = code, Unit = unit };
    }

    private AppliedStandard CheckStandard(AppliedStandard standard, string field, Medium medium, List<Refusal> faults)
    {
        if (standard.Until is { } until && until < standard.From)
            faults.Add($"{field}.until", "终止日期早于起始日期。");
        var known = rules
            .StandardsOn(standard.Until ?? DateOnly.MaxValue.AddDays(-1))
            .Concat(rules.StandardsOn(standard.From))
            .Where(s => NormaliseNumber(s.StandardNo) == NormaliseNumber(standard.StandardNo))
            .ToList();
        if (known.Count == 0)
            faults.Add(
                $"{field}.standardNo",
                $"本系统尚无标准“{standard.StandardNo}”的限值。请核对标准号，或先到“全部功能 › 法规和规则 › 本地规则”导入该标准。"
            );
        else if (known.SelectMany(s => s.Categories).FirstOrDefault(c => c.Name == standard.Category) is not { } category)
            faults.Add($"{field}.category", DescribeUnknownCategory(standard, known, medium));
        else if (category.Medium != medium)
            faults.Add($"{field}.category", $"“{category.Name}”是{(category.Medium == Medium.Water ? "废水" : "废气")}限值，与排放口介质不符。");
        else if (category.Units is { } units && units != standard.Units)
            faults.Add($"{field}.units", $"“{category.Name}”只适用于{DescribeAge(units)}单位：“新建或现有”请填写“{DescribeAge(units)}”，或改选类别。");
        return known.Count == 0 ? standard : standard with { StandardNo = known[0].StandardNo };
    }

    private static string DescribeAge(UnitAge units) => units == UnitAge.New ? "新建" : "现有";

    // The message for an unknown category. It lists the categories that contain the typed words if there are several, otherwise all that the outlet can have.
    private static string DescribeUnknownCategory(AppliedStandard standard, List<KnownStandard> known, Medium medium)
    {
        var (number, typed) = (known[0].StandardNo, standard.Category);
        var all = known.SelectMany(s => s.Categories).Where(c => c.Medium == medium || medium == 0).Select(c => c.Name).Distinct().ToList();
        if (all.Count == 0)
            return $"{number}没有{(medium == Medium.Water ? "废水" : "废气")}的限值，请核对标准号和介质。";
        if (string.IsNullOrEmpty(typed))
            return $"请填写{number}的类别：{string.Join('、', all)}。";
        return all.FindAll(name => name.Contains(typed, StringComparison.Ordinal)) is [_, _, ..] similar
            ? $"{number}中名为“{typed}”的有{similar.Count}类，请填写其中之一：{string.Join('、', similar)}。"
            : $"{number}没有类别“{typed}”。现有类别：{string.Join('、', all)}。";
    }

    // GB18485—2014 and GB 18485-2014 are one standard.
    private static string NormaliseNumber(string standard) => CodeText.Normalise(standard, out _);

    private static string? ReadFactorCode(string? typed, string field, Outcome<string> found, List<Refusal> faults)
    {
        if (string.IsNullOrWhiteSpace(typed))
            faults.Add($"{field}.code", "请选择因子。");
        else if (found.Try(out var code, out var why))
            return code;
        else
            faults.Add($"{field}.code", why.Message);
        return null;
    }

    private string GetFactorName(string code) => rules.FindFactor(code)?.Name ?? code;
}
