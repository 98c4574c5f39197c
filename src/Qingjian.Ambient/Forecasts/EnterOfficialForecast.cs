namespace Qingjian.Ambient.Forecasts;

/// <summary>录入正式预报: the days of one area as they were issued together. All are published, or none.</summary>
internal static class EnterOfficialForecast
{
    internal sealed record Request(string Division, string Issuer, DateTimeOffset IssuedAt, IReadOnlyList<ForecastReader.Line> Days);

    internal sealed record Entered(IReadOnlyList<string> Ids);

    public static async Task<Outcome<Entered>> Handle(
        Request request,
        AmbientDb db,
        ForecastReader reader,
        Workflow<OfficialForecast> workflow,
        CancellationToken ct
    )
    {
        if (
            request.Days.Count is 0 or > OfficialForecast.MaxLead + 1
            || request.Days.Any(line => line is null)
            || request.Days.CountBy(line => line.Day).Any(same => same.Value > 1)
        )
            return Refusal.OfField("forecast-days", "days", $"请填写1至{OfficialForecast.MaxLead + 1}天的预报，每天一行。");
        List<Refusal> faults = [];
        var forecasts = request.Days.Select(line => ReadLine(request, line, reader, faults)).OfType<OfficialForecast>().ToList();
        if (faults.Join() is { } refusal)
            return refusal;
        var first = forecasts[0];
        var publishedDays = await db
            .OfficialForecasts.Where(each =>
                each.Division == first.Division
                && each.Issuer == first.Issuer
                && each.IssuedAt == first.IssuedAt
                && each.State == OfficialForecastState.Published
            )
            .Select(each => each.Day)
            .ToListAsync(ct);
        if (forecasts.Find(each => publishedDays.Contains(each.Day)) is { } duplicate)
            return Refusal.OfField(
                "forecast-known",
                "days",
                $"{BeijingTime.InChinese(duplicate.Day)}的该预报已经录入。如有误，请打开后订正；如为新一期，请修改发布时间。"
            );
        var work = workflow.BeginCreate(first, "enter", $"发布：{first.Wordings[0].InWords()}", ct).AddEvidenceDetail(first.Wordings[0]);
        foreach (var other in forecasts.Skip(1))
            work.Create(other, "enter", $"发布：{other.Wordings[0].InWords()}", other.Wordings[0]);
        try
        {
            await workflow.Commit(first, work);
        }
        catch (DbUpdateException)
        {
            return Refusal.ChangedByOther;
        }
        return new Entered(forecasts.ConvertAll(each => each.Id));
    }

    // An error in the form's header is reported once. An error in a line is reported with the line's day.
    private static OfficialForecast? ReadLine(Request request, ForecastReader.Line line, ForecastReader reader, List<Refusal> formCheck)
    {
        List<Refusal> faults = [];
        var forecast = reader.Read(request.Division, request.Issuer, request.IssuedAt, line, faults);
        foreach (var (field, messages) in faults.GroupByField())
            if (field is not ("division" or "issuer" or "issuedAt"))
                formCheck.Add("days", $"{line.Day.Month}月{line.Day.Day}日：{messages[0]}");
            else if (!formCheck.HasField(field))
                formCheck.Add(field, messages[0]);
        return forecast;
    }
}
