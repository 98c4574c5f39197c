using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Checking.Interventions;

/// <summary>Reads the decisions of manual reviews: the earlier verdict on the hour, and what the reviewer decided.</summary>
internal sealed class ReadReviews(MonitoringDb db, ISources sources)
{
    public async Task<List<Intervention>> ListTraces(InterventionPeriod period, CancellationToken ct)
    {
        var (from, until) = (period.From, period.Until);
        var reviews = await db
            .Reviews.AsNoTracking()
            .Where(review => review.At >= from && review.At < until)
            .OrderBy(review => review.Position)
            .ToListAsync(ct);
        if (reviews.Count == 0)
            return [];
        var outlets = await sources.LoadOutlets([.. reviews.Select(review => review.OutletId).Distinct()], ct);
        var (first, last) = (reviews.Min(review => review.StartAt), reviews.Max(review => review.StartAt));
        var ids = reviews.Select(review => review.OutletId).Distinct().ToList();
        var verdicts = (
            await db
                .Verdicts.AsNoTracking()
                .Where(v => ids.Contains(v.OutletId) && v.Period == LimitPeriod.Hour && v.StartAt >= first && v.StartAt <= last)
                .Select(v => new
                {
                    v.OutletId,
                    v.Factor,
                    v.StartAt,
                    v.JudgedAt,
                    v.Outcome,
                    v.Reason,
                })
                .ToListAsync(ct)
        ).ToLookup(v => (v.OutletId, v.Factor, v.StartAt));
        var lastReviewByHour = new Dictionary<(string, string, DateTimeOffset), HourReview>();
        var traces = new List<Intervention>();
        foreach (var review in reviews)
        {
            var key = (review.OutletId, review.Factor, review.StartAt);
            var judged = verdicts[key].Where(verdict => verdict.JudgedAt <= review.At).MaxBy(verdict => verdict.JudgedAt);
            var before =
                lastReviewByHour.TryGetValue(key, out var previousReview) ? $"人工审核{(previousReview.Valid ? "有效" : "无效")}（{previousReview.PersonName}）"
                : judged is null ? "按标记和数据标志判定"
                : $"判定为{JudgedReason.WordOf(judged.Reason)}";
            lastReviewByHour[key] = review;
            var outlet = outlets.GetValueOrDefault(review.OutletId);
            var hidesExceedance = !review.Valid && judged?.Outcome is VerdictOutcome.Exceeded or VerdictOutcome.Warning;
            traces.Add(
                new(
                    $"review-{review.Position}",
                    review.At,
                    InterventionKind.Review,
                    hidesExceedance ? InterventionRisk.High : InterventionRisk.Medium,
                    review.PersonName,
                    review.Post,
                    review.EnterpriseId,
                    outlet?.EnterpriseName,
                    review.Division,
                    review.OutletId,
                    outlet is null ? null : $"{outlet.Code} {outlet.Name}",
                    review.StartAt,
                    review.StartAt.AddHours(1),
                    $"{InterventionWords.FormatHour(review.StartAt)} {GatherSeries.NameOf(review.Factor)} 小时值人工审核",
                    review.Reason,
                    before,
                    review.Valid ? "认定有效" : "认定无效",
                    "outlet",
                    review.OutletId,
                    $"/outlets/{review.OutletId}/verdicts"
                )
            );
        }
        return traces;
    }
}
