using Qingjian.Judgement.Limits;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Emergencies;

/// <summary>Compares the values of an event with the environmental quality standards that were in force on the day of the sample.</summary>
internal sealed class EmergencyLimits(IOptions<StorageOptions> storage)
{
    private const string PerLitre = "mg/L";

    private sealed record ClassLimit(
        string Code,
        IReadOnlyList<decimal>? Most = null,
        IReadOnlyList<decimal>? Least = null,
        IReadOnlyList<decimal>? Between = null,
        bool? Lakes = null
    );

    private sealed record AirLimit(string Code, string Mean, decimal FirstClass, decimal SecondClass);

    private sealed record NamedLimit(string Name, decimal Most, string Source);

    private sealed record Table<T>(IReadOnlyList<T> Limits);

    private sealed record KnownFactor(string Code, string Name, string Unit = "", IReadOnlyList<string>? Names = null);

    private sealed record KindFactors(IReadOnlyList<KnownFactor> Factors);

    private sealed record FactorTable(IReadOnlyList<KindFactors> Sites);

    private readonly LawTable<Table<ClassLimit>> water = new(storage.Value, "water-classes");
    private readonly LawTable<Table<ClassLimit>> groundwater = new(storage.Value, "groundwater-classes");
    private readonly LawTable<Table<AirLimit>> air = new(storage.Value, "air-limits");
    private readonly LawTable<Table<NamedLimit>> drinking = new(storage.Value, "drinking-source-limits");
    private readonly LawTable<FactorTable> factors = new(storage.Value, "site-factors");

    /// <summary>E.g. ≤0.05 mg/L, ≥5 mg/L or 6～9.</summary>
    public static string FormatLimit(WatchLimit limit)
    {
        var figures = (limit.Lower, limit.Upper) switch
        {
            ({ } lower, { } upper) => $"{FormatNumber(lower)}～{FormatNumber(upper)}",
            ({ } lower, _) => $"≥{FormatNumber(lower)}",
            _ => $"≤{FormatNumber(limit.Upper ?? 0)}",
        };
        return $"{figures} {limit.Unit}".Trim();
    }

    /// <summary>Describes the verdict on a value: 超标, 达标, or the reason why it could not be judged.</summary>
    public static string DescribeVerdict(WatchValue value) =>
        value switch
        {
            { Limit: { } limit, Open: null } => $"{(value.Over ? "超标" : "达标")}（限值{FormatLimit(limit)}，{limit.Basis}）",
            { Over: true } => "超标（监测单位的结论）",
            _ => $"未评价（{value.Open ?? "没有限值"}）",
        };

    public static bool IsJudged(WatchValue value) => value.Over || value is { Limit: not null, Open: null };

    /// <summary>Summarises the values. A value that could not be judged is not counted as compliant.</summary>
    public static string SummariseValues(IReadOnlyCollection<WatchValue> values)
    {
        var (over, unjudged) = (values.Count(each => each.Over), values.Count(each => !IsJudged(each)));
        (string Word, int Count)[] parts = [("超标", over), ("达标", values.Count - over - unjudged), ("未能评价", unjudged)];
        return string.Join('，', parts.Where(part => part.Count > 0).Select(part => $"{part.Word}{part.Count}个").Prepend($"{values.Count}个结果"))
            + (unjudged == 0 ? "" : $"（{string.Join('；', values.Where(each => !IsJudged(each)).Select(each => $"{each.Factor}{each.Open}").Distinct())}）");
    }

    /// <summary>One key for all the names of a factor, such as COD and 化学需氧量.</summary>
    public string KeyOf(string factor, DateOnly day) => FindKnownFactors(factor, day).FirstOrDefault()?.Code ?? UserInput.NameKey(factor);

    /// <summary>Judges every value anew, after a point or a limit has changed.</summary>
    public void JudgeAllValues(Emergency entity) => entity.Values = [.. entity.Values.Select(value => JudgeValue(entity, value))];

    public WatchValue JudgeValue(Emergency entity, WatchValue value)
    {
        var (point, labSaysOver) = (entity.Points.First(each => each.Name == value.Point), value.Said ?? value.Over);
        var limit = FindLimit(entity, point, value.Factor, BeijingTime.DayOf(value.At));
        var unjudged = value with { Over = labSaysOver, Said = labSaysOver, Limit = limit, Number = null };
        if (!UserInput.ReadMeasuredValue(value.Value).Try(out var read, out _))
            return unjudged with { Open = "数值无法识别" };
        if (limit is null)
            return unjudged with { Number = read.Bound == Bound.Exact ? read.Value : null, Open = point.Standard is null ? "点位未选择评价标准" : "没有限值" };
        // Water is reported in the unit of the standard. Air comes in two units a thousand times apart, so its unit is never guessed.
        var (writtenUnit, limitUnit) = (UnitText.Normalise(value.Unit.Length > 0 ? value.Unit : read.Unit), UnitText.Normalise(limit.Unit));
        var ratio =
            limitUnit.Length == 0 || (writtenUnit.Length == 0 && limitUnit.EndsWith("/L", StringComparison.Ordinal))
                ? 1
                : Units.FindRatio(writtenUnit, limitUnit);
        if (ratio is null)
            return unjudged with { Open = writtenUnit.Length == 0 ? "未填写单位" : $"单位不能换算为{limit.Unit}" };
        var converted = read with { Value = read.Value * ratio };
        var over = converted is { Value: null, Bound: Bound.Below } ? limit.Lower > 0 : converted.Exceeds(limit.Lower, limit.Upper);
        return over is { } known
            ? unjudged with
            {
                Over = known,
                Number = converted.Bound == Bound.Exact ? converted.Value : null,
                Open = null,
            }
            : unjudged with
            {
                Open = "无法与限值比较",
            };
    }

    /// <summary>Finds the limit of a factor at a point: first in the point's standard, then among the limits set for the event, then among those for drinking
    /// water sources.</summary>
    public WatchLimit? FindLimit(Emergency entity, WatchPoint point, string factor, DateOnly day)
    {
        var (knownFactors, key) = (FindKnownFactors(factor, day).ToList(), KeyOf(factor, day));
        var eventLimit = entity.Limits.FirstOrDefault(each => KeyOf(each.Factor, day) == key);
        return point.Standard switch
        {
            >= WatchStandard.Water1 and <= WatchStandard.Water5 => FindClassLimit(water.On(day), (int)point.Standard.Value)
                ?? eventLimit
                ?? FindDrinkingLimit(),
            WatchStandard.Groundwater3 => FindClassLimit(groundwater.On(day), 2) ?? eventLimit,
            WatchStandard.Air1 or WatchStandard.Air2 => FindAirLimit(air.On(day)) ?? eventLimit,
            _ => eventLimit,
        };

        WatchLimit? FindClassLimit(LawVersion<Table<ClassLimit>> law, int classIndex)
        {
            var rows = law.Body.Limits.Where(row => knownFactors.Exists(each => each.Code == row.Code) && (row.Lakes ?? point.Lake) == point.Lake).ToList();
            return rows.Count == 0
                ? null
                : new WatchLimit(
                    factor,
                    rows.Max(row => row.Between?[0] ?? row.Least?[classIndex]),
                    rows.Min(row => row.Between?[1] ?? row.Most?[classIndex]),
                    UnitOf(rows[0].Code),
                    $"{law.Document} 表1 {point.Standard!.Value.InChinese()}"
                );
        }

        // A sample taken in an emergency is a short one, so only the limits of an hour apply.
        WatchLimit? FindAirLimit(LawVersion<Table<AirLimit>> law) =>
            law.Body.Limits.FirstOrDefault(row => row.Mean == "hour" && knownFactors.Exists(each => each.Code == row.Code)) is { } row
                ? new(
                    factor,
                    Lower: null,
                    point.Standard == WatchStandard.Air1 ? row.FirstClass : row.SecondClass,
                    UnitOf(row.Code),
                    $"{law.Document} 表1 {point.Standard!.Value.InChinese()}小时平均"
                )
                : null;

        WatchLimit? FindDrinkingLimit() =>
            drinking.On(day) is var law && law.Body.Limits.FirstOrDefault(row => KeyOf(row.Name, day) == key) is { } found
                ? new(factor, Lower: null, found.Most, PerLitre, $"参照{law.Document} {found.Source}（饮用水源地）")
                : null;

        string UnitOf(string code) => knownFactors.First(each => each.Code == code).Unit;
    }

    private static string FormatNumber(decimal number) => UserInput.TrimZeros(number).ToString(CultureInfo.InvariantCulture);

    private IEnumerable<KnownFactor> FindKnownFactors(string factor, DateOnly day)
    {
        var key = UserInput.NameKey(factor);
        return factors
            .On(day)
            .Body.Sites.SelectMany(kind => kind.Factors)
            .Where(each => (each.Names ?? []).Append(each.Name).Any(name => UserInput.NameKey(name) == key));
    }
}
