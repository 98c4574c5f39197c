using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>Turns the typed rows of a report into results that are not yet judged or stored.</summary>
internal sealed class ReadReport(MonitoringDb db, ISources sources, ResultFactors factors, JudgeResults judge)
{
    private const int MaxRows = 200,
        MaxTextLength = 100;
    private const decimal MaxDecibels = 200,
        MaxWindSpeed = 100;

    /// <summary>Returns the readable rows, and adds a fault for each other row.</summary>
    public async Task<List<ManualResult>> Read(MeasurementsReported report, List<Refusal> faults, CancellationToken ct)
    {
        if (report.Samples.Sum(sample => sample.Rows.Count) > MaxRows)
            faults.Add("rows", $"一份报告最多登记{MaxRows}项结果。");
        var enterpriseId = report.EnterpriseId is { } id ? (await sources.FindEnterprise(id, ct))?.Id ?? id : null;
        var outlets = enterpriseId is null ? [] : await sources.OutletsOf(enterpriseId, ct);
        List<ManualResult> results = [];
        var ordinal = 0;
        foreach (var sample in report.Samples)
        {
            var outlet = FindOutlet(outlets, sample.OutletId, sample.Point, sample.Medium);
            var limits = await judge.LoadLimits(outlet?.Id ?? "", BeijingTime.DayOf(sample.TakenAt), ct);
            foreach (var row in sample.Rows.Take(MaxRows))
            {
                var field = $"rows[{ordinal++}]";
                List<Refusal> rowFaults = [];
                var result = ReadRow(report with { EnterpriseId = enterpriseId }, sample, row, outlet, limits, rowFaults);
                // A form lists the faults of all rows above them, so each fault names its row.
                var name = UserInput.Line(row.Factor) is { Length: > 0 and <= MaxTextLength } typed ? $"{typed}：" : "";
                foreach (var (key, messages) in rowFaults.GroupByField())
                    faults.Add($"{field}.{key}", name + messages[0]);
                if (result is null)
                    continue;
                result.Ordinal = ordinal;
                if (results.Exists(other => IsSame(other, result)))
                    faults.Add($"{field}.factor", $"该样品的{result.FactorName}已经填写，请删去重复的一行。");
                else
                    results.Add(result);
            }
        }
        return results;
    }

    /// <summary>Whether two results of one origin are about the same sample, point, time and factor.</summary>
    public static bool IsSame(ManualResult one, ManualResult other) =>
        (one.Sample, one.Point, one.SampledAt, one.Factor) == (other.Sample, other.Point, other.SampledAt, other.Factor);

    /// <summary>Finds the outlet of a sample by its id, or else by the code or name that the point gives. Nothing is guessed from less.</summary>
    public static SourceOutlet? FindOutlet(IEnumerable<SourceOutlet> outlets, string? outletId, string? point, MeasuredMedium? medium)
    {
        var fitting = outlets.Where(outlet => medium is null || JudgeResults.ToMeasuredMedium(outlet.Medium) == medium).ToList();
        var key = UserInput.NameKey(point ?? "");
        return fitting.Find(outlet => outlet.Id == outletId)
            ?? (
                fitting.FindAll(outlet => new[] { outlet.Code, outlet.Name, outlet.Code + outlet.Name }.Any(name => UserInput.NameKey(name) == key))
                    is [var one]
                    ? one
                    : null
            );
    }

    private ManualResult? ReadRow(
        MeasurementsReported report,
        SampleResults sample,
        ResultRow row,
        SourceOutlet? outlet,
        LimitSet? limits,
        List<Refusal> faults
    )
    {
        var isNoise = sample.Medium == MeasuredMedium.Noise || row.Noise is not null;
        var medium = outlet?.Medium ?? (sample.Medium is { } given ? JudgeResults.ToOutletMedium(given) : null);
        var factor = ResultFactors.Noise;
        if (!isNoise && !factors.Find(row.Factor, medium, limits).Try(out factor, out var unknown))
            faults.Add("factor", unknown.Message);
        var value = ReadValue(row.Value, factor?.Code, "value", faults);
        if (UserInput.Optional(row.Value) is null)
            faults.Add("value", "请填写监测结果；低于检出限的写成0.06L或ND。");
        var converted = isNoise ? null : ReadValue(row.Converted, factor?.Code, "converted", faults);
        var limit = ReadLimit(row.ReportedLimit, "reportedLimit", faults);
        var unit = factor?.Unit;
        var typedUnit = UserInput.Optional(row.Unit) ?? value?.Unit;
        if (!isNoise && factor is not null && !ResultFactors.ReadUnit(typedUnit, factor.Name, factor.Unit).Try(out unit, out var unfit))
            faults.Add("unit", unfit.Message);
        if (
            unit is not null
            && !isNoise
            && new[] { value?.Unit, converted?.Unit, limit?.Unit }.Any(own => own is { Length: > 0 } && UnitText.Normalise(own) != unit)
        )
            faults.Add("unit", "结果、折算浓度和报告限值请用同一个单位，只在“单位”一栏填写。");
        if (row.Oxygen is < 0 or >= 21)
            faults.Add("oxygen", "实测氧含量应在0到21%之间，请核对。");
        if (new[] { row.Method, row.InstrumentFault, row.Recognised, row.Noise?.Standard, row.Noise?.Zone }.Any(text => text?.Length > MaxTextLength))
            faults.Add("method", $"方法、标准和功能区各自最多{MaxTextLength}个字。");
        if (isNoise && !IsPlausible(value?.Value, row.Noise))
            faults.Add("value", $"声级应在0到{MaxDecibels} dB之间，风速应在0到{MaxWindSpeed} m/s之间，请核对。");
        if (faults.Count > 0)
            return null;

        var point = UserInput.Line(sample.Point);
        var place = isNoise ? null : outlet;
        var result = new ManualResult
        {
            Id = NewId.Make(),
            OriginKind = report.Origin.Kind,
            OriginId = report.Origin.Id,
            Revision = report.Revision,
            InspectionId = report.InspectionId,
            EnterpriseId = report.EnterpriseId,
            EnterpriseName = report.EnterpriseName,
            Division = report.Division,
            OutletId = place?.Id ?? "",
            OutletName = place is null ? point : $"{place.Code} {place.Name}",
            Point = point,
            Sample = sample.Code,
            Medium = factor!.Medium,
            Factor = factor.Code,
            FactorName = factor.Name,
            Purpose = ManualPurpose.Enforcement,
            // Times are stored in whole milliseconds, and a corrected report finds its results by their time.
            SampledAt = DateTimeOffset.FromUnixTimeMilliseconds(sample.TakenAt.ToUnixTimeMilliseconds()),
            HourKnown = true,
            Mode = sample.Mode,
            ConvertedText = converted?.FormatAsReported() ?? "",
            Oxygen = row.Oxygen,
            Noise = isNoise ? TidyNoise(row.Noise ?? new()) : null,
            Unit = unit!,
            LimitText = limit?.FormatFigures() ?? "",
            Method = UserInput.Line(row.Method),
            InstrumentFault = UserInput.Optional(row.InstrumentFault),
            Laboratory = report.Laboratory,
            ReportNo = report.ReportNo,
            MadeBy = report.EnteredBy,
            MadeAt = db.Now,
        };
        result.SetValue(value!);
        return result;
    }

    private static NoiseConditions TidyNoise(NoiseConditions noise) =>
        noise with
        {
            Standard = UserInput.Optional(noise.Standard),
            Zone = UserInput.Optional(noise.Zone),
        };

    private static bool IsPlausible(decimal? level, NoiseConditions? noise) =>
        noise?.WindSpeed is not (< 0 or > MaxWindSpeed)
        && new[] { level, noise?.Peak, noise?.Background, noise?.CalibratedBefore, noise?.CalibratedAfter }.All(each => each is not (< 0 or > MaxDecibels));

    private static MeasuredValue? ReadValue(string? typed, string? factor, string field, List<Refusal> faults)
    {
        if (UserInput.Optional(typed) is not { } text)
            return null;
        if (!UserInput.ReadMeasuredValue(text).Try(out var value, out var why))
            faults.Add(field, $"{why.Message}低于检出限的写成0.06L或ND。");
        else if (ResultFactors.CheckValue(value, factor) is { } fault)
            faults.Add(field, fault);
        return value;
    }

    private static Bounds? ReadLimit(string? typed, string field, List<Refusal> faults)
    {
        if (UserInput.Optional(typed) is not { } text)
            return null;
        if (!UserInput.ReadBounds(text).Try(out var limit, out var why))
            faults.Add(field, why.Message);
        else if (ResultFactors.CheckLimit(limit) is { } fault)
            faults.Add(field, fault);
        return limit;
    }
}
