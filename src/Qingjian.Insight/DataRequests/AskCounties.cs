using Qingjian.Insight.Analysis;
using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.DataRequests;

/// <summary>下发调度表.</summary>
internal sealed class AskCounties(InsightDb db, Counter counter, IDivisions divisions, IOfficers officers, IPostHolders holders, Workflow<Canvass> workflow)
{
    private const int MaxColumns = 20,
        MaxHeadingLength = 40;

    /// <param name="Areas">Division codes; empty for all below the caller's.</param>
    internal sealed record Request(
        [FormField("名称", MaxLength = 60)] string Title,
        [FormField<Canvass>(Optional = true)] string Note,
        DateOnly From,
        DateOnly To,
        DateOnly DueOn,
        IReadOnlyList<Column> Columns,
        IReadOnlyList<string> Areas
    );

    /// <param name="Title">The title of a free column, used with <paramref name="Unit"/>. A counted column takes both from its measure.</param>
    internal sealed record Column(CanvassKind Kind, string Title = "", string Unit = "", string Dataset = "", string Measure = "");

    internal sealed record Asked(string Id);

    /// <summary>The areas to which the caller can send a canvass.</summary>
    public static Ok<IReadOnlyList<Division>> ListAreas(InsightDb db, IDivisions divisions) => TypedResults.Ok(divisions.PartsOf(db.Caller.DivisionCode));

    public static async Task<Outcome<Asked>> Handle(Request request, AskCounties input, CancellationToken ct) => await input.Ask(request, ct);

    private async Task<Outcome<Asked>> Ask(Request request, CancellationToken ct)
    {
        var (callerArea, today) = (db.Caller.DivisionCode, db.Today);
        var subareas = divisions.PartsOf(callerArea);
        if (subareas.Count == 0 || request.Areas.Except(subareas.Select(area => area.Code)).Any())
            return Refusal.OfField("canvass-areas", "areas", "调度表由省、市发给本辖区的下一级，请从列表中选择。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (!AnalysisDays.Of(AnalysisPeriod.Days, request.From, request.To, today, today).Try(out _, out var why))
            return why;
        if (request.DueOn < today || request.DueOn > today.AddYears(1))
            return Refusal.OfField("canvass-due", "dueOn", "填报期限请选择今天起一年以内的日期。");
        var columns = request.Columns.Select(ToCanvassColumn).OfType<CanvassColumn>().DistinctBy(column => column.Title).ToList();
        if (columns.Count is 0 or > MaxColumns || columns.Count < request.Columns.Count)
            return Refusal.OfField(
                "canvass-columns",
                "columns",
                $"请设1至{MaxColumns}列，列名不能重复：系统预填的列须选择指标，其他列须填写列名（连单位不超过{MaxHeadingLength}个字）。"
            );

        var areas = subareas.Where(area => request.Areas.Count == 0 || request.Areas.Contains(area.Code)).ToList();
        var (offices, staffed) = (new Dictionary<string, List<string>>(), await holders.ListStaffedUnits(Permission.HandleTasks, ct));
        foreach (var area in areas)
            offices[area.Code] = (await ListOffices(area.Code, ct)).FindAll(staffed.Contains);
        var canvass = new Canvass
        {
            Id = NewId.Make(),
            Division = callerArea,
            Guests = NameList.Of(areas.Select(area => area.Code)),
            Number = $"调度〔{today.Year}〕{await db.NextNumber("canvass", callerArea, today.Year, ct)}号",
            Title = UserInput.Line(request.Title),
            Note = UserInput.Text(request.Note),
            FromDay = request.From,
            ToDay = request.To,
            Columns = columns,
            AskerId = db.Caller.PersonId,
            AskerName = db.Caller.Name,
            AskedAt = db.Now,
            DueAt = BeijingTime.EndOf(request.DueOn),
        };
        var work = workflow.BeginCreate(canvass, "ask", $"下发给{areas.Count}个地区", ct);
        foreach (var reply in areas.Select(area => CreateReply(canvass, area, offices[area.Code])))
            work.Create(reply, "ask", "收到调度表").Publish(reply.CreateNotice(CanvassStateMachine.AskedMessage));
        await workflow.Commit(canvass, work);
        return new Asked(canvass.Id);
    }

    private CanvassColumn? ToCanvassColumn(Column? column)
    {
        if (column?.Kind is CanvassKind.Counted)
            return
                counter
                    .Models.FirstOrDefault(model => model.Key == column.Dataset && Permissions.Of(Role.SuperiorReader).Contains(model.RequiredPermission))
                    ?.Measures.FirstOrDefault(each => each.Key == column.Measure)
                    is { } measure
                ? new(measure.Title, column.Kind, measure.Unit, column.Dataset, measure.Key, measure.Definition, measure.How)
                : null;
        return
            column?.Kind is CanvassKind.Number or CanvassKind.Text
            && UserInput.Line(column.Title) is { Length: > 0 } title
            && title.Length + column.Unit.Length <= MaxHeadingLength
            ? new(title, column.Kind, column.Kind is CanvassKind.Number ? UserInput.Line(column.Unit) : "", "", "", "", Aggregate.Sum)
            : null;
    }

    private async Task<List<string>> ListOffices(string area, CancellationToken ct)
    {
        var found = new List<string>();
        foreach (var kind in (OrganisationKind[])[OrganisationKind.Bureau, OrganisationKind.Branch, OrganisationKind.Team])
            if (await officers.FindCovering(area, kind, ct) is { } office && office.Division == area)
                found.Add(office.Id);
        return found;
    }

    private static CanvassReply CreateReply(Canvass canvass, Division area, List<string> offices) =>
        new()
        {
            Id = NewId.Make(),
            CanvassId = canvass.Id,
            Division = area.Code,
            Area = area.Name,
            Offices = offices,
            Number = canvass.Number,
            Title = canvass.Title,
            AskerId = canvass.AskerId,
            AskerName = canvass.AskerName,
            StandsSince = canvass.AskedAt,
            DueAt = canvass.DueAt,
        };
}
