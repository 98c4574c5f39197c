using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Episodes.Plan;

/// <summary>应急减排清单, one enterprise a row.</summary>
internal sealed class ImportCuts(AmbientDb db, ISources sources, LiveSignals live) : IImportKind
{
    public const string Yellow = "黄色预警措施",
        Orange = "橙色预警措施",
        Red = "红色预警措施",
        Dust = "颗粒物排放量（千克/天）",
        Sulphur = "二氧化硫排放量（千克/天）",
        Nitrogen = "氮氧化物排放量（千克/天）",
        Organics = "VOCs排放量（千克/天）";

    private const string MeasureHint = "停产、不限产，或限产30%（压减30%）、限产至70%";

    private static readonly int[] OfferedPercents = [EmissionCut.Stop, 75, 67, 50, 40, 33, 30, 25, 20, 10, 0];

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["yellow"] = Yellow,
        ["orange"] = Orange,
        ["red"] = Red,
        ["dust"] = Dust,
        ["sulphur"] = Sulphur,
        ["nitrogen"] = Nitrogen,
        ["organics"] = Organics,
    };

    public string Key => "emission-cuts";
    public string Name => "应急减排清单";
    public Permission Duty => Permission.WriteReports;
    public int Order => 88;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "统一社会信用代码或全称。", Required: true, Width: 36) { Also = Owners.EnterpriseHeadings },
            MeasureColumn(Yellow, "黄色", "不限产"),
            MeasureColumn(Orange, "橙色", "限产50%"),
            MeasureColumn(Red, "红色", "停产"),
            MassColumn(Dust, "颗粒物"),
            MassColumn(Sulphur, "二氧化硫", "SO2"),
            MassColumn(Nitrogen, "氮氧化物", "NOx"),
            MassColumn(Organics, "VOCs", "挥发性有机物"),
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var plan = await db.EmissionCuts.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(each => each.Id, ct);
        var placeByEnterprise = new Dictionary<string, string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var enterprise = owners.FindEnterprise(cells);
            if (enterprise is not null && !placeByEnterprise.TryAdd(enterprise.Id, row.DescribePlace()))
                cells.AddFault(Owners.EnterpriseTitle, $"{placeByEnterprise[enterprise.Id]}已经有该企业；如有多条生产线，请合为一行，按全厂填写。");
            var existing = plan.GetValueOrDefault(enterprise?.Id ?? "");
            var cut = ReadCut(cells, enterprise, existing);
            // If the measure columns were not recognised, the imported plan would require no cuts at all.
            if (existing is null && cells.Text(Yellow).Length + cells.Text(Orange).Length + cells.Text(Red).Length == 0)
                cells.AddFault(Red, "三个级别的措施均未读取到，请核对列对应；如确实不限产，请填写“不限产”。");
            if (cells.IsGood && cut.Validate() is { } fault)
                cells.AddFault(fault);
            var differences = existing is null
                ? null
                : FormatCells(existing)
                    .Zip(FormatCells(cut))
                    .Select((pair, at) => new CellChange(at + 1, pair.First, pair.Second))
                    .Where(each => each.From != each.To)
                    .ToList();
            if (differences is { Count: > 0 } && !changes && cells.IsGood)
                cells.AddFault(Owners.EnterpriseTitle, "已在清单中，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return ValueTask.FromResult(cells.ToCheckedRow(Titles, StoreRow) with { Changes = differences });

            Task<AuditRecord?> StoreRow()
            {
                db.Entry(cut).State = existing is null ? EntityState.Added : EntityState.Modified;
                return Task.FromResult<AuditRecord?>(
                    new("emission-cut.import", EmissionCut.Type, cut.Id, $"导入应急减排清单：{cut.EnterpriseName}，{cut.InWords()}")
                );
            }
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(EmissionCut.Topic);
        return Task.CompletedTask;
    }

    private static TemplateColumn MeasureColumn(string title, string colour, string example) =>
        new(title, $"{MeasureHint}，也可以照录清单上的措施；不填的不限产。", Example: example)
        {
            Also = [colour, $"{colour}预警", $"{colour}预警减排措施", $"{colour}预警_减排措施"],
            Offers = ["停产", "不限产"],
        };

    private static TemplateColumn MassColumn(string title, params string[] names) =>
        new(title, "正常生产时一天的排放量，不详可留空。", Width: 26)
        {
            Also = [.. names.SelectMany(name => new[] { name, $"{name}排放量", $"{name}日排放量" })],
        };

    // A blank cell keeps the existing value.
    private static EmissionCut ReadCut(Cells cells, SourceEnterprise? enterprise, EmissionCut? existing)
    {
        var yellow = ReadMeasure(cells, Yellow, existing?.Yellow ?? 0, existing?.YellowWording ?? "");
        var orange = ReadMeasure(cells, Orange, existing?.Orange ?? 0, existing?.OrangeWording ?? "");
        var red = ReadMeasure(cells, Red, existing?.Red ?? 0, existing?.RedWording ?? "");
        return new()
        {
            Id = enterprise?.Id ?? "",
            EnterpriseName = enterprise?.Name ?? "",
            Division = enterprise?.Division ?? "",
            Yellow = yellow.Percent,
            Orange = orange.Percent,
            Red = red.Percent,
            YellowWording = yellow.Wording,
            OrangeWording = orange.Wording,
            RedWording = red.Wording,
            Daily = new(
                cells.Number(Dust) ?? existing?.Daily.Dust,
                cells.Number(Sulphur) ?? existing?.Daily.Sulphur,
                cells.Number(Nitrogen) ?? existing?.Daily.Nitrogen,
                cells.Number(Organics) ?? existing?.Daily.Organics
            ),
            Version = existing?.Version ?? 0,
        };
    }

    private static (int Percent, string Wording) ReadMeasure(Cells cells, string title, int percent, string wording)
    {
        if (cells.Optional(title) is not { } text)
            return (percent, wording);
        if (text.Length > EmissionCut.LongestWording + 10)
        {
            cells.AddFault(title, $"措施最多{EmissionCut.LongestWording}个字，请删减。");
            return (percent, wording);
        }
        var read = CutMeasure.Read(text);
        // If an earlier import settled the percentage for this wording, the user is not asked again.
        var cut = read.Percent ?? (read.Wording.Length > 0 && read.Wording == wording ? percent : null);
        if (cut is null && read.Wording.Length == 0)
            cells.AddFault(title, $"无法识别“{text}”，请填写{MeasureHint}。");
        else if (
            cut is null
            && cells.AskMeaning(title, text, [.. OfferedPercents.Select(each => EmissionCut.InWords(each))], "无法确定全厂压减比例。") is { } chosen
        )
            cut = OfferedPercents.First(each => EmissionCut.InWords(each) == chosen);
        if (cut is not { } settled)
            return (percent, wording);
        cells.ReportStored(title, EmissionCut.InWords(settled, read.Wording), read.Why);
        return (settled, read.Wording);
    }

    private static string[] FormatCells(EmissionCut cut) =>
        [
            EmissionCut.InWords(cut.Yellow, cut.YellowWording),
            EmissionCut.InWords(cut.Orange, cut.OrangeWording),
            EmissionCut.InWords(cut.Red, cut.RedWording),
            .. new[] { cut.Daily.Dust, cut.Daily.Sulphur, cut.Daily.Nitrogen, cut.Daily.Organics }.Select(kg =>
                kg is { } known ? $"{UserInput.TrimZeros(known)}" : ""
            ),
        ];
}
