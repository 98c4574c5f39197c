using Qingjian.Judgement.Measurements;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Reads the readings of pollutants and noise in a record as measurements. A reading that is neither, or that cannot be read, stays in the record
/// alone.</summary>
internal sealed class RecordReadings(IMeasurements measurements)
{
    /// <summary>Whether a reading forbids the conclusion that nothing was found: it exceeds its limit, or it is a noise level that is not shown to be
    /// within it.</summary>
    public static bool IsSuspect(RecordedMeasurement reading) =>
        reading is { Verdict.Outcome: MeasurementOutcome.Exceeded } or { Medium: MeasuredMedium.Noise, Verdict.Outcome: not MeasurementOutcome.Compliant };

    /// <summary>Builds the report of a record's readings, with the verdicts that they would get. It writes nothing.</summary>
    public async Task<(MeasurementsReported Report, IReadOnlyList<RecordedMeasurement> Judged)> BuildReport(Inspection record, CancellationToken ct)
    {
        var report = new MeasurementsReported(
            new(MeasurementOriginKind.Inspection, record.Id),
            record.Version,
            record.Division,
            record.EnterpriseId,
            record.Target,
            [],
            string.Join('、', record.Crew.Select(member => member.Name))
        )
        {
            InspectionId = record.Id,
        };
        IReadOnlyList<RecordedMeasurement> accepted = [];
        foreach (var reading in record.Content.Measurements)
        {
            var extended = report with { Samples = [.. report.Samples, ToResults(reading)] };
            if (
                (await measurements.Check(extended, ct)).Try(out var judged, out _)
                && !judged.Any(each => each.Factor.StartsWith("其他:", StringComparison.Ordinal))
            )
                (report, accepted) = (extended, judged);
        }
        return (report, accepted);
    }

    /// <summary>Lists a fault if the record says that nothing was found beside a suspect reading. The phone checks the same before the text is read.</summary>
    public async Task<IReadOnlyList<SealCheck.Fault>> CheckConclusion(Inspection record, CancellationToken ct) =>
        record.Content.SaysNothingFound() && (await BuildReport(record, ct)).Judged.FirstOrDefault(IsSuspect) is { } suspect
            ? [new("content.found", $"现场测得{suspect.Sentence}，笔录不能写“未发现违法行为”。请选择“发现”或“待监测结果”。")]
            : [];

    private static SampleResults ToResults(Measurement reading)
    {
        // A value that was only noted names no calibrated instrument.
        var gauging = reading.Gauging ?? new(ItemId: null, OutletId: null, Factor: null, Oxygen: null, reading.Method, CalibratedUntil: null);
        var isNoise = gauging.Noise is not null || reading.Unit.StartsWith("dB", StringComparison.OrdinalIgnoreCase);
        var row = new ResultRow(
            gauging.Factor ?? reading.Item,
            reading.Value,
            isNoise ? null : reading.Unit,
            Oxygen: decimal.TryParse(gauging.Oxygen, CultureInfo.InvariantCulture, out var oxygen) ? oxygen : null,
            Method: reading.Method,
            Noise: isNoise ? gauging.Noise ?? new() : null,
            InstrumentFault: gauging.CheckCalibration(reading.At)
        );
        return new("", isNoise ? MeasuredMedium.Noise : null, gauging.OutletId, reading.Point, reading.At, [row]);
    }
}
