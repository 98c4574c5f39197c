using Qingjian.Judgement;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>The factor of a result.</summary>
/// <param name="Unit">The unit of its limit, or else the one in which laboratories report it; null for a factor that no table has.</param>
internal sealed record ResultFactor(string Code, string Name, string? Unit, MeasuredMedium Medium);

/// <summary>Finds the factor that a report means, and checks its value and unit. Forms and imports share these rules.</summary>
internal sealed class ResultFactors(MonitoringDb db, Rulebook book, FactorWords words, ISourceRules rules)
{
    public const decimal MaxValue = 1_000_000_000_000m;
    public static readonly ResultFactor Noise = new("noise", "噪声", "dB(A)", MeasuredMedium.Noise);

    private const int MaxNameLength = 40,
        MaxUnitLength = 20;

    // HJ 212 gives some metals in micrograms, but reports and standards give them in milligrams.
    private static readonly string[] ReportUnits = ["mg/L", "mg/m3"];

    /// <summary>Finds a factor by a name or code. A name that no table has gives a factor of its own.</summary>
    /// <param name="medium">Null tries waste water first.</param>
    /// <param name="limits">The limits of the outlet, whose spelling of a factor is preferred.</param>
    public Outcome<ResultFactor> Find(string? typed, Medium? medium, LimitSet? limits)
    {
        var name = UserInput.Line(typed);
        if (name.Length is 0 or > MaxNameLength)
            return Refusal.OfField("factor-unknown", "code", $"请填写监测项目，最多{MaxNameLength}个字。");
        var listed = book.FindFactor(name, medium ?? Medium.Water, db.Today) ?? (medium is null ? book.FindFactor(name, Medium.Air, db.Today) : null);
        if (!words.Code(name, medium ?? Medium.Water).Try(out var loggersCode, out var why) && listed is null && why.Code == "factor-unclear")
            return why;
        var ownCode = FactorWords.OwnPrefix + UserInput.ToHalfWidth(name);
        string?[] codes = [listed?.Code, loggersCode, ownCode];
        var code = codes.OfType<string>().OrderByDescending(each => limits?.HasLimitFor(each) == true).First();
        var usual = book.FactorOn(code, db.Today)?.Unit ?? rules.FindFactor(code)?.Unit;
        var unit = (limits is not null && JudgeMeasurement.ListBindingLimits(limits, code) is [var limit, ..] ? limit.Unit : null)
            ?? (usual is null ? null : ReportUnits.FirstOrDefault(each => Units.FindRatio(usual, each) is not null) ?? usual);
        var found = medium ?? (code == listed?.Code ? listed.Medium : rules.FindFactor(code)?.Medium) ?? Medium.Water;
        return new ResultFactor(code, NameOf(code), unit, JudgeResults.ToMeasuredMedium(found));
    }

    /// <summary>The code of the pollutant of water or gas that has a name; null if there is none. 污水 and 废气 are flows.</summary>
    public string? FindListedCode(string name) =>
        (book.FindFactor(name, Medium.Water, db.Today) ?? book.FindFactor(name, Medium.Air, db.Today))?.Code is { } code and not ("w00000" or "a00000")
            ? code
            : null;

    public string NameOf(string code) =>
        code.StartsWith(FactorWords.OwnPrefix, StringComparison.Ordinal)
            ? code[FactorWords.OwnPrefix.Length..]
            : book.FactorOn(code, db.Today)?.Name ?? ReadSource.NameOf(code);

    /// <summary>Says why a value cannot be a result; null if it can.</summary>
    public static string? CheckValue(MeasuredValue value, string? factor) =>
        value switch
        {
            { Value: null, Bound: Bound.Above } => "未注明测量范围的上限，请按>700的格式填写。",
            { Value: < 0 } => "监测结果不能为负数；如无结果，请删去该行。",
            { Value: > MaxValue } => "监测结果过大，请核对。",
            { Value: > 14 } when factor == "w01001" => "pH应在0到14之间，请核对。",
            _ => null,
        };

    /// <summary>Says why a report's limit cannot be one; null if it can.</summary>
    public static string? CheckLimit(Bounds limit) =>
        limit is { Upper: > MaxValue or < 0 } or { Lower: > MaxValue or < 0 } || limit.Lower > limit.Upper
            ? "限值应当是不小于0的数，或6-9这样从小到大的范围，请核对。"
            : null;

    /// <summary>Reads the unit of a result. An empty text gives <paramref name="expected"/>; a factor that has none needs a unit.</summary>
    public static Outcome<string> ReadUnit(string? typed, string factorName, string? expected)
    {
        if (UserInput.Optional(typed) is null)
            return expected is not null
                ? expected
                : Refusal.OfField("factor-unknown", "code", $"因子表中没有“{factorName}”。如名称有误，请改正；如确为表外项目，请填写单位。");
        var unit = UnitText.Normalise(typed);
        if (unit.Length > MaxUnitLength)
            return Refusal.OfField("result-unit", "unit", $"单位最多{MaxUnitLength}个字。");
        if (unit.Length == 0)
            return expected ?? "";
        return expected is null || Units.FindRatio(unit, expected) is not null
            ? unit
            : Refusal.OfField("result-unit", "unit", $"单位{UnitText.Format(unit)}不能换算为{factorName}的单位{UnitText.Format(expected)}，请核对。");
    }
}
