using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Departments;

/// <summary>部门名录 as an office keeps it: a row for each department.</summary>
internal sealed class DepartmentImport(RegistryDb db, IUnits units, IDivisions divisions, Workflow<Department> workflow) : IImportKind
{
    private const string Title = "部门全称",
        OtherNamesTitle = "别名",
        Kind = "类别",
        Area = "所在区县",
        Address = "地址",
        Phone = "办公电话";

    private static readonly (string, DepartmentKind)[] Kinds = [.. Enum.GetValues<DepartmentKind>().Select(kind => (kind.InChinese(), kind))];

    public string Key => "departments";
    public string Name => "部门名录";
    public Permission Duty => Permission.CheckOrders;
    public int Order => 85;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Title, "公文上的全称。", Required: true, Example: "商州区住房和城乡建设局", Width: 32) { Also = ["部门名称", "单位名称", "单位全称", "部门"] },
            new(OtherNamesTitle, "简称和旧称，用顿号隔开。", Width: 30) { Also = ["简称", "曾用名"] },
            new(Kind, "不填时按名称判断。", Choices: Cells.Words(Kinds), Width: 14) { Also = ["部门类别"] },
            new(Area, "县（市、区）的名称或6位代码；不填默认为本级。", Width: 14) { Also = ["区县", "区划代码"] },
            new(Address, "寄送公文的地址。", Width: 30) { Also = ["办公地址", "通讯地址"] },
            new(Phone, "办公室或值班室的电话。", Width: 16) { Also = ["电话", "联系电话"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var book = await units.LoadBook(ct);
        var earlierRows = new Dictionary<string, string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var name = UserInput.Line(cells.Text(Title));
            var department = new Department
            {
                Id = NewId.Make(),
                Name = name,
                Kind = cells.Choice(Kind, Kinds, UsualDepartments.GuessKind(name)),
                Area = cells.Optional(Area) is null ? db.Caller.DivisionCode : cells.ReadDivision(Area, divisions, DivisionScope.Prefix(City)),
                Address = cells.Text(Address),
                Phone = cells.Text(Phone),
                RegisteredAt = db.Now,
            };
            department.AreaName = divisions.Find(department.Area)?.Name ?? "";
            department.AddOtherNames(Department.SplitNames(cells.Text(OtherNamesTitle)));
            if (divisions.Find(department.Area) is null || department.CheckOwnCity(db.Caller) is not null)
                cells.AddFault(Area, "请填写本市的县（市、区）。");
            if (department.Phone.Length > 0 && !UserInput.ReadPhone(department.Phone).Try(out _, out var unread))
                cells.AddFault(Phone, Phone + unread.Message);
            if (name.Length is 0 or > 60)
                cells.AddFault(Title, name.Length == 0 ? "请填写部门全称。" : "部门全称不超过60个字。");
            else if (RegisterDepartment.CheckNameFree(book, name, department.Area, ownId: null) is { } nameRefusal)
                cells.MarkKnown(Title, nameRefusal.Message);
            else if (!earlierRows.TryAdd(UserInput.NameKey(name), row.DescribePlace()))
                cells.AddFault(Title, $"与{earlierRows[UserInput.NameKey(name)]}重复。");
            cells.ReportFilled(Kind, department.Kind.InChinese(), "未填写，按名称判断。");
            return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), () =>
                {
                    workflow.AddNew(department, "register", "加入部门名录");
                    return Task.FromResult<AuditRecord?>(null);
                }));
        };
    }

    private string City => DivisionScope.CityOf(db.Caller.DivisionCode);
}
