using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Importing;

/// <summary>Judges the rows of one file before they are stored, together with the values of loggers and earlier files for the same days. Nothing is
/// written.</summary>
internal sealed class PreviewVerdicts(
    MonitoringDb db,
    Rulebook book,
    ISources sources,
    JudgeDays judge,
    GatherHours gather,
    ImportedReadings imported,
    DamagedHours damaged
)
{
    // Marks the values of this file among those of a day.
    private static readonly ImportedFrom ThisFile = new("-", "", "", Judged: true);

    private sealed record Row(SourceOutlet Outlet, PeriodKind Kind, DateTime Time, int Number, string? Sheet, List<ReadValue> Values)
    {
        public bool Waits { get; } = Values.Exists(value => value.OpenFlag is not null);
    }

    private List<Row> rows = [];

    // What the earlier files of a batch cover.
    private readonly Dictionary<(string, PeriodKind), List<(DateTime From, DateTime To, string File, HashSet<string> Codes)>> coveredByFiles = [];

    public void Begin() => rows = [];

    public void Add(SourceOutlet outlet, PeriodKind kind, DateTime time, ImportRow row, List<ReadValue> values) =>
        rows.Add(new(outlet, kind, time, row.Number, row.Sheet, values));

    public async Task<ImportVerdicts> Verdicts(string file, CancellationToken ct)
    {
        var tally = new VerdictTally();
        foreach (var same in rows.GroupBy(row => (row.Outlet.Id, row.Kind)))
        {
            var fileCoverage = (
                From: same.Min(row => row.Time),
                To: same.Max(row => row.Time),
                file,
                Codes: same.SelectMany(row => row.Values).Select(value => value.Code).ToHashSet()
            );
            var earlier = coveredByFiles.TryGetValue(same.Key, out var known) ? known : coveredByFiles[same.Key] = [];
            if (
                earlier
                    .Find(other =>
                        other.File != file && other.From <= fileCoverage.To && other.To >= fileCoverage.From && other.Codes.Overlaps(fileCoverage.Codes)
                    )
                    .File is
                { } overlappingFile
            )
                tally.Remark(
                    $"“{file}”与“{overlappingFile}”含有同一个排放口在同一段时间的数据，上方计数有重复。数值不同时以先导入的为准，另一个文件中的相应行将被退回。"
                );
            earlier.Add(fileCoverage);
        }
        if (rows.Exists(row => row.Kind == PeriodKind.Minute))
            tally.Remark("分钟值只供查看，不判定；判定用小时值或日值。");
        foreach (var day in rows.Where(row => row.Kind != PeriodKind.Minute).GroupBy(row => DateOnly.FromDateTime(row.Time)).OrderBy(day => day.Key))
        {
            var outlets = day.Select(row => row.Outlet.Id).Distinct().ToList();
            var (duties, decided) = (await sources.DutiesOf(outlets, day.Key, ct), await judge.LoadDecisions(outlets, day.Key, ct));
            foreach (var same in day.GroupBy(row => row.Outlet))
                if (!same.Key.Closed && OutletLaw.Of(book, duties[same.Key.Id]) is { } law)
                    damaged.ReadOrNull(() => JudgeDay(law, decided(same.Key.Id), [.. same], tally));
                else
                    tally.Remark(
                        $"{DescribeOutlet(same.Key)}{(same.Key.Closed ? "已经停用" : "在这些日子没有适用的限值")}，不判定。请在企业档案中核对其因子、排放标准或许可限值，以及执行起始日期；如导入以后才补上，小时值会补判。"
                    );
        }
        return tally.Result();
    }

    private VerdictTally JudgeDay(OutletLaw law, Decisions decisions, List<Row> dayRows, VerdictTally tally)
    {
        var (outlet, day) = (law.Duties.Outlet, law.Duties.Day);
        var all = gather.GatherByFactor(law, 0, 24, MergeRows(decisions, dayRows, day));
        var hours = all.Values.SelectMany(list => list).ToDictionary(hour => (hour.Pollutant, hour.Start, hour.IsDayMean));
        // Rows that wait for an answer about a flag are not imported, so the day is judged without them.
        var settledHours = dayRows.Exists(row => row.Waits)
            ? gather.GatherByFactor(law, 0, 24, MergeRows(decisions, dayRows.FindAll(row => !row.Waits), day))
            : all;
        var means = new Dictionary<string, Verdict?>();
        foreach (var factor in day < db.Today ? JudgeOutlet.ListDayFactors(law) : [])
            if (JudgeOutlet.BuildDayValue(law, settledHours, factor) is var value && value.Hours.Any(hour => hour.File == ThisFile.FileId))
                means[factor] = tally.AddDay(Judge.BriefDay(value, law.Rules), () => Judge.Day(outlet.Id, value, law.Rules), DescribeOutlet(outlet));
        foreach (var row in dayRows)
        {
            var valueVerdicts = new List<ValueSaid>();
            foreach (var value in row.Values)
                if (!law.Judges(value.Code))
                {
                    if (value.OpenFlag is null && law.Rules.Limits.Limits.Any(limit => limit.Pollutant == value.Code && !limit.ManualOnly))
                        tally.Remark(
                            $"{DescribeOutlet(outlet)}未登记{law.NameOf(value.Code)}，此处无法显示其判定结果。请先在企业档案中登记该因子；如导入以后才登记，系统会补判。"
                        );
                }
                else if (hours.GetValueOrDefault((value.Code, row.Time, row.Kind == PeriodKind.Day)) is not { } hour || hour.File != ThisFile.FileId)
                    valueVerdicts.Add(new(value.Title, ValueVerdict.Compliant, row.Kind == PeriodKind.Day ? "按小时值判定" : "以数采仪的数据为准"));
                else if (row.Kind == PeriodKind.Hour)
                    valueVerdicts.Add(tally.AddHour(value, hour, law, DescribeOutlet(outlet)));
                else
                    valueVerdicts.Add(VerdictTally.DescribeMean(value, means.TryGetValue(value.Code, out var mean), mean, law.NameOf(value.Code)));
            tally.Row(row.Number, row.Sheet, valueVerdicts);
        }
        tally.EndDay(law, DescribeOutlet(outlet));
        return tally;
    }

    private Decisions MergeRows(Decisions decisions, List<Row> dayRows, DateOnly day)
    {
        var periods = decisions.Imported.ToDictionary(each => (each.Kind, each.Time), each => each.Factors.ToDictionary(factor => factor.Code));
        foreach (var row in dayRows)
        {
            var key = (row.Kind, BeijingTime.InstantOf(row.Time));
            var factors = periods.TryGetValue(key, out var known) ? known : periods[key] = [];
            foreach (var value in row.Values)
            {
                var earlier = factors.GetValueOrDefault(value.Code) is { } factor ? ImportedReadings.ToImportedValue(factor) : null;
                factors[value.Code] = imported.ToFactorReading(value.Code, value.Value.MergeOver(earlier), day, ThisFile);
            }
        }
        return decisions with { Imported = [.. periods.Select(each => new Reading("", each.Key.Kind, each.Key.Time, 0, [.. each.Value.Values]))] };
    }

    private static string DescribeOutlet(SourceOutlet outlet) => $"{outlet.EnterpriseName} {outlet.Code}";
}
