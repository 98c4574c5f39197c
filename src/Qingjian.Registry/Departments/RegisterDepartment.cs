using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Departments;

/// <summary>登记部门. The name is enough, so that it can be done from inside a form; a usual department brings its short names along.</summary>
internal static class RegisterDepartment
{
    internal sealed record Request(
        [FormField("部门全称", MaxLength = 60, Example = "例如：商州区住房和城乡建设局")] string Name,
        [FormField("别名", MaxLength = 1000, Optional = true, Hint = OtherNamesHint)] string? OtherNames = null,
        [FormField("类别", Optional = true, Hint = "不选时按名称判断")] DepartmentKind? Kind = null,
        [FormField("所在区县", Optional = true, Hint = "不选为本级")] string? Division = null,
        [FormField("地址", Optional = true)] string? Address = null,
        [FormField("办公电话", MaxLength = 30, Phone = true, Optional = true)] string? Phone = null
    );

    internal sealed record Registered(string Id, string Name);

    public const string OtherNamesHint = "简称、旧称和常见的写法，用顿号隔开；使用这些名称的均视为该部门";

    public static async Task<Outcome<Registered>> Handle(
        [Validated] Request request,
        RegistryDb db,
        IUnits units,
        IDivisions divisions,
        Workflow<Department> workflow,
        CancellationToken ct
    )
    {
        var name = UserInput.Line(request.Name);
        var usual = UsualDepartments.ListFor(db.Caller.DivisionCode, divisions).FirstOrDefault(each => each.Name == name);
        var area = UserInput.Text(request.Division) is { Length: > 0 } chosen ? chosen : usual?.Division ?? db.Caller.DivisionCode;
        var department = new Department
        {
            Id = NewId.Make(),
            Name = name,
            Kind = request.Kind ?? UsualDepartments.GuessKind(name),
            Area = area,
            AreaName = divisions.Find(area)?.Name ?? "",
            Address = UserInput.Line(request.Address),
            Phone = UserInput.Line(request.Phone),
            RegisteredAt = db.Now,
        };
        if (divisions.Find(area) is null || department.CheckOwnCity(db.Caller) is not null)
            return Refusal.OfField("department-division", "division", "请选择本市的区县。");
        if (CheckNameFree(await units.LoadBook(ct), name, area, ownId: null) is { } nameRefusal)
            return nameRefusal;
        department.AddOtherNames(Department.SplitNames(request.OtherNames ?? usual?.OtherNames));
        await workflow.Commit(department, workflow.BeginCreate(department, "register", "加入部门名录", ct));
        return new Registered(department.Id, name);
    }

    /// <summary>Refuses a name that means another unit already.</summary>
    public static Refusal? CheckNameFree(UnitBook book, string name, string area, string? ownId) =>
        book.Find(name, area) is { } other && other.Id != ownId && (other.Division == area || UserInput.NameKey(other.Name) == UserInput.NameKey(name))
            ? Refusal.OfField("department-known", "name", $"名录中已有“{other.Name}”，请直接选用。")
            : null;
}
