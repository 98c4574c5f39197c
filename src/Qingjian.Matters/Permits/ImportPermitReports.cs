using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Permits;

/// <summary>The table 实际排放量 of permit reports. Of the columns of amounts only the total of the period is read.</summary>
internal sealed class ImportPermitReports(MattersDb db, ISources sources, ReportLines lines, LiveSignals live) : IImportKind
{
    public const string Period = "报告期",
        Pollutant = "污染物",
        Amount = "排放量合计（吨）",
        Submitted = "提交日期";
    private const string OutletKind = "排放口类型",
        OutletName = "排放口名称",
        Unit = "计量单位";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["period"] = Period,
        ["submittedOn"] = Submitted,
        ["place"] = Owners.OutletTitle,
        ["pollutant"] = Pollutant,
        ["amount"] = Amount,
    };

    public string Key => "permit-reports";
    public string Name => "排污许可执行报告";
    public Permission Duty => Permission.EditSources;
    public int Order => 87;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "全称、统一社会信用代码或许可证编号。", Required: true, Width: 36)
            {
                Also = [.. Owners.EnterpriseHeadings, "排污单位名称", "许可证编号", "排污许可证编号"],
            },
            new(Period, "如2026年第3季度、2026年7月、2026年。", Required: true, Example: "2026年第3季度") { Also = ["报告时段", "报告周期", "报表时间"] },
            new(OutletKind, "可以不填；“全厂合计”填在该列时也可识别。"),
            new(Owners.OutletTitle, "如DA001，或全厂合计、其他合计。", Example: "DA001")
            {
                Also = ["排放口编码", "排放口编码及名称", "排放口编号及名称", "排放口"],
            },
            new(OutletName, "有编号的可以不填。"),
            new(Pollutant, "名称或HJ 212编码。", Required: true, Example: "氮氧化物") { Also = ["污染物种类", "污染物名称", "污染因子"] },
            // 实际排放量 without its unit would also match the first month below that heading.
            new(Amount, "整个报告期的实际排放量；报告写“/”的照填，请勿填0。", Required: true, Example: "131.2")
            {
                Also = ["季度合计", "年度合计", "月度合计", "半年合计", "合计", "实际排放量（吨）"],
            },
            new(Unit, "不填默认为吨。") { Also = ["单位", "排放量单位"] },
            new(Submitted, "企业在全国平台提交的日期，不详可留空。") { Also = ["提交时间", "上报时间"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var titles = columns.Select(column => column.Title).ToList();
        var (storedByPeriod, placeById) = (new Dictionary<string, ILookup<string, ReportedAmount>>(), new Dictionary<string, string>());
        return async row =>
        {
            var cells = new Cells(columns, row);
            if (ReadLine(cells, owners) is not { } line)
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(null));
            if (!placeById.TryAdd(line.Id, row.DescribePlace()))
                cells.AddFault(Pollutant, $"{placeById[line.Id]}已经有{line.Place}的{line.FactorName}，请仅保留整个报告期的合计。");
            if (!storedByPeriod.TryGetValue(line.Period, out var periodLines))
                storedByPeriod[line.Period] = periodLines = (
                    await db.Set<ReportedAmount>().AsNoTracking().Where(each => each.Year == line.Year && each.Period == line.Period).ToListAsync(ct)
                ).ToLookup(each => each.Key());
            var existingLine = periodLines[line.Id].MaxBy(each => each.EnteredAt);
            // A blank cell does not erase the stored value.
            line.SubmittedOn ??= existingLine?.SubmittedOn;
            if (cells.AsTyped(Amount).Length == 0)
                line.Tonnes = existingLine?.Tonnes;
            var differences = existingLine is null
                ? null
                : new List<CellChange>
                {
                    new(titles.IndexOf(Amount), existingLine.FormatTonnes(), line.FormatTonnes()),
                    new(titles.IndexOf(Submitted), $"{existingLine.SubmittedOn:O}", $"{line.SubmittedOn:O}"),
                }.FindAll(each => each.From != each.To);
            if (differences is { Count: > 0 } && !changes)
                cells.AddFault(Amount, "该行已经录入，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return cells.ToCheckedRow(Titles, SaveLine) with { Changes = differences };

            Task<AuditRecord?> SaveLine()
            {
                if (existingLine is null)
                    db.Add(line);
                else
                {
                    (existingLine.Tonnes, existingLine.SubmittedOn, existingLine.EnteredBy, existingLine.EnteredAt) = (
                        line.Tonnes,
                        line.SubmittedOn,
                        line.EnteredBy,
                        line.EnteredAt
                    );
                    db.Entry(existingLine).State = EntityState.Modified;
                }
                return Task.FromResult<AuditRecord?>(null);
            }
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("permits");
        return Task.CompletedTask;
    }

    private ReportedAmount? ReadLine(Cells cells, Owners owners)
    {
        var (firm, tonnes, submitted) = (owners.FindEnterprise(cells), ReadTonnes(cells), cells.Day(Submitted));
        var place = cells.Optional(Owners.OutletTitle) ?? cells.Optional(OutletName) ?? cells.Text(OutletKind);
        if (firm is null)
            return null;
        if (
            !PermitPeriod.ReadReportPeriod(cells.Text(Period), submitted, db.Today).Try(out var period, out var why)
            || !lines.Read(firm, owners.OutletsOf(firm), period, place, cells.Text(Pollutant), tonnes, submitted).Try(out var line, out why)
        )
        {
            cells.AddFault(why);
            return null;
        }
        cells.ReportStored(Period, period.Name);
        cells.ReportStored(Owners.OutletTitle, line.Place);
        if (line.Place is ['D', ..] && owners.OutletsOf(firm).All(outlet => outlet.Code != line.Place))
            cells.Note("place", "档案中没有该排放口：按原文录入，不与实测比对。");
        if (line.Factor == line.FactorName)
            cells.Note("pollutant", "无法对应到唯一的监测因子：按原文录入，不与实测比对。");
        if (tonnes is null && cells.IsGood)
            cells.Note("amount", "报告未给出数值，不按0计。");
        return line;
    }

    private static decimal? ReadTonnes(Cells cells)
    {
        if (cells.Optional(Unit) is not { } unit || !UserInput.ReadNumber(cells.Text(Amount)).Try(out _, out _))
            return cells.Number(Amount);
        if (!Amounts.Read($"{cells.Text(Amount)} {unit}", "吨").Try(out var tonnes, out var why))
        {
            cells.AddFault(Unit, why.Message);
            return null;
        }
        cells.ReportStored(Amount, $"{UserInput.TrimZeros(tonnes)}", $"由{unit}换算为吨。");
        return tonnes;
    }
}
