using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Schedule;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Draws;

/// <summary>Publishes a draw whose visits are over, and declares one void whose secret was not published by its day.</summary>
[Job("双随机结果公开和逾期作废")]
internal sealed class WatchDraws(MattersDb db, Desk<Draw> desk) : IRecurring
{
    public async Task Run(CancellationToken stop)
    {
        var open = await db.Set<Draw>()
            .AsNoTracking()
            .Where(draw => draw.State == DrawState.Drawn)
            .Select(draw => new { draw.Id, draw.PublishBy })
            .ToListAsync(stop);
        var today = db.Today;
        foreach (var draw in open)
        {
            var visits = await db.Tasks.Where(task => task.DrawId == draw.Id).Select(task => task.State).ToListAsync(stop);
            if (visits.TrueForAll(TaskLife.Ended.Contains))
                await desk.Each<PublishDraw, Plain>([draw.Id], each => new(each.Version), stop);
            else if (today > draw.PublishBy)
                await desk.Each<VoidDraw, Reasoned>(
                    [draw.Id],
                    each => new(each.Version, $"没有在{BeijingTime.InChinese(draw.PublishBy)}前查完并公开名单和密数"),
                    stop
                );
        }
    }
}
