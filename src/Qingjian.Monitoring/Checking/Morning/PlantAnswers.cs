using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Monitoring.Supervision.Orders;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>What enterprises were asked about their findings, and what they answered. Some findings, such as a standstill, issue a supervision
/// order by themselves, which then is the question.</summary>
internal sealed class PlantAnswers
{
    private readonly Dictionary<string, (MorningQuestion Question, bool Closed)> ordersByFinding = [];
    private readonly ILookup<string, DataQuestion> questions;
    private readonly ILookup<string, Mark> marks;

    private PlantAnswers(List<DataQuestion> questions, List<Mark> marks) =>
        (this.questions, this.marks) = (questions.ToLookup(q => GatheredMatter.KeyOf(q.OutletId, q.Code)), marks.ToLookup(m => m.OutletId));

    /// <summary>The outlets about which a person asked.</summary>
    public List<string> Outlets => [.. questions.Select(same => same.First().OutletId).Distinct()];

    public static async Task<PlantAnswers> Read(MonitoringDb db, string? outletId, DateTimeOffset since, CancellationToken ct)
    {
        var asked = db.Set<DataQuestion>()
            .AsNoTracking()
            .Where(q => q.AskedAt > since && q.State != DataQuestionState.Withdrawn && (outletId == null || q.OutletId == outletId));
        var marked = db
            .Marks.AsNoTracking()
            .Where(m => asked.Select(q => q.OutletId).Contains(m.OutletId) && m.ToAt > since)
            .Where(m => m.State == MarkState.Standing || m.State == MarkState.Waiting);
        var orders = db
            .Orders.AsNoTracking()
            .Where(o => (outletId == null || o.OutletId == outletId) && o.IssuedAt > since && o.FirstDueAt != null && o.State != OrderState.Withdrawn)
            .Where(o => !SupervisionOrder.VerdictTriggers.Contains(o.Trigger));
        var plantAnswers = new PlantAnswers(await asked.ToListAsync(ct), await marked.ToListAsync(ct));
        var answers = (await db.Answers.AsNoTracking().Where(a => orders.Select(o => o.Id).Contains(a.OrderId)).ToListAsync(ct)).ToLookup(a => a.OrderId);
        foreach (var order in await orders.ToListAsync(ct))
        {
            var lastAnswer = OrderStateMachine.WaitingStates.Contains(order.State) ? null : answers[order.Id].MaxBy(a => (a.Position, a.At));
            var question = new MorningQuestion(
                $"/orders/{order.Id}",
                order.IssuedAt,
                order.DueAt,
                lastAnswer?.At,
                lastAnswer?.PersonName,
                lastAnswer?.CauseName,
                lastAnswer?.Text,
                lastAnswer?.FileIds ?? [],
                Stated: null
            );
            foreach (var each in order.Occurrences)
                plantAnswers.ordersByFinding[each.VerdictId] = (question, order.State is OrderState.Accepted or OrderState.Upheld or OrderState.Closed);
        }
        return plantAnswers;
    }

    /// <summary>The questions that people asked about a matter.</summary>
    public IEnumerable<MorningQuestion> ListQuestions(string key) =>
        questions[key]
            .Select(q => new MorningQuestion(
                $"/data-questions/{q.Id}",
                q.AskedAt,
                q.DueAt,
                q.AnsweredAt,
                q.AnsweredBy,
                q.Cause?.InChinese(),
                q.Answer,
                q.FileIds,
                q.Cause
            ));

    /// <summary>The orders issued for the given findings, except those that were closed without an answer.</summary>
    public IEnumerable<MorningQuestion> ListOrderQuestions(IEnumerable<CheckFinding> findings) =>
        findings
            .Select(f => ordersByFinding.GetValueOrDefault(f.Id))
            .Where(order => order.Question is not null && (!order.Closed || order.Question.AnsweredAt is not null))
            .Select(order => order.Question)
            .Distinct();

    /// <summary>Whether an officer has closed the order of a finding.</summary>
    public bool IsSettled(CheckFinding finding) => ordersByFinding.GetValueOrDefault(finding.Id).Closed;

    /// <summary>Whether a finding continues after an instant. Many checks judge whole days, so a finding that ends with that day does not count as
    /// continuing.</summary>
    public static bool GoesOnAfter(CheckFinding finding, DateTimeOffset at) =>
        finding.FromAt > at || finding.ToAt > BeijingTime.StartOf(BeijingTime.DayOf(at).AddDays(1));

    /// <summary>Compares an answer with the stored data. A person decides whether the answer is true.</summary>
    public List<MorningCheck> CheckAnswer(MorningQuestion? question, List<CheckFinding> hits, DateOnly today)
    {
        if (question?.AnsweredAt is not { } answeredAt)
            return [];
        var laterHitCount = hits.Count(f => GoesOnAfter(f, answeredAt));
        List<MorningCheck> checks = [];
        // The anomaly can be said to have stopped only once a whole day has passed after the answer.
        if (laterHitCount > 0 || today > BeijingTime.DayOf(answeredAt).AddDays(1))
            checks.Add(
                new(laterHitCount == 0 || question.Stated is StatedCause.Process, "答复之后", laterHitCount == 0 ? "未再出现" : $"仍出现{laterHitCount}次")
            );
        if (question.Stated is not (StatedCause.Stopped or StatedCause.Fault or StatedCause.Maintenance))
            return checks;
        var unmarked = hits.Count(f => f.FromAt < answeredAt && !marks[f.OutletId].Any(m => m.FromAt < f.ToAt && m.ToAt > f.FromAt));
        checks.Insert(0, new(unmarked == 0, $"称{question.Cause}", unmarked == 0 ? "这些时段都有数据标记" : $"有{unmarked}个时段没有数据标记"));
        return checks;
    }
}
