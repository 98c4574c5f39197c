using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using static Qingjian.Monitoring.Importing.SeriesColumns;

namespace Qingjian.Monitoring.Importing;

/// <summary>监测数据 as other platforms export them, of outlets with or without a logger.</summary>
internal sealed class ImportReadings(
    GatewayDb db,
    ISources sources,
    IStations stations,
    IReadings readings,
    ISourceRules rules,
    FactorWords words,
    ImportedReadings imported,
    KeepImported keep,
    PreviewVerdicts preview,
    FindSuspects suspects,
    LiveSignals live
) : IExportKind
{
    private static readonly Dictionary<string, string> Titles = [];

    // Cached, because a batch of many files needs the same duties repeatedly.
    private readonly Dictionary<string, OutletDuties> duties = [];
    private Owners? owners;

    public string Key => "series";
    public bool NeedsLoggers => true;
    public string Name => "历史监测数据";
    public Permission Duty => Permission.EditSources;
    public int Order => 50;
    public ModuleDb Db => db;
    public string ImportId { get; set; } = "";
    public SourceFile File { get; set; } = new(Id: null, "");

    // The factors of outlets with a logger come first, to keep the column order in which waiting batches were stored.
    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        SeriesColumns.BuildColumns(
            [
                .. (await sources.MonitoredDuties(db.Today, ct))
                    .Values.SelectMany(duty => duty.Factors)
                    .CountBy(factor => factor.Code)
                    .OrderByDescending(count => count.Value)
                    .ThenBy(count => count.Key, StringComparer.Ordinal)
                    .Select(count => count.Key)
                    .Union(await sources.FactorCodes(ct)),
            ],
            rules
        );

    public IReadOnlyList<string?> Recognise(IReadOnlyList<IReadOnlyList<string>> headings, IReadOnlyList<TemplateColumn> columns) =>
        new SeriesHeadings(columns, words).RecogniseColumns(headings);

    public void AddFacts(Dictionary<string, string> facts, SheetHints hints)
    {
        // Above a table, 单位 names the sender as often as the unit of the values, and a flag there is only a legend.
        foreach (var title in facts.Keys.Where(title => title is not (Owners.EnterpriseTitle or Owners.OutletTitle or Day or Kind or Factor)).ToList())
            facts.Remove(title);
        if (hints.HeadingOf(Value) is null)
            facts.Remove(Factor);
        SeriesFacts.Add(facts, hints);
        SeriesTimes.AddFacts(facts, hints);
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (knownOwners, valueReader) = (owners ??= await sources.LoadOwners(ct), new ReadValues(columns, rules));
        var rowByKey = new Dictionary<(string, PeriodKind, DateTime, string), ImportRow>();
        var days = new Dictionary<(string, PeriodKind, DateTime), StoredDay>();
        var columnIndexes = columns.Index().ToDictionary(each => each.Item.Title, each => each.Index);
        keep.Begin(ImportId, File);
        preview.Begin();
        return async row => await Check(row) with { Row = row };

        async Task<CheckedRow> Check(ImportRow sent)
        {
            var (row, inCells) = valueReader.SplitOffFlags(sent);
            var cells = new Cells(columns, row);
            var outlet = knownOwners.FindEnterprise(cells) is { } owner
                ? knownOwners.FindOutlet(cells, owner, fileLabel: $"文件 {File.Name}（{File.Id?[^6..]}）")
                : null;
            if (SeriesTimes.ReadPeriod(cells) is not var (time, kind) || outlet is null)
                return cells.ToCheckedRow(Titles, NoAuditRecord);
            if (BeijingTime.InstantOf(time) >= db.Now)
                cells.AddFault(At, "监测时间不能晚于当前时间。");
            if (time.Year < 2000)
                cells.AddFault(At, "监测时间早于2000年，请核对。");
            var factorCode = cells.Optional(Factor) is { } word ? ResolveFactor(cells, word, outlet) : "";
            if (!duties.TryGetValue(outlet.Id, out var duty))
                duties[outlet.Id] = duty = (await sources.DutiesOf(outlet.Id, db.Today, ct))!;
            var day = time.Year < 2000 ? time.Date : time.Date.AddDays(-(DateOnly.FromDateTime(time).DayNumber % DaysAtOnce(kind)));
            if (!days.TryGetValue((outlet.Id, kind, day), out var stored))
                days[(outlet.Id, kind, day)] = stored = await LoadStoredDay(outlet.Id, kind, day, ct);
            var before = stored.Imported.GetValueOrDefault(time);
            var values = valueReader.ReadRow(cells, row, inCells, factorCode, duty, kind);
            // A dash in place of a value withdraws the value of an earlier file; otherwise it is ignored.
            values.RemoveAll(value =>
                value is { OpenFlag: null } && value.Value == new ImportedValue() && before?.Find(value.Code) is null or { Value: null, Converted: null }
            );
            // Two sheets may give different factors for one period. Two rows of one sheet may do so only if each names its factor.
            var keys = values
                .Select(value => factorCode.Length > 0 && value.Value is { Value: null, Converted: not null } ? $"{value.Code}折算" : value.Code)
                .Concat(factorCode.Length > 0 ? [] : [$" {sent.Sheet}"])
                .Select(code => (outlet.Id, kind, time, code));
            if (keys.Select(key => rowByKey.TryAdd(key, sent) ? null : rowByKey[key]).ToList().Find(other => other is not null) is { } duplicateRow)
                cells.AddFault(At, $"与{duplicateRow.DescribePlace()}是同一个排放口、同一个时段{(factorCode.Length > 0 ? "的同一个因子" : "")}。");
            if (values.Count == 0 && sent.AwaitsColumn())
                return cells.ToCheckedRow(Titles, NoAuditRecord);
            if (values.Count == 0)
            {
                cells.Note(At, "该时段没有数值，不写入。");
                return cells.ToCheckedRow(Titles, NoAuditRecord) with { Changes = [] };
            }
            if (
                values.TrueForAll(value =>
                    value.OpenFlag is null && value.Value.Value is not null && stored.Sent.Contains((time, value.Code, value.Value.Value))
                )
            )
                return cells.ToCheckedRow(Titles, NoAuditRecord) with { Faults = [], Take = NoAuditRecord, Changes = [] };
            var differences = ListChanges(before, values, columnIndexes);
            if (!changes && differences.Exists(change => change.From.Length > 0))
                cells.AddFault(At, "该时段已经导入过，数值不同；如需按文件更改，请勾选“更改已登记的内容”。");
            // Within one batch no file counts as later than another, so conflicting values are a fault.
            foreach (var from in differences.Exists(change => change.From.Length > 0) ? values.Select(value => before!.Find(value.Code)?.From).Distinct() : [])
                if (from is not null && from.FileId != File.Id && await keep.IsOwn(from.FileId, ct))
                    cells.AddFault(At, $"本批的“{from.FileName}”也有该时段，数值不同，已按其导入。如应以本文件为准，请单独导入。");
            foreach (var value in values.Where(value => value.Value.Flag is null && value.OpenFlag is null))
                if (before?.Find(value.Code) is { } earlier && value.Value.MergeOver(ImportedReadings.ToImportedValue(earlier)).Flag is { } keptFlag)
                    cells.Note(value.Title, $"此前导入的“{ImportFlags.NameOf(keptFlag)}”标记保留；如需改为正常，请在标记列注明。");
            // Values imported by an earlier version have no file and cannot be judged, so they are imported again.
            var isNew = before is null || (differences.Count == 0 && values.Exists(value => before.Find(value.Code)?.From is null));
            var checkedRow = cells.ToCheckedRow(Titles, () => keep.Add(outlet, kind, time, sent.DescribePlace(), values, ct)) with
            {
                Changes = isNew ? null : differences,
            };
            if (
                checkedRow.IsGood || (values.Exists(value => value.OpenFlag is not null) && checkedRow.Faults.All(fault => fault.Column == columnIndexes[Flag]))
            )
                preview.Add(outlet, kind, time, sent, values);
            return checkedRow;
        }
    }

    public async Task OnCompleted(CancellationToken ct)
    {
        await keep.RejudgeCorrected(ImportId, ct);
        live.Raise("readings");
    }

    public Task<ImportVerdicts> Verdicts(CancellationToken ct) => preview.Verdicts(File.Name, ct);

    public Task Judge(string importId, CancellationToken ct) => keep.MarkForJudging(importId, ct);

    public Task<ImportJudging> GetJudgingProgress(string importId, CancellationToken ct) => keep.ReadProgress(importId, ct);

    public Task<bool> HasRowsToUndo(string importId, CancellationToken ct) => keep.QueryActiveSpans(importId).AnyAsync(ct);

    public Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct) => keep.Undo(importId, record, report, ct);

    public Task<IReadOnlyList<SuspectRows>> ListSuspects(IReadOnlyList<(string Heading, string Column)> chosen, CancellationToken ct) =>
        suspects.ListSuspects(chosen, ct);

    private string ResolveFactor(Cells cells, string word, SourceOutlet outlet)
    {
        if (SeriesHeadings.ExtractFactorName(word) is not { } name)
            cells.AddFault(Factor, $"“{word}”的括号中还有其他说明，无法判断是否为排放口的浓度。如为，请删除括号；否则请删除该行。");
        else if (words.Code(name, outlet.Medium).Try(out var code, out var why) || (code = SeriesHeadings.EverydayCode(name, outlet.Medium)) is not null)
            return code;
        else
            cells.AddFault(Factor, why!.Message);
        return "";
    }

    private static int DaysAtOnce(PeriodKind kind) =>
        kind == PeriodKind.Day ? 30
        : kind == PeriodKind.Hour ? 7
        : 1;

    /// <summary>The stored values of the days that are loaded together.</summary>
    /// <param name="Sent">The values of the outlet's loggers.</param>
    private sealed record StoredDay(HashSet<(DateTime, string, decimal?)> Sent, Dictionary<DateTime, Reading> Imported);

    private async Task<StoredDay> LoadStoredDay(string outletId, PeriodKind kind, DateTime first, CancellationToken ct)
    {
        var (from, until) = (BeijingTime.InstantOf(first), BeijingTime.InstantOf(first.AddDays(DaysAtOnce(kind))));
        var sent =
            from station in stations.ListForOutlet(outletId)
            from reading in readings.Of(station.Mn, kind, @from, until)
            from factor in reading.Factors
            select (BeijingTime.ClockOf(reading.Time), factor.Code, factor.Value);
        return new([.. sent], (await imported.LoadReadings(outletId, kind, from, until, ct)).ToDictionary(reading => BeijingTime.ClockOf(reading.Time)));
    }

    private static List<CellChange> ListChanges(Reading? before, List<ReadValue> values, Dictionary<string, int> columnIndexes) =>
        [
            .. from value in before is null ? [] : values
            let was = before!.Find(value.Code) is { } factor ? ImportedReadings.ToImportedValue(factor) : null
            let now = value.Value.MergeOver(was)
            where was is null || now with { Flag = now.Flag == "N" ? null : now.Flag } != was
            select new CellChange(columnIndexes[value.Title], was is null ? "" : FormatValue(was), FormatValue(now)),
        ];

    private static string FormatValue(ImportedValue value) =>
        value == new ImportedValue()
            ? "没有数值"
            : FormattableString.Invariant($"{value.Value:0.######}{value.Converted:，折算0.######}{value.Total:，排放量0.######}").TrimStart('，')
                + (value.Flag is null or "N" ? "" : $"（{ImportFlags.NameOf(value.Flag)}）");

    // Rows get no audit record of their own; the record of the import covers them all.
    private static Task<AuditRecord?> NoAuditRecord() => Task.FromResult<AuditRecord?>(null);
}
