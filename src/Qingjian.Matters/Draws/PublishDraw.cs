using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>公开: once the last visit is over, the lists, the secret and the results become public. Each department of a joint draw gets its results in a
/// letter.</summary>
[Issues("JOINT")]
internal sealed class PublishDraw(MattersDb db) : EntityAction<Draw, EmptyRequest>
{
    /// <summary>A drawn task that was merged into another is over when that one is.</summary>
    public static Task<int> CountOpenVisits(MattersDb db, string drawId, CancellationToken ct)
    {
        var open = db.Tasks.Where(task => !TaskStateMachine.Ended.Contains(task.State));
        var drawn = db.Tasks.IgnoreQueryFilters().Where(task => task.DrawId == drawId);
        return drawn.CountAsync(task => !TaskStateMachine.Ended.Contains(task.State) || open.Any(host => host.Id == task.MergedInto), ct);
    }

    public override async Task<Refusal?> Guard(Draw entity, UnitOfWork work) =>
        await CountOpenVisits(db, entity.Id, work.Cancellation) is > 0 and var open
            ? Refusal.Of("draw-unfinished", $"还有{open}家的任务未办结。此时公开会泄露检查安排；全部办结后将自动公开。")
            : null;

    public override async Task<Refusal?> Execute(Draw entity, EmptyRequest request, UnitOfWork work)
    {
        var visits = await ListDraws.LoadResults(db, entity.Id, work.Cancellation);
        (entity.PublishedAt, entity.BlockedSince) = (work.Now, null);
        var missed = visits.Count(each => each.Task.Found is null);
        work.AddHistory($"{(missed == 0 ? $"{visits.Count}家全部查完" : $"查完{visits.Count - missed}家，{missed}家没有检查")}，公开名单、随机种子和结果");
        var lists = await db.Set<DrawLists>().AsNoTracking().SingleAsync(each => each.Id == entity.Id, work.Cancellation);
        foreach (var department in entity.Partners)
        {
            var results = visits.Where(each => each.Source.Class == JointLists.ClassCode).Select(each => DescribeForPartner(each, lists, department));
            Field[] letter =
            [
                new("主送单位", department),
                new("抽查", $"{entity.Year}年第{entity.Quarter}季度部门联合抽查（{entity.Number}）已经结束，现将结果函告你单位。名单和抽取方法已经公开。"),
                new("检查结果", string.Join("\n", results)),
                new("联系人", entity.PreparedBy),
            ];
            if (await work.Issue("JOINT", letter) is { } why)
                return why;
        }
        return null;
    }

    private static string DescribeForPartner(ListDraws.Visit visit, DrawLists lists, string department)
    {
        var (task, partnerInspectors) = (
            visit.Task,
            lists.Inspectors.Where(each => each.Department == department && visit.Source.Crew.Contains(each.PersonId))
        );
        var visitText = task is { Crew.Count: > 0, ArrivedAt: { } at }
            ? $"{BeijingTime.InChinese(BeijingTime.DayOf(at))}检查，本机关检查人员{string.Join('、', task.Crew.Select(each => each.Name))}，你单位抽中{string.Join('、', partnerInspectors.Select(each => each.Name))}。"
            : "";
        return $"{visit.Source.Name}：{ListDraws.DescribeResult(task)}。{visitText}{(task.Found == true ? task.Findings : "")}";
    }
}

/// <summary>先公开已办结的: from now on each visit is public when it has ended. The secret would reveal the remaining objects, so it is published only after the last
/// visit.</summary>
internal sealed class PublishFinished(MattersDb db) : EntityAction<Draw, EmptyRequest>
{
    public override Task<bool> IsOffered(Draw entity, UnitOfWork work) => Task.FromResult(entity.PartlyAt is null);

    public override async Task<Refusal?> Execute(Draw entity, EmptyRequest request, UnitOfWork work)
    {
        if (entity.PartlyAt is not null)
            return Refusal.Of("draw-partly-public", "已办结的已经公开，其余的办结一家、公开一家。");
        var visits = await ListDraws.LoadResults(db, entity.Id, work.Cancellation);
        var open = visits.Count(each => !TaskStateMachine.Ended.Contains(each.Task.State));
        entity.PartlyAt = work.Now;
        work.AddHistory($"先公开已办结的{visits.Count - open}家；其余{open}家办结后公开，随机种子随最后一家公开");
        return null;
    }
}
