namespace Qingjian.Ambient.Forecasts;

internal enum OfficialForecastState
{
    [Label("已发布", Tone.Good)]
    Published,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>正式预报: what the province or a joint consultation expects of the air of one area on one day.</summary>
internal sealed class OfficialForecast : IStateful<OfficialForecastState>, IShared
{
    public const string Type = "official-forecast";
    public const string Topic = "official-forecasts";

    /// <summary>The most days that the forecast day may be after the day of issue.</summary>
    public const int MaxLead = 15;

    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The areas below, which may read the forecast.</summary>
    public required string Guests { get; init; }
    public required string AreaName { get; init; }
    public DateOnly Day { get; init; }

    [FormField("发布单位", MaxLength = 60)]
    public required string Issuer { get; init; }

    /// <summary>The issue time as typed. It orders the forecasts of one day, but never decides whether a forecast arrived in time.</summary>
    public DateTimeOffset IssuedAt { get; init; }
    public required string EnteredBy { get; init; }

    /// <summary>The wording as first entered, followed by each revision.</summary>
    public required IReadOnlyList<ForecastWording> Wordings { get; set; }
    public DateTimeOffset? WithdrawnAt { get; set; }
    public OfficialForecastState State { get; set; }
    public long Version { get; set; }

    /// <summary>Of the forecasts of one area and day, the one that was in force at an instant. Nothing done later changes the answer.</summary>
    public static OfficialForecast? FindInForce(IEnumerable<OfficialForecast> forecasts, DateTimeOffset at) =>
        forecasts.Where(each => each.Wordings[0].At <= at && !(each.WithdrawnAt <= at)).MaxBy(each => (each.IssuedAt, each.Wordings[0].At, each.Id));

    /// <returns>The line for its history.</returns>
    public string Revise(ForecastWording wording)
    {
        Wordings = [.. Wordings, wording];
        return $"订正为{wording.InWords()}；原为{Wordings[^2].InWords()}";
    }

    public InboxSummary DescribeForInbox() =>
        new(Type, "正式预报", $"{AreaName}{BeijingTime.InChinese(Day)}空气质量预报", Issuer, State.InChinese(), $"/official-forecasts/{Id}", []);
}

/// <summary>What an official forecast says.</summary>
/// <param name="At">When it was stored, by the server's clock.</param>
/// <param name="Low">AQI; both ends are null where only grades were forecast.</param>
/// <param name="Primary">Names of the 首要污染物.</param>
internal sealed record ForecastWording(
    DateTimeOffset At,
    int? Low,
    int? High,
    ForecastGrade Best,
    ForecastGrade Worst,
    IReadOnlyList<string> Primary,
    string Words
)
{
    public string FormatRange() => Low == High ? $"{Low}" : $"{Low}～{High}";

    public string FormatGrades() => Best.Level == Worst.Level ? Best.Name : $"{Best.Name.Replace("污染", "", StringComparison.Ordinal)}至{Worst.Name}";

    public string FormatPollutants() => string.Join('、', Primary);

    public string InWords() => FormatGrades() + (Low is null ? "" : $"，AQI {FormatRange()}") + (Primary.Count > 0 ? $"（{FormatPollutants()}）" : "");

    public bool HasSameContent(ForecastWording other) => InWords() == other.InWords() && Words == other.Words;
}
