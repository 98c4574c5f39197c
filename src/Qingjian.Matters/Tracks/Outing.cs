using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Access;
using Qingjian.Platform.Audit;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Tracks;

/// <summary>The two ends of the line between a crew and its office.</summary>
internal enum OutingSide
{
    [Says("现场")]
    Crew,

    [Says("指挥")]
    Headquarters,
}

/// <summary>The one door to what a crew does while it is out: open to its two officers, and to those who dispatch, lead or are on shift in the area of
/// the task. Where the officers are is shown only to whoever <see cref="Watches"/>.</summary>
internal sealed class Outing(MattersDb db, AuditTrail trail, IShifts shifts)
{
    /// <summary>Null for everybody else, guests of the task among them.</summary>
    public async Task<OutingSide?> SideOf(FieldTask task, CancellationToken stop) =>
        task.NotOfCrew(db.Caller) is null ? OutingSide.Crew
        : Watches(task, db.Caller) || await shifts.OnShiftFor(task.Division, stop) ? OutingSide.Headquarters
        : null;

    public static bool Watches(FieldTask task, Caller caller) =>
        caller.May(Duty.WatchCrews) && task.Division.StartsWith(caller.Division, StringComparison.Ordinal);

    /// <summary>Why an id that a phone made cannot be one; null when it can.</summary>
    public static Refusal? Unfit(string id) =>
        id.Length is >= 16 and <= 64 && id.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-')
            ? null
            : Refusal.OfField("field-unfit", "id", "编号应为16到64位字母、数字或者连字符。");

    /// <summary>The task, or the problem to answer. Whoever is turned away stands in the trail.</summary>
    /// <param name="id">Id of the task.</param>
    /// <param name="act">Name of what is tried, for the trail.</param>
    /// <param name="only">The side that may; null for both.</param>
    /// <param name="stop">Cancels.</param>
    public async Task<(FieldTask Task, ProblemHttpResult? Problem)> Enter(string id, string act, OutingSide? only, CancellationToken stop)
    {
        if (await db.Tasks.FirstOrDefaultAsync(task => task.Id == id, stop) is not { } task)
            return (null!, Problems.NotFound());
        var why = only switch
        {
            OutingSide.Crew => task.NotOfCrew(db.Caller),
            OutingSide.Headquarters when !Watches(task, db.Caller) => Refusal.Of("not-of-outing", "这由任务所在地负责派发的人员或者局领导办理。"),
            null when await SideOf(task, stop) is null => Refusal.Of(
                "not-of-outing",
                "现场动态只对这项任务的承办人、当地当班的值班人员、负责派发的人员和局领导开放。"
            ),
            _ => null,
        };
        if (why is not null)
            await trail.Refused(new Act($"task.{act}", "task", id, $"{task.Number} 现场动态"), why.Message, stop);
        return (task, why?.ToProblem());
    }
}
