namespace Qingjian.Matters.Duties;

/// <summary>What the program can count of a task by itself, in the task's area and the year of its due date.</summary>
internal enum DutyMeasure
{
    [Label("年度检查计划的完成数")]
    Plan,

    [Label("开展双随机抽查的季度数")]
    Draws,

    [Label("开展应急演练")]
    Drill,

    [Label("问题销号率")]
    Problems,

    [Label("举报按期答复率")]
    Complaints,
}

/// <summary>按系统数据计算: from now on the program calculates the task's progress. Without a measure people report the progress again.</summary>
internal sealed class MeasureDuty(CountDuty count) : EntityAction<DutyItem, MeasureDuty.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("计算方式", Optional = true, Hint = "每小时重新计算；不选则改回人工填报进展")] DutyMeasure? Measure = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(DutyItem entity, Request request, UnitOfWork work)
    {
        entity.Measure = request.Measure;
        if (await count.Calculate(entity, work.Cancellation) is { } counted)
            counted.ApplyTo(entity, work);
        work.AddHistory(request.Measure is { } measure ? $"按{measure.InChinese()}计算进展" : "改回人工报进展");
        return null;
    }
}

/// <summary>Applies a changed count to the task.</summary>
internal sealed class RecountDuty : EntityAction<DutyItem, CountDuty.Counted>
{
    public override Task<Refusal?> Execute(DutyItem entity, CountDuty.Counted request, UnitOfWork work)
    {
        request.ApplyTo(entity, work);
        work.AddHistory($"进展{entity.Percent}%：{entity.Progress}");
        return Task.FromResult<Refusal?>(null);
    }
}
