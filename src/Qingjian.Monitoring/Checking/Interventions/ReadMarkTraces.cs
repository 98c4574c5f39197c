using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Judging.Marks;

namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>Reads the history of marks: who marked which period, and who accepted or refused the mark.</summary>
internal sealed class ReadMarkTraces(MonitoringDb db)
{
    public async Task<List<Intervention>> ListTraces(InterventionPeriod period, CancellationToken ct)
    {
        var (from, until) = (period.From, period.Until);
        // What the program itself notes about a mark (a doubt as data arrived) is nobody's intervention.
        var steps = await db
            .Steps.AsNoTracking()
            .Where(step => step.ObjectType == "mark" && step.At >= from && step.At < until && step.PersonId != "system")
            .OrderBy(step => step.Position)
            .ToListAsync(ct);
        var ids = steps.Select(step => step.ObjectId).Distinct().ToList();
        var marks = await db.Marks.AsNoTracking().Where(mark => ids.Contains(mark.Id)).ToDictionaryAsync(mark => mark.Id, ct);
        // A mark filed with the answer to an order takes effect with that answer, which is recorded in the history of the order.
        var marksFromAnswers = await db
            .Marks.AsNoTracking()
            .Where(mark => mark.OrderId != "" && mark.AcceptedBy != "" && mark.AcceptedAt >= from && mark.AcceptedAt < until && !ids.Contains(mark.Id))
            .ToListAsync(ct);
        return
        [
            .. steps.Where(step => marks.ContainsKey(step.ObjectId)).Select(step => FromStep(step, marks[step.ObjectId])),
            .. marksFromAnswers.Select(FromAnsweredMark),
        ];
    }

    private static Intervention FromAnsweredMark(Mark mark) =>
        new(
            $"mark-{mark.Id}",
            mark.AcceptedAt,
            InterventionKind.Mark,
            mark.Effect is null ? InterventionRisk.Low
                : mark.Doubts.Count > 0 ? InterventionRisk.High
                : InterventionRisk.Medium,
            mark.AcceptedBy,
            "督办核查",
            mark.EnterpriseId,
            mark.EnterpriseName,
            mark.Division,
            mark.OutletId,
            mark.OutletName,
            mark.FromAt,
            mark.ToAt,
            $"采纳督办反馈中的标记“{mark.Name}” {mark.Span}",
            mark.Note,
            "照常判定",
            DescribeEffect(mark),
            "order",
            mark.OrderId,
            $"/orders/{mark.OrderId}"
        );

    private static Intervention FromStep(Step step, Mark mark)
    {
        var (before, after) = step.Kind switch
        {
            "mark.make" => ("未标记", $"{mark.Name}（{DescribeEffect(mark)}）"),
            "mark.accept" => ("待审核或存疑", $"采纳，{DescribeEffect(mark)}"),
            "mark.refuse" => ("待审核或生效", "不予采纳，照常判定"),
            "mark.change" or "mark.replaced" => (mark.Name, "由后一标记代替，原标记保留"),
            "mark.withdraw" => (mark.Name, "撤回，照常判定"),
            _ => ("原状", step.Title),
        };
        return new(
            $"mark-{step.Position}",
            step.At,
            InterventionKind.Mark,
            RiskOf(step, mark),
            step.PersonName,
            step.Post,
            mark.EnterpriseId,
            mark.EnterpriseName,
            mark.Division,
            mark.OutletId,
            mark.OutletName,
            mark.FromAt,
            mark.ToAt,
            step.Title,
            step.Reason ?? mark.Note,
            before,
            after,
            "mark",
            mark.Id,
            $"/marks/{mark.Id}"
        );
    }

    // Accepting a mark that the data contradict can make an exceedance vanish; a mark that only explains changes nothing.
    private static InterventionRisk RiskOf(Step step, Mark mark) =>
        mark.Effect is null ? InterventionRisk.Low
        : step.Kind == "mark.accept"
            ? mark.Doubts.Count > 0 || mark.Late ? InterventionRisk.High
                : InterventionRisk.Medium
        : step.Kind == "mark.make" && mark.Doubtful ? InterventionRisk.High
        : step.Kind is "mark.make" or "mark.change" ? InterventionRisk.Medium
        : InterventionRisk.Low;

    private static string DescribeEffect(Mark mark) =>
        mark.Effect switch
        {
            MarkEffect.Stopped => "停运，不作判定",
            MarkEffect.Exempt => "豁免，不作判定",
            MarkEffect.Invalid => "数据无效，不作判定",
            _ => "仅作说明",
        };
}
