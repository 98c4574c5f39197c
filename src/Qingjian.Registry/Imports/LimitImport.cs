using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>因子与限值: factors of outlets, with a permit's or local limits.</summary>
internal sealed partial class LimitImport(RegistryDb db, ISources sources, IStations stations, DutiesCheck checks, ISourceRules rules, FactorWords words)
    : IImportKind
{
    private static readonly Dictionary<string, string> Titles = new()
    {
        ["l.code"] = "因子",
        ["l.unit"] = "单位",
        ["l.upper"] = "限值上限",
        ["l.lower"] = "限值下限",
        ["l.until"] = "终止日期",
        ["l.reference"] = "依据",
    };

    public string Key => "limits";
    public bool NeedsLoggers => true;
    public string Name => "因子与限值";
    public Permission Duty => Permission.EditSources;
    public int Order => 40;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: true, Width: 32) { Also = Owners.EnterpriseHeadings },
            new("排放口编号", "已登记的排放口。", Required: true, Example: "DW001", Width: 12) { Also = Owners.OutletHeadings },
            new(
                "因子",
                "名称或HJ 212编码，可从列表中选；排放口尚未登记的因子将一并登记。",
                Required: true,
                Choices: [.. rules.Factors.Where(f => f.Medium is not null).Select(f => $"{f.Code} {f.Name}")],
                Example: "w01018 化学需氧量",
                Width: 24
            )
            {
                Also = ["污染物", "污染物名称", "监测因子", "因子名称", "污染因子", "污染物种类", "污染物项目"],
            },
            new("均值", "小时均值、日均值或瞬时值。", Required: true, Choices: Cells.Words(SourceWords.Periods), Width: 10) { Asked = true },
            new("限值下限", "只有pH等有范围的填写。", Example: "6", Width: 10) { Also = ["下限"] },
            new("限值上限", "限值；pH填范围的上限。", Required: true, Example: "50", Width: 10)
            {
                Also = ["限值", "标准限值", "许可限值", "排放限值", "上限"],
                Measured = true,
                Series = new(ReadLimitHeading) { Leads = true },
            },
            new("单位", "与因子单位可以换算，如mg/L、ug/L；pH填“无量纲”。", Required: true, Example: "mg/L", Width: 10) { Asked = true },
            new("依据类别", "排污许可证、地方要求或承诺；不填默认为排污许可证。", Choices: Cells.Words(SourceWords.Bases), Width: 12),
            new("依据", "排污许可证编号或文件号。", Required: true, Width: 28) { Also = ["执行标准", "标准名称", "文件号"] },
            new("起始日期", "开始执行的日期。", Required: true, Example: "2026-01-01", Width: 12) { Also = ["开始日期", "施行日期", "生效日期"] },
            new("终止日期", "执行截止日期；不填默认为长期。", Width: 12) { Also = ["结束日期", "截止日期"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var factors = (await db.Factors.AsNoTracking().ToListAsync(ct)).ToLookup(f => f.OutletId);
        var limits = (await db.Limits.AsNoTracking().ToListAsync(ct)).ToLookup(l => l.OutletId);
        var earlierLimits = new List<(string Outlet, OwnLimit Limit, string Row)>();
        (string Key, OwnLimit Limit)? firstOfRow = null;
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var outlet = owners.FindEnterprise(cells) is { } owner ? owners.FindOutlet(cells, owner) : null;
            // A promise stands beside the permit's limit, and often repeats neither its period nor its unit.
            var rowKey = $"{row.DescribePlace()} {cells.Text("因子")}";
            var beside = firstOfRow?.Key == rowKey ? firstOfRow.Value.Limit : null;
            var factor = ReadFactor(cells, outlet);
            var (lower, upper, unit) = ReadBounds(cells, FindUsualUnit(factor, outlet), beside);
            foreach (var title in (string[])["限值上限", "起始日期"])
                if (cells.Text(title).Length == 0)
                    cells.AddFault(title, $"请填写{title}。");
            var limit = new OwnLimit(
                factor,
                ReadPeriod(cells, outlet, isRange: lower is not null, beside),
                lower,
                upper,
                unit,
                cells.Choice("依据类别", SourceWords.Bases, LimitBasis.Permit),
                cells.Text("依据"),
                cells.Day("起始日期") ?? DateOnly.MinValue,
                cells.LastDay("终止日期", cells.Day("起始日期"))
            );
            if (beside is null && cells.IsGood)
                firstOfRow = (rowKey, limit);
            if (outlet is not null)
            {
                limit = checks.CheckLimit(
                    limit,
                    "l",
                    [.. factors[outlet.Id].Select(f => new OutletFactor(f.Code, f.Unit, f.Decimals))],
                    outlet.Medium,
                    cells.Faults,
                    cells.Notes
                );
                cells.ReportMatch("因子", rules.FindFactor(limit.Code)?.Name ?? limit.Code.Replace(FactorWords.OwnPrefix, "", StringComparison.Ordinal));
                if (limit.Unit.Length > 0)
                    cells.ReportMatch("单位", UnitText.Format(limit.Unit));
                cells.ReportFilled("限值下限", $"{limit.Lower}", "取自限值上限单元格。");
                cells.ReportFilled("依据类别", SourceWords.Bases.First(word => word.Item2 == limit.Basis).Item1);
                if (
                    limits[outlet.Id]
                        .Any(l =>
                            (l.Code, l.Period, l.Basis, l.From, l.Until, l.Lower, l.Upper, l.Unit)
                            == (limit.Code, limit.Period, limit.Basis, limit.From, limit.Until, limit.Lower, limit.Upper, limit.Unit)
                        )
                )
                    cells.MarkKnown("起始日期", "该条限值已经登记。");
                var otherLimits = limits[outlet.Id]
                    .Select(l => (l.Code, l.Period, l.Basis, l.From, l.Until, Where: "已登记的限值"))
                    .Concat(
                        earlierLimits
                            .Where(s => s.Outlet == outlet.Id)
                            .Select(s => (s.Limit.Code, s.Limit.Period, s.Limit.Basis, s.Limit.From, s.Limit.Until, Where: s.Row))
                    );
                if (
                    cells.IsGood
                    && otherLimits.FirstOrDefault(o =>
                        o.Code == limit.Code
                        && o.Period == limit.Period
                        && o.Basis == limit.Basis
                        && o.From <= (limit.Until ?? DateOnly.MaxValue)
                        && limit.From <= (o.Until ?? DateOnly.MaxValue)
                    )
                        is { Where: { } other } overlapping
                )
                    cells.AddFault(
                        "起始日期",
                        $"与{other}（自{overlapping.From:yyyy-MM-dd}起）在时间上重叠。"
                            + "请先将旧限值的终止日期填为新限值起始的前一天；如已登记，请在企业档案中点击“修改因子、标准与限值”。"
                    );
                if (!cells.Faults.HasField("均值"))
                    earlierLimits.Add((outlet.Id, limit, row.DescribePlace()));
            }
            return cells.ToCheckedRow(Titles, () => AddLimit(outlet!, limit, ct));
        }
    }

    // The permit's table has a column for each period, and one for what the firm has promised. Rates and yearly amounts are no limits of concentration.
    private static SeriesHeading? ReadLimitHeading(string heading)
    {
        if (!LimitHeading().IsMatch(heading) || OtherQuantity().IsMatch(heading))
            return null;
        var values = new Dictionary<string, string>();
        if (PeriodWord().Match(heading) is { Success: true } period)
            values["均值"] = period.Value switch
            {
                "小时" => "小时均值",
                "瞬时" or "一次" => "瞬时值",
                _ => "日均值",
            };
        if (heading.Contains("承诺", StringComparison.Ordinal))
            values["依据类别"] = "承诺";
        return values.Count > 0 || heading.Contains("浓度", StringComparison.Ordinal) ? new(values) : null;
    }

    private string ReadFactor(Cells cells, SourceOutlet? outlet)
    {
        var typed = cells.Text("因子");
        if (outlet is null || typed.Length is 0 or > 40 || words.FindCodeForLimit(typed, outlet.Medium).Try(out _, out var why) || why.Code != "factor-unknown")
            return typed;
        var chosen = cells.AskMeaning("因子", typed, [Cells.KeepName, Cells.LeaveOut], "因子表中没有该名称。按名称保存的限值，只用于判定同名的手工监测结果。");
        if (chosen == Cells.LeaveOut)
            cells.MarkKnown("因子", "按所选不导入。");
        return FactorWords.OwnPrefix + UserInput.ToHalfWidth(typed);
    }

    private string? FindUsualUnit(string factor, SourceOutlet? outlet) =>
        outlet is not null && words.FindCodeForLimit(factor, outlet.Medium).Try(out var code, out _)
            ? rules.FindFactorOfStandards(code, outlet.Medium)?.Unit
            : null;

    private static LimitPeriod ReadPeriod(Cells cells, SourceOutlet? outlet, bool isRange, OwnLimit? beside)
    {
        if (cells.Text("均值").Length > 0 || outlet is null)
            return cells.Choice("均值", SourceWords.Periods, LimitPeriod.Hour);
        var (medium, options) = (outlet.Medium == Medium.Water ? "废水" : "废气", Cells.Words(SourceWords.Periods));
        var (word, why) =
            beside is not null ? (SourceWords.Periods.First(each => each.Item2 == beside.Period).Item1, "与同一行的第一个限值相同。")
            : isRange ? ("瞬时值", "范围不取均值。")
            : (cells.AskMeaning("均值", $"{medium}的限值", options, "未注明均值类型；许可证中废气一般是小时均值，废水一般是日均值。"), "按您选定的。");
        cells.ReportFilled("均值", word, why);
        return SourceWords.Periods.FirstOrDefault(each => each.Item1 == word).Item2;
    }

    // 6-9 names both bounds, 0.5mg/L its unit; what two cells say must agree.
    private static (decimal? Lower, decimal? Upper, string Unit) ReadBounds(Cells cells, string? usualUnit, OwnLimit? beside)
    {
        var (lower, upper) = (cells.Number("限值下限"), cells.Bounds("限值上限"));
        var unit = cells.Text("单位");
        var isUnitless = usualUnit is "";
        // Colour has only one unit, which permits leave out.
        if (usualUnit == "degree" && unit.Length == 0 && upper is { Unit.Length: 0 })
            unit = "倍";
        // The unit in a heading also stands over pH.
        if (isUnitless && upper is { Lower: not null })
            upper = upper with { Unit = "" };
        if (unit.Length == 0 && upper is { Unit.Length: 0 } && beside is not null)
            cells.ReportFilled("单位", unit = beside.Unit, "与同一行的第一个限值相同。");
        if (upper?.Lower is { } rangeLower && lower is { } other && rangeLower != other)
            cells.AddFault("限值下限", $"限值下限是{other}，但限值上限填写为{cells.Text("限值上限")}，请核对。");
        if (unit.Length == 0 && !isUnitless && upper is not { Unit.Length: > 0 } && cells.AsTyped("单位").Length == 0)
            cells.AddFault("单位", "请填写单位；pH等没有单位的填“无量纲”。");
        else if (unit.Length > 0 && upper is { Unit: { Length: > 0 } trailingUnit } && UnitText.Normalise(unit) != UnitText.Normalise(trailingUnit))
            cells.AddFault("单位", $"单位是{unit}，但限值后注明的是{trailingUnit}，请核对。");
        return (lower ?? upper?.Lower, upper?.Upper, unit.Length > 0 ? unit : upper?.Unit ?? "");
    }

    private async Task<AuditRecord?> AddLimit(SourceOutlet outlet, OwnLimit limit, CancellationToken ct)
    {
        db.Limits.Add(OutletActions.CreateLimit(limit, outlet.Id));
        // Rows imported together see each other's factors only in the change tracker.
        var pendingFactors = db.Factors.Local.Where(f => f.OutletId == outlet.Id).ToList();
        // No logger sends a factor that has only a name.
        if (
            words.Code(limit.Code, outlet.Medium).Try(out var code, out _)
            && code == limit.Code
            && !code.StartsWith(FactorWords.OwnPrefix, StringComparison.Ordinal)
            && !pendingFactors.Exists(f => f.Code == limit.Code)
            && !await db.Factors.AnyAsync(f => f.OutletId == outlet.Id && f.Code == limit.Code, ct)
        )
        {
            var known = rules.FindFactor(limit.Code) ?? new(limit.Code, limit.Code, Medium: null, limit.Unit, 2);
            var newFactor = OutletActions.CreateFactor(known, outlet.Id, await db.Factors.CountAsync(f => f.OutletId == outlet.Id, ct) + pendingFactors.Count);
            newFactor.Automatic = true;
            db.Factors.Add(newFactor);
        }
        return new AuditRecord("outlet.limit-import", "outlet", outlet.Id, $"导入{outlet.Code}的限值：{rules.FindFactor(limit.Code)?.Name ?? limit.Code}")
            .AddEvidence("config", limit)
            .Publish(new SourceChanged(outlet.EnterpriseId, outlet.Id, MonitorId: null));
    }

    public Task OnCompleted(CancellationToken ct) => stations.Refresh(ct);

    [GeneratedRegex("限值|许可.*浓度|承诺.*浓度")]
    private static partial Regex LimitHeading();

    [GeneratedRegex("速率|排放量|总量|下限|名称|依据|[月年]均|kg/h|t/a|国家|地方|环境影响|环评|协议")]
    private static partial Regex OtherQuantity();

    [GeneratedRegex("24小时|小时|日均|日平均|瞬时|一次")]
    private static partial Regex PeriodWord();
}
