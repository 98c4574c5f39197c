using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Cases.Guide;

/// <summary>How far the furthest rehearsal has come.</summary>
internal sealed class RehearsalStep(MattersDb db) : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var furthest = (await db.Set<Rehearsal>().AsNoTracking().Where(each => each.State != RehearsalState.Abandoned).ToListAsync(ct)).MaxBy(each =>
            each.State
        );
        var summary = furthest switch
        {
            null => "可跳过；以一张虚构的12345工单演练至公开环节，不占用文号，不计入统计",
            { State: RehearsalState.Finished } => $"{BeijingTime.InChinese(BeijingTime.DayOf(furthest.ActedAt))}走完全部环节",
            _ => $"正在等“{furthest.State.InChinese()}”",
        };
        // Links to the list, because the furthest rehearsal may be in a county that the reader cannot open.
        return
        [
            new(
                OpeningStep.Rehearsal,
                (int)(furthest?.State ?? 0),
                RehearsalStateMachine.Stages.Length,
                "个环节",
                summary,
                "/rehearsals",
                Permission.ManagePeople,
                []
            ),
        ];
    }
}
