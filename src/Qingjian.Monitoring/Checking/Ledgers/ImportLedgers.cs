using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>Imports 生产台账 from the enterprise's table, with a row for each outlet and day. A day that is already stored is corrected if its row gives a
/// reason.</summary>
internal sealed class ImportLedgers(MonitoringDb db, ISources sources, EnterLedger ledgers, LiveSignals live) : IImportKind
{
    private const string Date = "日期",
        Coal = "燃煤量（t）",
        Sulfur = "全硫分（%）",
        Efficiency = "脱硫效率（%）",
        Water = "进水量（m³）",
        Demand = "进水化学需氧量（mg/L）",
        Reason = "更正理由",
        Note = "备注";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["outletId"] = Owners.OutletTitle,
        ["day"] = Date,
        ["coalTonnes"] = Coal,
        ["sulfurPercent"] = Sulfur,
        ["efficiencyPercent"] = Efficiency,
        ["waterIn"] = Water,
        ["demandIn"] = Demand,
        ["reason"] = Reason,
        ["note"] = Note,
    };

    public string Key => "ledgers";
    public bool NeedsLoggers => true;
    public string Name => "生产台账";
    public Permission Duty => Permission.MarkData;
    public int Order => 70;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "本企业的可以不填。", Width: 32) { Also = [.. Owners.EnterpriseHeadings, "企业"] },
            new(Owners.OutletTitle, "已登记的排放口，编号或名称。", Required: true, Example: "DA001", Width: 16) { Also = Owners.OutletHeadings },
            new(Date, "台账所属的日期，当日结束后填报。", Required: true, Example: "2026-03-01", Width: 12) { Also = ["填报日期", "时间", "年月日"] },
            new(Coal, "废气排放口：当日燃煤量，未燃煤的填0。", Example: "500", Width: 12) { Also = ["煤耗", "用煤量", "耗煤量", "燃料消耗量"] },
            new(Sulfur, "废气排放口：入炉煤收到基全硫分。", Example: "0.8", Width: 12) { Also = ["硫分", "含硫量", "收到基硫分"] },
            new(Efficiency, "废气排放口：脱硫效率，没有脱硫的填0。", Example: "96", Width: 14),
            new(Water, "废水排放口：当日进水量。", Example: "12000", Width: 14) { Also = ["处理水量", "进水水量"] },
            new(Demand, "废水排放口：进水化学需氧量日均值。", Example: "280", Width: 22) { Also = ["进水COD", "进水化学需氧量"] },
            new(Reason, "更正已经填报的日期时必填。", Width: 30),
            new(Note, "其他说明。", Width: 24),
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (owners, today) = (await sources.LoadOwners(ct), db.Today);
        var duties = new Dictionary<string, OutletDuties?>();
        var storedDays = (await db.Set<LedgerDay>().AsNoTracking().Where(row => row.SupersededAt == null).ToListAsync(ct)).ToDictionary(row =>
            (row.OutletId, row.Day)
        );
        var placeByDay = new Dictionary<(string, DateOnly), string>();
        return Check;

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var outlet = owners.FindEnterprise(cells) is { } owner ? owners.FindOutlet(cells, owner) : null;
            if (cells.Text(Date).Length == 0)
                cells.AddFault(Date, "请填写日期。");
            var figures = new LedgerFigures(
                cells.Number(Coal),
                cells.Percent(Sulfur, 0.05m),
                cells.Percent(Efficiency, 1),
                cells.Number(Water),
                cells.Number(Demand)
            );
            if (outlet is null || cells.Day(Date) is not { } day)
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(null));
            if (!duties.TryGetValue(outlet.Id, out var outletDuties))
                duties[outlet.Id] = outletDuties = await sources.DutiesOf(outlet.Id, today, ct);
            var (note, reason, dutiesOfDay) = (cells.Text(Note), cells.Text(Reason), outletDuties! with { Day = day });
            if (LedgerForm.Validate(dutiesOfDay, figures, note, today) is { } fault)
                cells.AddFault(fault);
            if (!placeByDay.TryAdd((outlet.Id, day), row.DescribePlace()))
                cells.AddFault(Date, $"与{placeByDay[(outlet.Id, day)]}是同一个排放口、同一天。");
            if (!storedDays.TryGetValue((outlet.Id, day), out var before))
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(ledgers.AddFirstRow(dutiesOfDay, figures, note).Act));
            if (before.Figures == figures)
                cells.Note(Date, "已经填报，数值相同，不再写入。");
            else if (reason.Length == 0)
                cells.AddFault(Reason, $"该日已经填报（{before.Figures.InChinese}）；如需更正，请填写理由。");
            else if (LedgerForm.ValidateReason(reason) is { } reasonRefusal)
                cells.AddFault(reasonRefusal);
            return cells.ToCheckedRow(Titles, () => Correct(before, dutiesOfDay, figures, note, reason, ct)) with
            {
                Changes = ListChanges(before.Figures, figures, columns),
            };
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("ledgers");
        return Task.CompletedTask;
    }

    private async Task<AuditRecord?> Correct(LedgerDay storedDay, OutletDuties duties, LedgerFigures figures, string note, string reason, CancellationToken ct)
    {
        var before = await db.Set<LedgerDay>().SingleAsync(row => row.Id == storedDay.Id, ct);
        return ledgers.AddCorrection(before, duties, figures, note.Length > 0 ? note : before.Note, reason).Act;
    }

    private static List<CellChange> ListChanges(LedgerFigures before, LedgerFigures after, IReadOnlyList<TemplateColumn> columns)
    {
        (string Title, decimal? From, decimal? To)[] pairs =
        [
            (Coal, before.CoalTonnes, after.CoalTonnes),
            (Sulfur, before.SulfurPercent, after.SulfurPercent),
            (Efficiency, before.EfficiencyPercent, after.EfficiencyPercent),
            (Water, before.WaterIn, after.WaterIn),
            (Demand, before.DemandIn, after.DemandIn),
        ];
        return
        [
            .. pairs
                .Where(pair => pair.From != pair.To)
                .Select(pair => new CellChange(columns.Select(c => c.Title).ToList().IndexOf(pair.Title), FormatNumber(pair.From), FormatNumber(pair.To))),
        ];

        static string FormatNumber(decimal? value) => value is { } number ? FormattableString.Invariant($"{number:0.####}") : "";
    }
}
