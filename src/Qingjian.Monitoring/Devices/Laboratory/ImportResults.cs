using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>手工监测结果 as laboratories and stations report them: a row for each factor of a sample, or a column for each factor or sample. An
/// enterprise imports those of its own monitoring.</summary>
internal sealed class ImportResults(
    MonitoringDb db,
    ISources sources,
    ResultFactors factors,
    JudgeResults judge,
    RejudgeResults rejudge,
    IThirdParties bodies,
    LiveSignals live
) : IImportKind
{
    public const string Factor = "监测项目",
        Sample = "样品";

    private const string Purpose = "监测类型",
        Sampled = "采样时间",
        TimeOfDay = "采样时刻",
        Result = "监测结果",
        Converted = "折算浓度",
        Unit = "单位",
        Limit = "标准限值",
        Conclusion = "是否达标",
        Laboratory = "监测单位",
        Report = "报告编号",
        Mode = "采样方式",
        Method = "分析方法";

    private static readonly Dictionary<string, string> Titles = new() { ["code"] = Factor };

    private static readonly (string, ManualPurpose)[] Purposes = [.. Enum.GetValues<ManualPurpose>().Select(purpose => (purpose.InChinese(), purpose))];

    // The last two words are verdicts that the export gives; they are no conclusion of a report.
    private static readonly (string Word, bool? Exceeded)[] Conclusions = [("达标", false), ("超标", true), ("未登记限值", null), ("无法判定", null)];

    private static readonly (string, SamplingMode?)[] Modes =
    [
        ("瞬时样", SamplingMode.Grab),
        ("小时均值", SamplingMode.HourlyMean),
        ("日均值", SamplingMode.DailyMean),
        ("瞬时采样", SamplingMode.Grab),
        ("24小时混合样", SamplingMode.DailyMean),
    ];

    private static readonly string[] NoiseWords = ["噪声", "噪音", "声级", "分贝", "dB", "Leq"];

    private readonly HashSet<string?> writtenEnterpriseIds = [];

    public string Key => "results";
    public string Name => "手工监测结果";
    public Permission Duty => Permission.KeepSources;
    public int Order => 60;
    public ModuleDb Db => db;

    private bool IsEnterprise => db.Caller.EnterpriseId is not null;

    public bool IsFor(Caller caller) => caller.May(caller.EnterpriseId is null ? Duty : Permission.MarkData);

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var headings = new ResultHeadings(factors.FindListedCode);
        return
        [
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: !IsEnterprise, Width: 32)
            {
                Also = [.. Owners.EnterpriseHeadings, "企业"],
            },
            new(Owners.OutletTitle, "已登记的排放口，编号或名称。", Required: true, Example: "DW001", Width: 16) { Also = Owners.OutletHeadings },
            new(
                Purpose,
                IsEnterprise ? "只能是自行监测，可以不填。" : "监督性监测、执法监测或自行监测；不填默认为监督性监测。",
                Choices: Cells.Words(Purposes),
                Width: 12
            )
            {
                Also = ["监测性质", "类型", "监测类别"],
            },
            new(Sampled, "采样的日期，如有具体时刻请一并填写，以便与该小时的自动监测数据比对。", Required: true, Example: "2026-03-01 10:00", Width: 18)
            {
                Also = ["监测日期", "监测时间", "采样日期", "日期"],
            },
            new(TimeOfDay, "日期和时刻分成两列的表使用，一列对应采样时间，另一列对应此处。", Width: 10) { Also = ["时刻", "采样日期", "监测日期", "日期"] },
            new(Factor, "监测项目的名称或HJ 212编码；如因子表中没有该项目，须填写单位。", Required: true, Example: "化学需氧量", Width: 16)
            {
                Also = ["因子", "污染物", "污染物名称", "监测因子", "项目", "项目名称", "检测项目", "检测因子", "分析项目", "监测项目名称"],
            },
            new(Result, "检测报告上的实测值；低于检出限的写成0.06L、<0.06或ND，高于测量范围的写成>700。", Required: true, Example: "32.5", Width: 12)
            {
                Also =
                [
                    "结果",
                    "浓度",
                    "监测浓度",
                    "实测浓度",
                    "监测值",
                    "排放浓度",
                    "检测结果",
                    "检测值",
                    "分析结果",
                    "实测值",
                    "实测结果",
                    "实测排放浓度",
                    "出口浓度",
                    "出水浓度",
                    "污染物浓度",
                ],
                Measured = true,
                Series = new(headings.BuildReader("", "实测", "排放")) { Leads = true, Subject = Factor },
            },
            new(Unit, "不填时按该排放口因子的单位。", Example: "mg/L", Width: 10) { Also = ["计量单位", "浓度单位", "排放单位"] },
            new(Limit, "报告所列的限值，如50、6-9。仅用于核对，判定按排放口登记的限值。", Example: "50", Width: 12)
            {
                Also = ["限值", "执行限值", "标准值", "排放限值", "评价标准限值"],
                Measured = true,
                Series = new(headings.BuildReader("限值", "标准值")),
            },
            new(Conclusion, "报告的结论：达标或超标。仅用于核对。", Choices: ["达标", "超标"], Width: 10)
            {
                Also = ["达标情况", "评价结果", "是否超标", "结论", "评价", "评价结论", "检测结论", "监测结论"],
                Series = new(headings.BuildReader("是否达标", "达标情况", "评价")),
            },
            new(Laboratory, "出具报告的单位。", Width: 24)
            {
                Also = ["检测单位", "承担单位", "监测机构", "检测机构"],
                Offers = await bodies.ListOfferedNames(ct),
            },
            new(Report, "检测报告的编号。", Width: 20) { Also = ["报告号", "检测报告编号"] },
            new(Converted, "按基准氧含量等折算后的浓度，单位与监测结果相同；填写后按该值与限值比较。", Width: 12)
            {
                // Beside 实测浓度, a report calls the converted value 排放浓度.
                Also = ["折算值", "折算结果", "折算后浓度", "折算排放浓度", "基准氧含量排放浓度", "基准含氧量排放浓度", "基准排放浓度", "排放浓度"],
                Measured = true,
                Series = new(headings.BuildReader("折算", "排放")) { IsOfOneValue = true },
            },
            new(Mode, "瞬时样、小时均值或日均值；不填默认为瞬时样。", Choices: ["瞬时样", "小时均值", "日均值"], Width: 12),
            new(Method, "分析方法或其标准号。", Width: 20) { Also = ["检测方法", "监测方法"] },
            new(Sample, "同一天采集多个样品且未记录时刻时填写，如第一次、第二次。", Width: 10)
            {
                Also = ["频次", "采样频次", "监测频次", "检测频次", "采样次数", "次数", "样品编号"],
            },
        ];
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var factorsByOutlet = new Dictionary<string, IReadOnlyList<OutletFactor>>();
        var storedResults = new Dictionary<string, ILookup<(string, DateTimeOffset, ManualPurpose), ManualResult>>();
        var placesByKey = new Dictionary<(string, string, DateTimeOffset, ManualPurpose), Dictionary<string, string>>();
        var barredBodies = await bodies.LoadBars(ct);
        var (preview, titles) = (new PreviewVerdicts(judge), columns.Select(column => column.Title).ToList());
        return Check;

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            if (IsNoise(cells))
            {
                cells.AddFault(Result, "噪声结果暂不能导入。判定需要声环境功能区、背景值和校准值，请在现场检查中登记。");
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(null));
            }
            var outlet = owners.FindEnterprise(cells) is { } owner ? owners.FindOutlet(cells, owner) : null;
            if (outlet is not null && !factorsByOutlet.ContainsKey(outlet.Id))
            {
                factorsByOutlet[outlet.Id] = (await sources.DutiesOf(outlet.Id, db.Today, ct))!.Factors;
                var ofOutlet = await db.Set<ManualResult>()
                    .AsNoTracking()
                    .Where(each => each.OutletId == outlet.Id && each.WithdrawnAt == null)
                    .ToListAsync(ct);
                ofOutlet.ForEach(each => preview.Add(each));
                var imported = ofOutlet.Where(each => each.OriginKind == MeasurementOriginKind.Import);
                storedResults[outlet.Id] = imported.ToLookup(each => (each.Factor, each.SampledAt, each.Purpose));
            }
            var at = ReadMoment(cells, barredBodies);
            var limits = await judge.LoadLimits(outlet?.Id ?? "", at is { } moment ? DateOnly.FromDateTime(moment) : db.Today, ct);
            var factor = ReadFactor(cells, outlet, limits);
            var purpose = ReadPurpose(cells);
            List<ManualResult> stored = [];
            Dictionary<string, string> placeBySample = [];
            if (outlet is not null && factor is not null && at is { } sampled)
            {
                var key = (outlet.Id, factor.Code, At: BeijingTime.InstantOf(sampled), purpose);
                stored = [.. storedResults[outlet.Id][(factor.Code, key.At, purpose)]];
                placeBySample = placesByKey.TryAdd(key, placeBySample) ? placeBySample : placesByKey[key];
            }
            var sample = ReadSample(cells, [.. stored.Select(each => each.Sample), .. placeBySample.Keys]);
            var before = stored.Find(each => each.Sample == sample);
            var outletFactors = outlet is null ? [] : factorsByOutlet[outlet.Id];
            if (sample is null || ReadResult(cells, outlet, at, factor, outletFactors, (purpose, sample, before)) is not { } newResult)
                return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(null));
            // The other samples of the day are taken into account when the whole file is in.
            newResult.SetVerdict(await judge.Judge(newResult, [newResult], ct));
            cells.ReportMatch(Factor, newResult.FactorName);
            cells.ReportFilled(Purpose, newResult.Purpose.InChinese());
            if (!placeBySample.TryAdd(sample, row.DescribePlace()))
                cells.AddFault(Factor, $"与{placeBySample[sample]}是同一个样品的同一个项目。");
            if (before is not null && !changes)
                cells.AddFault(Factor, $"该结果已经登记（{before.ValueText} {before.Unit}）；如需按文件更改，请勾选“更改已登记的内容”。");
            if (cells.IsGood)
                preview.Add(newResult, before);
            var noteColumn = titles.IndexOf(cells.Text(Limit).Length > 0 ? Limit : Conclusion);
            return cells.ToCheckedRow(Titles, () => before is null ? AddResult(newResult) : UpdateResult(before.Id, newResult, ct)) with
            {
                Changes = before is null ? null : ListChanges(before, newResult, columns),
                Complete = cells.IsGood ? preview.BuildCompletion(newResult, before?.Outcome, noteColumn, ct) : null,
            };
        }
    }

    public async Task OnCompleted(CancellationToken ct)
    {
        foreach (var enterpriseId in writtenEnterpriseIds)
            await rejudge.RejudgeEnterprises([enterpriseId], publish: true, ct);
        live.Raise(ManualResult.Topic);
    }

    private DateTime? ReadMoment(Cells cells, Bars barredBodies)
    {
        if (cells.Text(Sampled).Length + cells.Text(TimeOfDay).Length == 0)
            cells.AddFault(Sampled, $"请填写{Sampled}。");
        var at = cells.Moment(Sampled, TimeOfDay);
        if (at > BeijingTime.ClockOf(db.Now))
            cells.AddFault(Sampled, "采样时间不能晚于当前时间。");
        if (barredBodies.CheckBarred(cells.Text(Laboratory), at is { } taken ? DateOnly.FromDateTime(taken) : null) is { } refused)
            cells.AddFault(Laboratory, refused);
        return at;
    }

    private ManualPurpose ReadPurpose(Cells cells)
    {
        var purpose = cells.Choice(Purpose, Purposes, IsEnterprise ? ManualPurpose.Own : ManualPurpose.Supervisory);
        if (IsEnterprise && purpose != ManualPurpose.Own)
            cells.AddFault(Purpose, "企业只能导入自行监测的结果，监督性监测和执法监测的结果由生态环境部门登记。");
        return purpose;
    }

    // A mean and its samples must not both be stored, because the mean would count as a further sample. Null for a row that is not imported.
    private static string? ReadSample(Cells cells, List<string> otherSamples)
    {
        var typed = cells.ReadLine(Sample, 40);
        var isSummary = ResultHeadings.Summary.IsMatch(typed);
        var sample = isSummary ? "" : typed;
        if (otherSamples.TrueForAll(other => (other.Length == 0) == (sample.Length == 0)))
            return sample;
        if (isSummary)
            cells.MarkKnown(Sample, "已有各次样品的结果，均值和范围不另行保存。");
        else
            cells.AddFault(Sample, "同一时间的该项目已有结果，但仅其中一条填写了样品。请核对是否重复；如不重复，请填写样品或采样时刻。");
        return null;
    }

    private ResultFactor? ReadFactor(Cells cells, SourceOutlet? outlet, LimitSet? limits)
    {
        if (!factors.Find(cells.Text(Factor), outlet?.Medium, limits).Try(out var factor, out var why))
            cells.AddFault(why);
        else if (factor.Unit is not null || !factor.Code.StartsWith(FactorWords.OwnPrefix, StringComparison.Ordinal))
            return factor;
        else if (cells.Text(Limit).Length > 0)
        {
            cells.Note(Factor, $"因子表中没有“{factor.Name}”，按该名称保存。");
            return factor;
        }
        else if (cells.Text(Unit).Length == 0 && cells.Reading(Result) is not { Unit.Length: > 0 })
            cells.AddFault(Factor, $"因子表中没有“{factor.Name}”。如名称有误，请改正；如确为表外项目，请填写单位。");
        else if (AskWhetherToKeep(cells))
            return factor;
        return null;
    }

    // Without a limit beside it, an unknown name may as well be a slip of the pen.
    private static bool AskWhetherToKeep(Cells cells)
    {
        const string why = "因子表中无此名称。按名称保存的结果，只按同名项目的限值判定；如名称有误，请改正后再上传。";
        var chosen = cells.AskMeaning(Factor, cells.Text(Factor), [Cells.KeepName, Cells.LeaveOut], why);
        if (chosen == Cells.LeaveOut)
            cells.MarkKnown(Factor, "按所选不导入。");
        if (chosen == Cells.KeepName)
            cells.ReportStored(Factor, cells.Text(Factor));
        return chosen == Cells.KeepName;
    }

    private static bool IsNoise(Cells cells) =>
        string.Join(' ', cells.Text(Factor), cells.Text(Unit), cells.Text(Result)) is var said
        && NoiseWords.Any(word => said.Contains(word, StringComparison.Ordinal));

    private ManualResult? ReadResult(
        Cells cells,
        SourceOutlet? outlet,
        DateTime? at,
        ResultFactor? factor,
        IReadOnlyList<OutletFactor> outletFactors,
        (ManualPurpose Purpose, string Sample, ManualResult? Before) identity
    )
    {
        var (purpose, sample, before) = identity;
        var (reported, limit) = (cells.Reading(Result), cells.Bounds(Limit));
        var valueFault =
            cells.Text(Result).Length == 0 ? $"请填写{Result}。"
            : reported is null ? null
            : ResultFactors.CheckValue(reported, factor?.Code);
        var limitFault = limit is null ? null : ResultFactors.CheckLimit(limit);
        if (valueFault is not null)
            cells.AddFault(Result, valueFault);
        if (limitFault is not null)
            cells.AddFault(Limit, limitFault);
        var (conclusion, mode) = (cells.Choice(Conclusion, Conclusions, null), cells.Choice(Mode, Modes, null));
        if (outlet is null || at is not { } moment || factor is null || reported is null || (valueFault ?? limitFault) is not null)
            return null;
        var expectedUnit = before?.Unit ?? outletFactors.FirstOrDefault(each => each.Code == factor.Code)?.Unit ?? factor.Unit;
        var unitCell = cells.Optional(Unit) ?? UserInput.Optional(reported.Unit) ?? (expectedUnit is null ? "无量纲" : null);
        if (!ResultFactors.ReadUnit(unitCell, factor.Name, expectedUnit).Try(out var typedUnit, out var why))
        {
            cells.AddFault(Unit, why.Message);
            return null;
        }
        var unit = expectedUnit ?? typedUnit;
        var (ratio, shownUnit) = (Units.FindRatio(typedUnit, unit) ?? 1, ResultText.FormatUnit(unit));
        // A limit without its own unit has the unit of the result.
        var limitRatio = limit is { Unit.Length: > 0 } ? Units.FindRatio(UnitText.Normalise(limit.Unit), unit) ?? ratio : ratio;
        var result = ratio != 1 && reported.Value is { } number ? reported with { Value = UserInput.TrimZeros(number * ratio) } : reported;
        var limitBounds = limit is null ? null : new Bounds(limit.Lower * limitRatio, limit.Upper * limitRatio, unit);
        var converted = ReadConverted(cells, typedUnit, unit);
        // A blank cell keeps the stored value, but a stored converted value or conclusion is kept only if the result is unchanged.
        var unchanged = before?.GetValue().InChinese() == result.InChinese() ? before : null;
        // The export gives the verdict in the column of the report's conclusion.
        var isExported = unchanged?.Outcome?.InChinese() == cells.Text(Conclusion) && unchanged!.LimitText == (limitBounds?.FormatFigures() ?? "");
        if (limitBounds is null && converted is null)
            conclusion ??= unchanged?.Exceeded;
        if (limitBounds is null && before is { LimitText.Length: > 0 } && UserInput.ReadBounds(before.LimitText).Try(out var earlierLimit, out _))
            limitBounds = earlierLimit;
        if (
            converted is null
            && unchanged is { ConvertedText.Length: > 0 }
            && UserInput.ReadMeasuredValue(unchanged.ConvertedText).Try(out var earlierValue, out _)
        )
            converted = earlierValue;
        cells.ReportFigure(Result, result.InChinese(), shownUnit);
        if (limitBounds is not null)
            cells.ReportFigure(Limit, limitBounds.FormatFigures(), shownUnit);
        if (ratio != 1 && cells.Text(Unit).Length > 0)
            cells.ReportStored(Unit, shownUnit);
        if (unit.Length > 0 && limit is { Unit.Length: > 0 } && Units.FindRatio(UnitText.Normalise(limit.Unit), unit) is null)
            cells.Note(Limit, $"限值的单位{limit.Unit}不能换算为{shownUnit}，按与结果的单位相同保存，请核对。");
        var id = NewId.Make();
        var newResult = new ManualResult
        {
            Id = id,
            OriginId = id,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Medium = factor.Medium,
            Factor = factor.Code,
            FactorName = factor.Name,
            Purpose = purpose,
            Sample = sample,
            SampledAt = BeijingTime.InstantOf(moment),
            HourKnown = moment.TimeOfDay > TimeSpan.Zero,
            Mode = mode ?? before?.Mode ?? SamplingMode.Grab,
            ConvertedText = converted?.InChinese() ?? "",
            Unit = unit,
            LimitText = limitBounds?.FormatFigures() ?? "",
            Exceeded = isExported ? unchanged!.Exceeded : conclusion ?? CompareWithReportedLimit(converted ?? result, limitBounds),
            Method = cells.ReadLine(Method, 100, before?.Method),
            Laboratory = cells.ReadLine(Laboratory, 100, before?.Laboratory),
            ReportNo = cells.ReadLine(Report, 60, before?.ReportNo),
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
        };
        newResult.SetValue(result);
        return newResult;
    }

    // A limit of 0 means that the substance must not be detected.
    private static bool? CompareWithReportedLimit(MeasuredValue value, Bounds? limit) =>
        limit is null ? null
        : limit.Upper == 0 && value.Bound == Bound.Below ? false
        : value.Exceeds(limit.Lower, limit.Upper);

    // A converted value without its own unit has the unit of the measured value.
    private static MeasuredValue? ReadConverted(Cells cells, string resultUnit, string unit)
    {
        if (cells.Reading(Converted) is not { } read)
            return null;
        var typedUnit = read.Unit.Length > 0 ? UnitText.Normalise(read.Unit) : resultUnit;
        if (read is { Value: < 0 or > ResultFactors.MaxValue } or { Value: null, Bound: Bound.Above } || Units.FindRatio(typedUnit, unit) is not { } ratio)
        {
            cells.AddFault(Converted, "折算浓度应当是不小于0的数，单位与监测结果相同，请核对。");
            return null;
        }
        var converted = read with { Value = read.Value is { } number ? UserInput.TrimZeros(number * ratio) : null };
        cells.ReportFigure(Converted, converted.InChinese(), unit.Length > 0 ? UnitText.Format(unit) : "");
        return converted;
    }

    private Task<AuditRecord?> AddResult(ManualResult newResult)
    {
        db.Add(newResult);
        var change = new MeasurementChange(newResult.Id, MeasurementChangeKind.Recorded, Before: null, newResult.Outcome);
        return Task.FromResult<AuditRecord?>(CreateAudit("manual-result.enter", "登记手工监测结果", newResult, change));
    }

    private async Task<AuditRecord?> UpdateResult(string id, ManualResult newResult, CancellationToken ct)
    {
        var row = await db.Set<ManualResult>().SingleAsync(each => each.Id == id, ct);
        var change = new MeasurementChange(id, MeasurementChangeKind.Corrected, row.Outcome, newResult.Outcome);
        (row.Earlier, row.MadeBy, row.MadeAt) = (ResultText.ExtendHistory(row, change.Kind, newResult.MadeBy, db.Now), newResult.MadeBy, newResult.MadeAt);
        row.CopyReported(newResult);
        row.SetVerdict(newResult.Verdict!);
        return CreateAudit("manual-result.edit", "按导入的清单更改手工监测结果", row, change);
    }

    private AuditRecord CreateAudit(string kind, string act, ManualResult result, MeasurementChange change)
    {
        writtenEnterpriseIds.Add(result.EnterpriseId);
        var title = $"{act}：{result.EnterpriseName} {result.OutletName} {result.FactorName} {result.ValueText} {result.Unit}";
        return RejudgeResults.PublishChanges(new(kind, "manual-result", result.Id, title), [(result, change)]);
    }

    private static string DescribeConclusion(bool? exceeded) => exceeded is null ? "" : Conclusions.First(each => each.Exceeded == exceeded).Word;

    private static List<CellChange> ListChanges(ManualResult before, ManualResult after, IReadOnlyList<TemplateColumn> columns)
    {
        (string Title, string From, string To)[] pairs =
        [
            (Result, before.GetValue().InChinese(), after.GetValue().InChinese()),
            (Converted, before.ConvertedText, after.ConvertedText),
            (Limit, before.LimitText, after.LimitText),
            (Conclusion, DescribeConclusion(before.Exceeded), DescribeConclusion(after.Exceeded)),
            (Laboratory, before.Laboratory, after.Laboratory),
            (Report, before.ReportNo, after.ReportNo),
            (Mode, before.Mode.InChinese(), after.Mode.InChinese()),
            (Method, before.Method, after.Method),
        ];
        var titles = columns.Select(column => column.Title).ToList();
        return [.. pairs.Where(pair => pair.From != pair.To).Select(pair => new CellChange(titles.IndexOf(pair.Title), pair.From, pair.To))];
    }
}
