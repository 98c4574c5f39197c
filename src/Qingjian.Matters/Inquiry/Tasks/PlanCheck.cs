using Qingjian.Matters.Inquiry.OffSite;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>派发检查 of a source without a clue. The two officers are named by the dispatch of the task.</summary>
internal static class PlanCheck
{
    /// <param name="EnterpriseId">Source.</param>
    /// <param name="Element">Element of the environment, as <c>/api/clues/sources</c> lists them.</param>
    /// <param name="Matter">What is to be looked at.</param>
    /// <param name="Matters">Codes of the catalogue of matters; with some, the words may stay empty.</param>
    internal sealed record Request(string EnterpriseId, string Element, string Matter, IReadOnlyList<string>? Matters = null, bool OffSite = false);

    internal sealed record Planned(string Id, string Number);

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/", Handle).Requires(Duty.DispatchTasks);

    private static async Task<Results<Ok<Planned>, ProblemHttpResult>> Handle(
        Request request,
        MattersDb db,
        ISources sources,
        IListings listings,
        InquiryLaw law,
        MakeTask maker,
        TaskClock clock,
        CheckRemotely remotely,
        Desk<FieldTask> desk,
        CancellationToken stop
    )
    {
        if (await sources.Enterprise(request.EnterpriseId, stop) is not { } source)
            return Refusal.OfField("check-source", "enterpriseId", "没有找到这家单位，或不在您的管辖范围内。").ToProblem();
        if (source.State == EnterpriseState.Closed)
            return Refusal.OfField("check-closed", "enterpriseId", $"{source.Name}已关闭，不安排日常检查；有线索的请登记线索。").ToProblem();
        if (law.Sources(db.Today).Elements.All(element => element.Code != request.Element))
            return Refusal.OfField("check-element", "element", "请选择环境要素。").ToProblem();
        var chosen = law.Matters(db.Today).Body.Of(request.Matters ?? []).ToList();
        if (chosen.Count < (request.Matters?.Distinct().Count() ?? 0))
            return Refusal.OfField("check-matters", "matters", "事项目录里没有所选的事项，请刷新后重新选择。").ToProblem();
        var matter = Typed.Text(request.Matter) is { Length: > 0 } typed ? typed : string.Join("、", chosen.Select(each => each.Name));
        if (matter.Length is 0 or > 1000)
            return Refusal.OfField("check-matter", "matter", "请写明检查事项，不超过1000字。").ToProblem();
        if (!request.OffSite && await listings.ExemptsFromVisit(source.Id, stop) is { } list)
            return Refusal.Of("visit-exempt", $"{source.Name}在{list}内，没有线索的不安排现场检查，请改为非现场检查。").ToProblem();
        var task = await maker.At(source, request.Element, matter, stop);
        task.Matters = chosen.ConvertAll(each => each.Code);
        if (request.OffSite)
        {
            task.State = TaskState.Remote;
            clock.Start(task, db.Now);
        }
        var work = desk.Begin(task, "plan", "发起日常检查", stop);
        if (request.OffSite)
            await remotely.Do(task, new(task.Version), work);
        await desk.Keep(task, work);
        return TypedResults.Ok(new Planned(task.Id, task.Number));
    }
}
