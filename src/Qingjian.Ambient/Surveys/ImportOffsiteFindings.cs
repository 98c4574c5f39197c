using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Surveys;

/// <summary>The lists that a water works, a power company or a satellite centre sends.</summary>
internal sealed class ImportOffsiteFindings(AmbientDb db, ISources sources, IElectricity meters, Workflow<OffsiteFinding> workflow, LiveSignals live)
    : IImportKind
{
    private const string Kind = "手段",
        Element = "环境要素",
        FoundTime = "发现时间",
        Text = "情况";

    private static readonly (string, OffsiteKind)[] Kinds = [.. Enum.GetValues<OffsiteKind>().Select(each => (each.InChinese(), each))];
    private static readonly (string, OffsiteElement)[] Elements = [.. Enum.GetValues<OffsiteElement>().Select(each => (each.InChinese(), each))];

    public string Key => "offsite-findings";
    public string Name => "非现场发现";
    public Permission Duty => Permission.TriageClues;
    public int Order => 82;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "统一社会信用代码或全称。", Required: true, Width: 34) { Also = Owners.EnterpriseHeadings },
            new(Kind, "发现方式。", Required: true, Choices: Cells.Words(Kinds), Width: 12) { Also = ["发现方式", "监管手段", "类型", "来源"] },
            new(Element, "不填时，用水记为水，其余记为其他。", Choices: Cells.Words(Elements), Width: 12) { Also = ["要素"] },
            new(FoundTime, "只有日期的记为当天零时。", Required: true, Example: "2026-12-01 09:30") { Also = ["发现日期", "时间", "日期", "影像时间"] },
            new(Text, "发现的情况。", Required: true, Width: 60) { Also = ["问题描述", "异常情况", "发现的问题", "描述", "内容"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        // The list and its export show the meters' findings as well as the entered ones, so both count as existing.
        var existingKeys = (await db.OffsiteFindings.AsNoTracking().ToListAsync(ct))
            .Select(each => KeyOf(each.EnterpriseId, each.FoundAt, each.Text))
            .Concat((await meters.ListBreaches(new ListQuery(), ct)).Select(each => KeyOf(each.EnterpriseId, each.At, each.Say)))
            .ToHashSet();
        var placeByKey = new Dictionary<(string, long, string), string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var (source, kind) = (owners.FindEnterprise(cells), cells.Choice(Kind, Kinds, default));
            var element = cells.Choice(Element, Elements, kind is OffsiteKind.WaterUse ? OffsiteElement.Water : OffsiteElement.Other);
            cells.ReportFilled(Element, element.InChinese(), "未填写，按手段。");
            var text = cells.ReadLines(Text, EnterOffsiteFinding.MaxText);
            foreach (var empty in columns.Skip(1).Where(column => column.Required && cells.Text(column.Title).Length == 0))
                cells.AddFault(empty.Title, $"请填写{empty.Title}。");
            var at = cells.Moment(FoundTime) is { } clock ? BeijingTime.InstantOf(clock) : default;
            if (at > db.Now)
                cells.AddFault(FoundTime, "发现时间不能晚于当前时间。");
            if (source is not null && existingKeys.Contains(KeyOf(source.Id, at, text)))
                cells.MarkKnown(Text, "该条发现已经登记。");
            else if (source is not null && !placeByKey.TryAdd(KeyOf(source.Id, at, text), row.DescribePlace()))
                cells.AddFault(Text, $"该条发现已经登记在{placeByKey[KeyOf(source.Id, at, text)]}。");
            cells.ReportFilled(Element, element.InChinese(), "未填写，按手段。");
            return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), () =>
                {
                    workflow.AddNew(OffsiteFinding.Create(source!, kind, element, at, text, db), "enter", "导入", reason: text);
                    return Task.FromResult<AuditRecord?>(null);
                }));
        };
    }

    // A workbook shows times only to the minute, so the key ignores seconds.
    private static (string, long, string) KeyOf(string source, DateTimeOffset at, string text) =>
        (source, at.ToUnixTimeSeconds() / 60, UserInput.NameKey(text));

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(OffsiteStateMachine.Table.Topic);
        live.Raise("inbox");
        return Task.CompletedTask;
    }
}
