using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Departments;

/// <summary>部门名录, and what the pickers of units and colleagues offer.</summary>
internal static class DepartmentsModule
{
    internal sealed record Row(
        string Id,
        string Name,
        string OtherNames,
        DepartmentKind Kind,
        string AreaName,
        string Address,
        string Phone,
        string? MergedInto,
        DepartmentState State
    );

    /// <param name="Usual">Departments that most places have and the register lacks.</param>
    internal sealed record Offers(IReadOnlyList<NamedUnit> Units, IReadOnlyList<UsualDepartment> Usual);

    /// <param name="Name">Includes the unit when two colleagues share a name.</param>
    internal sealed record ColleagueOffer(string Id, string Name, string Unit);

    internal sealed record Spelling(
        [FormField("原来的写法", MaxLength = 60)] string Text,
        [FormField("指的是", Picker = Picker.Unit, Hint = "原名称记为其别名，使用该名称的事项均计入其名下")] string Unit
    );

    private static readonly ListDefinition<Department, Row> Definition = new("部门名录", Permission.ReadCases, each => each.RegisteredAt)
    {
        ["name"] = new("部门全称", 34),
        ["otherNames"] = new("别名", 40) { EmptyText = "没有" },
        ["kind"] = new("类别", 14),
        ["areaName"] = new("所在区县", 14),
        ["state"] = new("状态"),
        ["address"] = new("地址", 30) { EmptyText = "未登记" },
        ["phone"] = new("办公电话", 16) { EmptyText = "未登记" },
        ["mergedInto"] = new("合并到", 30) { Hidden = true },
    };

    public static IServiceCollection AddDepartments(this IServiceCollection services) =>
        services
            .AddWorkflow<RegistryDb, Department>(DepartmentStateMachine.Table)
            .Corrects<Department>(it => it.CorrectedBy("edit", "restore").WithdrawnBy("retire", "merge"))
            .AddScoped<IUnits, Units>()
            .AddScoped<OtherNames>()
            .AddScoped<IImportKind, DepartmentImport>();

    public static void MapDepartments(this IEndpointRouteBuilder app)
    {
        var departments = app.MapGroup("/api/departments").WithTags("people");
        departments.MapPost("/", RegisterDepartment.Handle).Requires(Permission.CheckOrders).WithSummary("把外部门加入名录");
        departments.MapGet("/offers", ListOffers).Requires(Permission.ReadCases).WithSummary("可以选择的单位，和还没有登记的常见部门");
        departments.MapGet("/colleagues", ListColleagues).Requires(Permission.ReadCases).WithSummary("可以选择的本市同事");
        departments.MapPost("/spellings", AddSpelling).Requires(Permission.CheckOrders).WithSummary("把一种写法记为某个单位的别名");
        departments.MapWorkflow(DepartmentStateMachine.Table, Definition);
    }

    private static async Task<Ok<Offers>> ListOffers(RegistryDb db, IUnits units, IDivisions divisions, CancellationToken ct)
    {
        var (book, callerDivision) = (await units.LoadBook(ct), db.Caller.DivisionCode);
        var retired = await db.Set<Department>().Where(each => each.State == DepartmentState.Retired).Select(each => each.Name).ToListAsync(ct);
        return TypedResults.Ok(
            new Offers(
                [.. book.All.OrderByDescending(unit => unit.Division == callerDivision)],
                [
                    .. UsualDepartments
                        .ListFor(callerDivision, divisions)
                        .Where(each => book.Find(each.Name, each.Division) is null && !retired.Contains(each.Name)),
                ]
            )
        );
    }

    private static async Task<Ok<List<ColleagueOffer>>> ListColleagues(RegistryDb db, IOfficers officers, CancellationToken ct)
    {
        var all = await officers.ListColleagues(db.Caller.DivisionCode, ct);
        var byName = all.ToLookup(each => each.Name);
        return TypedResults.Ok(
            all.OrderByDescending(each => each.Organisation.Division == db.Caller.DivisionCode)
                .Select(each => new ColleagueOffer(
                    each.PersonId,
                    byName[each.Name].Count() > 1 ? $"{each.Name}（{each.Organisation.ShortName}）" : each.Name,
                    each.Organisation.ShortName
                ))
                .ToList()
        );
    }

    private static async Task<Refusal?> AddSpelling([Validated] Spelling request, RegistryDb db, IUnits units, OtherNames others, CancellationToken ct)
    {
        var book = await units.LoadBook(ct);
        if (book.Find(request.Unit, db.Caller.DivisionCode) is not { } unit)
            return Refusal.OfField("unit-unknown", "unit", "请从名录中选择一个单位。");
        if (book.Find(request.Text, unit.Division) is { } existingUnit && existingUnit.Id != unit.Id)
            return Refusal.OfField("department-known", "text", $"该名称已对应“{existingUnit.Name}”，请在部门名录中修改或合并。");
        return await others.AddAndCommit(unit, [UserInput.Line(request.Text)], ct);
    }
}
