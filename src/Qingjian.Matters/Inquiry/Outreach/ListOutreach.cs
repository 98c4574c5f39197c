using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Outreach;

/// <summary>普法记录: the visits on which the law was explained, their sums, and the correction of one, also after its task is closed.</summary>
internal static class ListOutreach
{
    internal sealed record UsedMaterial(string Id, string Title, int Copies);

    /// <param name="Id">The task.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string Number,
        string Target,
        DateTimeOffset? ArrivedAt,
        string Matter,
        int People,
        IReadOnlyList<UsedMaterial> Materials,
        string Crew,
        long Version
    );

    /// <param name="Material">Only visits on which this material was used.</param>
    /// <param name="TaskId">Only this task.</param>
    internal sealed record Filter(string? Material = null, string? TaskId = null);

    internal sealed record Totals(int Visits, int Targets, int People, int Copies);

    internal sealed record Request(
        long Version,
        [FormField("宣讲内容", MaxLength = 500)] string Matter,
        [FormField("人次", Max = 10_000, Hint = "填0表示撤回该条记录")] int People,
        [FormField("理由", MaxLength = 500)] string Reason,
        IReadOnlyList<HandedMaterial>? Materials = null
    );

    private static readonly ListDefinition<FieldTask, Row> Definition = new(
        "普法记录",
        Permission.ReadClues,
        ("outreach.export", "list", "outreach"),
        QueryVisits
    )
    {
        ToRows = Rows,
        Topic = "tasks",
        SearchNumbers = [task => task.Number],
        SearchTexts = [task => task.Target, task => task.Outreach],
        DivisionOf = task => task.Division,
        At = task => task.ArrivedAt,
        ["target"] = new("普法对象", 30),
        ["arrivedAt"] = new("日期") { FormatAs = CellKind.Date },
        ["matter"] = new("宣讲内容", 34),
        ["materials"] = new("材料", row => string.Join('、', row.Materials.Select(one => Handouts.DescribeHandout(one.Title, one.Copies))), 36),
        ["people"] = new("人次", 8),
        ["crew"] = new("执法人员", 18),
        ["number"] = new("任务编号", 24) { Hidden = true },
    };

    public static void Map(RouteGroupBuilder outreach)
    {
        Definition.Map<Filter>(outreach).WithSummary("列出普法记录");
        outreach.MapGet("/totals", ShowTotals).Requires(Permission.ReadClues).WithSummary("普法的次数、对象、人次和材料份数");
        outreach.MapPost("/{id}/correct", Correct).Requires(Permission.HandleTasks).WithSummary("更正或者撤回一次检查的普法记录");
    }

    private static IQueryable<FieldTask> QueryVisits(MattersDb db, Filter filter)
    {
        var visits = db.Tasks.AsNoTracking().Where(task => task.Outreach != null).WhereEquals(task => task.Id, filter.TaskId);
        return string.IsNullOrEmpty(filter.Material)
            ? visits
            : visits.Where(task => db.Set<OutreachHandout>().Any(each => each.TaskId == task.Id && each.MaterialId == filter.Material));
    }

    private static async Task<List<Row>> Rows(List<FieldTask> tasks, MattersDb db, CancellationToken ct)
    {
        var ids = tasks.ConvertAll(task => task.Id);
        var handed = await (
            from each in db.Set<OutreachHandout>()
            join material in db.Set<OutreachMaterial>() on each.MaterialId equals material.Id
            where ids.Contains(each.TaskId)
            orderby material.Title
            select new { each.TaskId, Used = new UsedMaterial(material.Id, material.Title, each.Copies) }
        ).ToListAsync(ct);
        var materialsByTask = handed.ToLookup(each => each.TaskId, each => each.Used);
        return tasks.ConvertAll(task => new Row(
            task.Id,
            task.Division,
            task.Number,
            task.Target,
            task.ArrivedAt,
            task.Outreach ?? "",
            task.OutreachPeople ?? 0,
            [.. materialsByTask[task.Id]],
            string.Join('、', task.Crew.Select(member => member.Name)),
            task.Version
        ));
    }

    private static async Task<Ok<Totals>> ShowTotals(
        [AsParameters] ListQuery query,
        string? material,
        MattersDb db,
        IEnterpriseNames names,
        CancellationToken ct
    )
    {
        var visits = Definition.ApplyFilters(QueryVisits(db, new(material)), await query.WithRenamed(names, ct));
        var copies = db.Set<OutreachHandout>().Where(each => visits.Any(task => task.Id == each.TaskId)).WhereEquals(each => each.MaterialId, material);
        return TypedResults.Ok(
            new Totals(
                await visits.CountAsync(ct),
                await visits.Select(task => task.EnterpriseId ?? task.Target).Distinct().CountAsync(ct),
                await visits.SumAsync(task => task.OutreachPeople, ct) ?? 0,
                await copies.SumAsync(each => each.Copies, ct)
            )
        );
    }

    private static async Task<Refusal?> Correct(string id, Request request, MattersDb db, Workflow<FieldTask> workflow, CancellationToken ct)
    {
        if (await db.Tasks.SingleOrDefaultAsync(each => each.Id == id && each.Outreach != null, ct) is not { } task)
            return Refusal.NotFound;
        var isDispatcher = db.Caller.May(Permission.DispatchTasks) && task.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal);
        if ((FormFields.Validate(request) ?? (isDispatcher ? null : task.NotOfCrew(db.Caller))) is { } fault)
            return fault;
        var (keepsRecord, oldText) = (request.People > 0, $"{task.OutreachPeople}人次，{task.Outreach}");
        if (!(await Handouts.Replace(db, id, keepsRecord ? request.Materials ?? [] : [], ct)).Try(out var handed, out var why))
            return why;
        db.ExpectVersion(task, request.Version);
        task.Outreach = keepsRecord ? request.Matter.Trim() : null;
        task.OutreachPeople = keepsRecord ? request.People : null;
        var line = keepsRecord ? $"更正普法记录：{oldText} → {request.People}人次，{task.Outreach} {handed}".Trim() : $"撤回普法记录：{oldText}";
        await workflow.Commit(task, workflow.BeginChange(task, "correct-outreach", line, ct).WithReason(request.Reason));
        return null;
    }
}
