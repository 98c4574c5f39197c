using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>监测设备（数采仪）, each bound to its outlet.</summary>
internal sealed class MonitorImport(RegistryDb db, ISources sources, IStations stations, SecretBox secrets) : IImportKind
{
    // The number of digits that HJ 212 loggers have in their password.
    private const int UsualPasswordLength = 6;

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["mn"] = "设备标识MN",
        ["name"] = "设备名称",
        ["password"] = "访问密码",
        ["systemType"] = "系统编码",
        ["rtdInterval"] = "实时间隔（秒）",
        ["minInterval"] = "分钟间隔（分钟）",
        ["maker"] = "厂家",
        ["model"] = "型号",
        ["outletId"] = "排放口编号",
        ["from"] = "绑定起始日期",
    };

    public string Key => "monitors";
    public bool NeedsLoggers => true;
    public string Name => "监测设备";
    public Permission Duty => Permission.ManageMonitors;
    public int Order => 30;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: true, Width: 32) { Also = Owners.EnterpriseHeadings },
            new("设备标识MN", "与报文中的MN一致，24位（旧设备1到32位），全省唯一；按文本填写。", Required: true, Example: "010000A8900016F000169DC0", Width: 28)
            {
                Also = ["MN", "MN号", "数采仪编号", "设备编号", "MN码", "平台生成的MN"],
            },
            new("设备名称", "如1号炉数采仪。", Required: true, Width: 20) { Also = ["数采仪名称", "数采仪", "名称"] },
            new("介质", "废水或废气；不填时按所绑定的排放口。", Choices: Cells.Words(Cells.Media), Width: 8),
            new("访问密码", "报文中的PW；按文本填写，设备不带密码的留空。", Example: "123456", Width: 12) { Also = ["密码", "PW"] },
            new("排放口编号", "所监测的排放口；暂不绑定可留空。", Example: "DA001", Width: 12) { Also = Owners.OutletHeadings },
            new("绑定起始日期", "开始代表该排放口的日期；不填默认为今天。", Example: "2026-01-01", Width: 14),
            new("协议版本", "自动、2005、2017或2025；不填默认为自动。", Choices: Cells.Words(SourceWords.Editions), Width: 10),
            new("系统编码", "报文中的ST；不填时废气31、废水32。", Example: "31", Width: 10),
            new("实时间隔（秒）", "30到3600；不填默认为60。", Example: "60", Width: 14),
            new("分钟间隔（分钟）", "能整除60；不填默认为10。", Example: "10", Width: 16),
            new("厂家", "生产厂家。", Width: 16),
            new("型号", "型号。", Width: 16),
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var known = await db.Monitors.IgnoreQueryFilters().Select(m => new { m.Mn, m.EnterpriseId }).ToListAsync(ct);
        var registered = known.ToLookup(m => m.Mn, m => m.EnterpriseId);
        var rowsByMn = new Dictionary<string, string>();
        var rowsByOutlet = new Dictionary<string, string>();
        return Check;

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var owner = owners.FindEnterprise(cells);
            var hasOutlet = cells.Optional("排放口编号") is not null;
            var outlet = owner is not null && hasOutlet ? owners.FindOutlet(cells, owner) : null;
            // Where the outlet is not found the row is handed back for that, and any medium will do for the other checks.
            var medium = cells.Choice("介质", Cells.Media, outlet?.Medium ?? Medium.Air);
            if (!hasOutlet && cells.Text("介质").Length == 0)
                cells.AddFault("介质", "请选择废水或废气，或填写排放口编号。");
            var form = MonitorCheck.Check(
                new MonitorForm(
                    cells.Text("设备标识MN"),
                    cells.Text("设备名称"),
                    cells.Text("访问密码"),
                    cells.Choice("协议版本", SourceWords.Editions, ProtocolEdition.Auto),
                    medium,
                    cells.Optional("系统编码") ?? (medium == Medium.Water ? "32" : "31"),
                    CrcMode.Standard,
                    AcceptWrongLength: false,
                    AcceptWrongPassword: false,
                    cells.ReadInteger("实时间隔（秒）") ?? 60,
                    cells.ReadInteger("分钟间隔（分钟）") ?? 10,
                    DataTimeIsPeriodEnd: false,
                    MonitorState.Active,
                    SuccessorId: null,
                    cells.Text("厂家"),
                    cells.Text("型号"),
                    0
                ),
                isNew: true,
                cells.Faults,
                cells.Notes
            );
            if (cells.Text("访问密码") is { Length: > 0 and < UsualPasswordLength } password && password.All(char.IsAsciiDigit))
                cells.Note("访问密码", $"密码只有{password.Length}位：表格软件可能去掉了开头的0，请与设备核对。");
            cells.ReportStored("设备标识MN", form.Mn);
            cells.ReportFilled("介质", Cells.Media.FirstOrDefault(word => word.Value == medium).Word, "未填写，按排放口。");
            cells.ReportFilled("系统编码", medium == Medium.Water ? "32" : "31");
            cells.ReportFilled("实时间隔（秒）", "60");
            cells.ReportFilled("分钟间隔（分钟）", "10");
            if (owner is not null && registered[form.Mn].Contains(owner.Id))
                cells.MarkKnown("设备标识MN", $"MN {form.Mn}已经登记，同一MN不能重复登记。");
            else if (registered.Contains(form.Mn) || stations.Find(form.Mn) is { EnterpriseId: Station.NoEnterprise })
                cells.AddFault("设备标识MN", $"MN {form.Mn}已经登记，同一MN不能重复登记。");
            else if (form.Mn.Length > 0 && !rowsByMn.TryAdd(form.Mn, row.DescribePlace()))
                cells.AddFault("设备标识MN", $"与{rowsByMn[form.Mn]}的MN重复。");

            Binding? binding = null;
            var made = owner is null ? null : MonitorActions.CreateMonitor(form, owner.Id, owner.Division, secrets, cells.IsGood);
            if (outlet is not null)
            {
                binding = new Binding
                {
                    Id = NewId.Make(),
                    MonitorId = made!.Id,
                    OutletId = outlet.Id,
                    From = cells.Day("绑定起始日期") ?? db.Today,
                };
                cells.ReportFilled("绑定起始日期", binding.From, "未填写，从今天起；此前的数据不归该排放口。");
                await MonitorActions.CheckBinding(binding, made, db, cells.Faults, ct);
                if (!rowsByOutlet.TryAdd(outlet.Id, row.DescribePlace()))
                    cells.AddFault("排放口编号", $"{rowsByOutlet[outlet.Id]}已为该排放口登记了主用设备。");
            }
            return cells.ToCheckedRow(Titles, () =>
            {
                db.Monitors.Add(made!);
                if (binding is not null)
                    db.Bindings.Add(binding);
                return Task.FromResult<AuditRecord?>(
                    new AuditRecord("monitor.import", "monitor", made!.Id, $"导入登记数采仪{made.Mn}")
                        .Publish(new MonitorRegistered(made.Id, made.Mn))
                        .Publish(new SourceChanged(made.EnterpriseId!, binding?.OutletId, made.Id))
                );
            });
        }
    }

    public Task OnCompleted(CancellationToken ct) => stations.Refresh(ct);
}
