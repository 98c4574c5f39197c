using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Runs the model by hand: those of the caller's area that are not given yet, for today or as of past days.</summary>
internal static class IssueForecasts
{
    /// <summary>Forecasts of one call, where it is about several days.</summary>
    private const int Most = 600;
    private const int MostDays = 31;
    private const int EarliestYear = 2000;

    internal sealed record Request(
        [Asks("起报日期", Hint = "只用这一天零时以前的数据；早于今天的记为回算，不公开，也不发提醒")] DateOnly From,
        [Asks("连续回算至", Optional = true, Hint = "不填就只做起报日期这一天")] DateOnly? To = null
    );

    /// <param name="Lacking">Not given for want of values.</param>
    internal sealed record Issued(int Given, int Lacking, DateOnly From, DateOnly To);

    public static async Task<Results<Ok<Issued>, ProblemHttpResult>> Handle(
        Request request,
        AmbientDb db,
        ForecastOffice office,
        LiveSignals live,
        CancellationToken stop
    )
    {
        var (first, last) = (request.From, request.To ?? request.From);
        if (Fault(first, last, db.Today) is { } fault)
            return fault.ToProblem();
        var owed = await office.Missing(first, last, stop);
        if (owed.Count == 0)
            return Refusal
                .OfField("forecast-none-owed", "from", "没有可发布的预报：已经发布的不再更改；辖区内还没有生态环境部门的空气站、水质断面的，请先登记点位。")
                .ToProblem();
        if (owed.Count > Most && first != last)
            return Refusal.OfField("forecast-too-many", "to", $"一次最多回算{Most}份，现为{owed.Count}份，请缩短日期范围。").ToProblem();
        var given = await office.Issue(owed, stop);
        if (given == 0)
            return Refusal
                .OfField(
                    "forecast-history",
                    "from",
                    $"历史数据不足，不作预报：起报前至少要有{Forecaster.LeastDays}天的小时数据，且前一天有数据。请先补齐数据。"
                )
                .ToProblem();
        var days = first == last ? BeijingTime.InChinese(first) : $"{BeijingTime.InChinese(first)}至{BeijingTime.InChinese(last)}";
        try
        {
            await db.Commit(new Act("forecast.issue", Forecast.Type, $"{first:yyyy-MM-dd}", $"发布{days}起报的预报{given}份"), stop);
        }
        catch (DbUpdateException)
        {
            return Problems.ChangedByOther();
        }
        live.Raise(Forecast.Topic);
        live.Raise("inbox");
        return TypedResults.Ok(new Issued(given, owed.Count - given, first, last));
    }

    private static Refusal? Fault(DateOnly first, DateOnly last, DateOnly today) =>
        first > today || first.Year < EarliestYear ? Refusal.OfField("forecast-day", "from", "起报日期应为今天或者过去有数据的一天，请改正。")
        : last < first || last > today || last.DayNumber - first.DayNumber >= MostDays
            ? Refusal.OfField("forecast-days", "to", $"截止日期应在起报日期和今天之间，一次最多{MostDays}天，请改正。")
        : null;
}
