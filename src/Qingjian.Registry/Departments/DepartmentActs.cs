using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Departments;

/// <summary>修改. The former name becomes an other name, so that what was handed to it under that name is still counted for it.</summary>
internal sealed class EditDepartment(IUnits units, IDivisions divisions) : EntityAction<Department, EditDepartment.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("部门全称", MaxLength = 60)] string Name,
        [FormField("类别")] DepartmentKind Kind,
        [FormField("别名", MaxLength = 1000, Optional = true, Hint = RegisterDepartment.OtherNamesHint)] string? OtherNames = null,
        [FormField("所在区县", Optional = true, Hint = "不选则不变")] string? Division = null,
        [FormField("地址", Optional = true)] string? Address = null,
        [FormField("办公电话", MaxLength = 30, Phone = true, Optional = true)] string? Phone = null
    ) : IRequest;

    public override Task<Refusal?> Guard(Department entity, UnitOfWork work) => Task.FromResult(entity.CheckOwnCity(work.Caller));

    public override async Task<Refusal?> Execute(Department entity, Request request, UnitOfWork work)
    {
        var (name, formerName, before) = (UserInput.Line(request.Name), entity.Name, ListFields(entity));
        if (entity.OrganisationId is not null && name != formerName)
            return Refusal.OfField("department-own", "name", "这是本局的机构，名称请在机构的页面修改；此处仅可修改别名。");
        entity.Area = UserInput.Text(request.Division) is { Length: > 0 } area ? area : entity.Area;
        if (divisions.Find(entity.Area) is not { } place || entity.CheckOwnCity(work.Caller) is not null)
            return Refusal.OfField("department-division", "division", "请选择本市的区县。");
        if (RegisterDepartment.CheckNameFree(await units.LoadBook(work.Cancellation), name, entity.Area, entity.OrganisationId ?? entity.Id) is { } nameRefusal)
            return nameRefusal;
        (entity.Name, entity.Kind, entity.OtherNames, entity.Address, entity.Phone) = (
            name,
            request.Kind,
            "",
            UserInput.Line(request.Address),
            UserInput.Line(request.Phone)
        );
        entity.AreaName = place.Name;
        entity.AddOtherNames([.. Department.SplitNames(request.OtherNames), formerName]);
        var changes = before.Zip(ListFields(entity)).Where(pair => pair.First != pair.Second);
        work.WithReason(string.Join("；", changes.Select(pair => $"{pair.First.Label}由“{pair.First.Value}”改为“{pair.Second.Value}”")));
        return null;
    }

    private static (string Label, string Value)[] ListFields(Department one) =>
        [
            ("全称", one.Name),
            ("类别", one.Kind.InChinese()),
            ("别名", one.OtherNames),
            ("所在区县", one.AreaName),
            ("地址", one.Address),
            ("办公电话", one.Phone),
        ];
}

/// <summary>合并 of a duplicate: all its names mean the other unit from now on.</summary>
internal sealed class MergeDepartment(IUnits units, OtherNames others) : EntityAction<Department, MergeDepartment.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("合并到", Picker = Picker.Unit, Hint = "此前交给该部门的事项，此后均计入所选的单位名下")] string Into
    ) : IRequest;

    public override Task<Refusal?> Guard(Department entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckOwnCity(work.Caller) ?? (entity.OrganisationId is null ? null : Refusal.Of("department-own", "本局的机构不能合并到其他单位。"))
        );

    public override async Task<Refusal?> Execute(Department entity, Request request, UnitOfWork work)
    {
        if ((await units.LoadBook(work.Cancellation)).Find(request.Into, entity.Area) is not { } into || into.Id == entity.Id)
            return Refusal.OfField("department-into", "into", "请从名录中选择另一个单位。");
        entity.MergedInto = into.Name;
        return await others.Add(into, [entity.Name, .. Department.SplitNames(entity.OtherNames)], work.AddHistory($"合并到{into.Name}"));
    }
}

/// <summary>恢复使用, also after a wrong merger: its names are taken from the unit that got them.</summary>
internal sealed class RestoreDepartment(RegistryDb db, IUnits units) : EntityAction<Department, EmptyRequest>
{
    public override Task<Refusal?> Guard(Department entity, UnitOfWork work) => Task.FromResult(entity.CheckOwnCity(work.Caller));

    public override async Task<Refusal?> Execute(Department entity, EmptyRequest request, UnitOfWork work)
    {
        var holder = (await units.LoadBook(work.Cancellation)).Find(entity.Name, entity.Area);
        if (holder is not null && holder.Id != entity.OrganisationId && UserInput.NameKey(holder.Name) == UserInput.NameKey(entity.Name))
            return Refusal.Of("department-known", $"名录中已有“{holder.Name}”，不必恢复。");
        var merged = entity.MergedInto is not null;
        entity.MergedInto = null;
        return merged && holder is not null && await OtherNames.FindRow(db, holder, work.Cancellation) is { } row
            ? await work.RunAction<Department, NameDepartment, NameDepartment.Names>(row, new([], [entity.Name, .. Department.SplitNames(entity.OtherNames)]))
            : null;
    }
}

/// <summary>A unit gets or loses other names.</summary>
internal sealed class NameDepartment : EntityAction<Department, NameDepartment.Names>
{
    internal sealed record Names(IReadOnlyList<string> Added, IReadOnlyList<string> Dropped);

    public override Task<Refusal?> Guard(Department entity, UnitOfWork work) => Task.FromResult(entity.CheckOwnCity(work.Caller));

    public override Task<Refusal?> Execute(Department entity, Names request, UnitOfWork work)
    {
        entity.OtherNames = string.Join('、', Department.SplitNames(entity.OtherNames).Except(request.Dropped));
        entity.AddOtherNames(request.Added);
        work.AddHistory(request.Added.Count > 0 ? $"增加别名：{string.Join('、', request.Added)}" : $"去掉别名：{string.Join('、', request.Dropped)}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Gives a unit other names. An organisation of the bureau gets its row in the register when it first needs one.</summary>
internal sealed class OtherNames(RegistryDb db, IDivisions divisions, Workflow<Department> workflow)
{
    public static Task<Department?> FindRow(RegistryDb db, NamedUnit unit, CancellationToken ct) =>
        db.Set<Department>()
            .OrderBy(each => each.Id)
            .FirstOrDefaultAsync(each => each.State == DepartmentState.InUse && (each.Id == unit.Id || each.OrganisationId == unit.Id), ct);

    /// <summary>Adds the names as part of another action.</summary>
    public async Task<Refusal?> Add(NamedUnit unit, IReadOnlyList<string> names, UnitOfWork work)
    {
        if (await FindRow(db, unit, work.Cancellation) is { } row)
            return await work.RunAction<Department, NameDepartment, NameDepartment.Names>(row, new(names, []));
        var newRow = CreateRow(unit, names);
        if (newRow.CheckOwnCity(db.Caller) is { } refusal)
            return refusal;
        work.Create(newRow, "register", $"登记别名：{newRow.OtherNames}");
        return null;
    }

    /// <summary>Adds the names in a commit of their own.</summary>
    public async Task<Refusal?> AddAndCommit(NamedUnit unit, IReadOnlyList<string> names, CancellationToken ct)
    {
        if (await FindRow(db, unit, ct) is { } row)
            return await workflow.Run<NameDepartment, NameDepartment.Names>(row, new(names, []), ct);
        var newRow = CreateRow(unit, names);
        if (newRow.CheckOwnCity(db.Caller) is { } refusal)
            return refusal;
        await workflow.Commit(newRow, workflow.BeginCreate(newRow, "register", $"登记别名：{newRow.OtherNames}", ct));
        return null;
    }

    private Department CreateRow(NamedUnit unit, IReadOnlyList<string> names)
    {
        var row = new Department
        {
            Id = NewId.Make(),
            Name = unit.Name,
            Kind = unit.Kind,
            Area = unit.Division,
            AreaName = divisions.Find(unit.Division)?.Name ?? "",
            OrganisationId = unit.Id,
            RegisteredAt = db.Now,
        };
        row.AddOtherNames(names);
        return row;
    }
}
