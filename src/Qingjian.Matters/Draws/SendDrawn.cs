using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Qingjian.Judgement;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Lives;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Draws;

/// <summary>按抽取派发: sends the inspectors drawn to all enterprises of a draw that still wait for them, each with its own approval.</summary>
internal static class SendDrawn
{
    /// <param name="VisitOn">Beijing day of the first visits.</param>
    /// <param name="PerDay">Most visits of one inspector on a day, his others included; the rest follow on working days. Null puts all on the one day.</param>
    internal sealed record Request(
        [Asks("开始检查的日期", DaysAhead = 365, Code = "visit-past")] DateOnly VisitOn,
        [Asks("每人每天最多几家", Optional = true, Hint = "排不下的顺延到以后的工作日；不填则都在同一天")] int? PerDay = null
    );

    /// <param name="Count">How many tasks were sent out.</param>
    /// <param name="Left">Those that were not, and why.</param>
    /// <param name="Remote">Tasks about enterprises of the positive list, which are checked off-site.</param>
    internal sealed record Sent(int Count, IReadOnlyList<LeftOut> Left, int Remote = 0);

    public static void Map(RouteGroupBuilder draws) => draws.MapPost("/{id}/send", Handle).Requires(Duty.DispatchTasks);

    private static async Task<Results<Ok<Sent>, ProblemHttpResult>> Handle(
        string id,
        Request request,
        MattersDb db,
        Desk<FieldTask> desk,
        IListings listings,
        Rulebook book,
        CancellationToken stop
    )
    {
        if (!await db.Set<Draw>().AnyAsync(draw => draw.Id == id, stop))
            return Problems.NotFound();
        if (AskedFields.Fault(request, db.Today) is { } fault)
            return fault.ToProblem();
        if (request.PerDay < 1)
            return Refusal.OfField("visits-per-day", "perDay", "每人每天至少一家；都排在同一天的，请不填。").ToProblem();
        var waiting = await db
            .Tasks.Where(task => task.DrawId == id && task.State == TaskState.Triaged)
            .OrderBy(task => task.Division)
            .ThenBy(task => task.Id)
            .Select(task => task.Id)
            .ToListAsync(stop);
        var (sent, remote, left) = (0, 0, new List<LeftOut>());
        foreach (var each in waiting)
        {
            if (await db.Tasks.SingleOrDefaultAsync(task => task.Id == each && task.State == TaskState.Triaged, stop) is not { } task)
                continue;
            var name = task.Target;
            if (task.EnterpriseId is { } firm && await listings.ExemptsFromVisit(firm, stop) is not null)
            {
                if (await desk.Take<CheckRemotely, Plain>(task, new(task.Version), stop) is null)
                    remote++;
                continue;
            }
            var why =
                task.DrawnCrew is not [var lead, var second] ? Refusal.Of("drawn-nobody", "没有抽到检查人员，请在任务中指定。")
                : await FreeDay(task, lead, second) is not { } day
                    ? Refusal.Of("drawn-full", "抽中的人员在任务期限以前已经排满，请增加每天的家数，或者在任务中指定日期。")
                : await desk.Take<DispatchTask, DispatchTask.Request>(task, new(task.Version, lead, second, day, null, task.Partners), stop);
            if (why is null)
                sent++;
            else
                left.Add(new(name, why.Fields is { Count: > 0 } fields ? string.Join("；", fields.Values.SelectMany(texts => texts)) : why.Message));
        }
        return TypedResults.Ok(new Sent(sent, left, remote));

        async Task<DateOnly?> FreeDay(FieldTask task, string lead, string second)
        {
            var day = request.VisitOn;
            while (request.PerDay is { } most && (await Visits(lead, day) >= most || await Visits(second, day) >= most))
            {
                day = book.Calendar.WorkdaysAfter(day, 1).Day;
                if (BeijingTime.StartOf(day) >= task.DueAt)
                    return null;
            }
            return day;
        }

        Task<int> Visits(string person, DateOnly day) =>
            db.Tasks.CountAsync(
                task => task.VisitOn == day && (task.LeadPersonId == person || task.SecondPersonId == person) && task.State != TaskState.Dismissed,
                stop
            );
    }
}
