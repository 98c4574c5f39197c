using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Papers;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Draws;

/// <summary>公开: once the last visit is over, lists, secret and results are everybody's. Each department of a joint draw gets its results in a letter.</summary>
[Issues("JOINT")]
internal sealed class PublishDraw(MattersDb db) : ActOn<Draw, Plain>
{
    public override async Task<Refusal?> Not(Draw thing, Work work) =>
        await db.Tasks.IgnoreQueryFilters().CountAsync(task => task.DrawId == thing.Id && !TaskLife.Ended.Contains(task.State), work.Stop) is > 0 and var open
            ? Refusal.Of("draw-unfinished", $"还有{open}家没有查完。现在公开会走漏消息；查完后自动公开。")
            : null;

    public override async Task<Refusal?> Do(Draw thing, Plain ask, Work work)
    {
        var visits = await ListDraws.Visits(db, thing.Id).ToListAsync(work.Stop);
        thing.PublishedAt = work.Now;
        work.Say($"{visits.Count}家全部查完，公开名单、密数和结果");
        var results = string.Join(
            "\n",
            visits
                .Where(each => each.Source.Class == JointLists.Class)
                .Select(each => $"{each.Source.Name}：{ListDraws.ResultOf(each.Task)}。{(each.Task.Found == true ? each.Task.Findings : "")}")
        );
        foreach (var department in thing.Partners)
            if (await work.Issue("JOINT", [new("主送单位", department), new("抽查", thing.Number), new("检查结果", results)]) is { } why)
                return why;
        return null;
    }
}
