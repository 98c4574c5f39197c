using System.Text.Json.Serialization;

namespace Qingjian.Monitoring.Supervision.Latest;

/// <summary>How an outlet stands by its latest values, the gravest first; <see cref="Unjudged"/> ranks after <see cref="Near"/>.</summary>
internal enum LatestState
{
    /// <summary>A value is above its limit. The verdict decides whether that is a violation: for waste water and incinerators only the day counts.</summary>
    [Label("高于限值", Tone.Bad)]
    Over,

    /// <summary>A value has come to four fifths of its limit.</summary>
    [Label("接近", Tone.Near)]
    Near,

    /// <summary>What was due has not come.</summary>
    [Label("缺失", Tone.Paused)]
    Missing,

    /// <summary>Values came that do not count: marked by the enterprise, flagged by the logger, or invalid. Other factors may count.</summary>
    [Label("标记或无效", Tone.Blue)]
    Marked,

    [Label("正常", Tone.Good)]
    Normal,

    /// <summary>Values arrived, but no limit for this kind of period is known to compare them with.</summary>
    [Label("无限值")]
    NoLimit,

    [Label("停产")]
    Stopped,

    /// <summary>A pollutant came that nobody judges, so nobody can say that the outlet is within its limits.</summary>
    [Label("未判定", Tone.Near)]
    Unjudged,
}

/// <summary>The newest value of one factor.</summary>
/// <param name="Code">HJ 212 code.</param>
/// <param name="Value">In the unit of the station; null when the factor was not sent.</param>
/// <param name="Lower">Lower bound, for pH and its like.</param>
/// <param name="Limit">The limit that it is compared with, in the same unit; null where none binds.</param>
/// <param name="Share">How near to the limit: 1 at the bound; null when the value does not count.</param>
/// <param name="Word">Why it does not count: 校准, 标记无效 …</param>
internal sealed record LatestValue(string Code, decimal? Value, decimal? Lower, decimal? Limit, decimal? Share, string? Word);

/// <summary>An outlet with its newest values.</summary>
/// <param name="Id">Outlet.</param>
/// <param name="Code">DA or DW and digits.</param>
/// <param name="At">Beginning of the period, or the moment, of its newest values; null when none came in the time the curve goes over.</param>
/// <param name="Worst">The factor nearest to its limit, whose curve is drawn.</param>
/// <param name="Values">Factors with a limit first, in the order of the outlet's page.</param>
/// <param name="Curve">Values of <paramref name="Worst"/>, the oldest first, one for each period; null where none counts.</param>
/// <param name="Note">Why there are no data, Chinese.</param>
/// <param name="OrderId">The latest supervision order on the outlet that is still open.</param>
internal sealed record LatestRow(
    string Id,
    string Code,
    string Name,
    string EnterpriseId,
    string EnterpriseName,
    string IndustryName,
    string Division,
    Medium Medium,
    LatestState State,
    DateTimeOffset? At,
    string? Worst,
    IReadOnlyList<LatestValue> Values,
    IEnumerable<decimal?> Curve,
    string? Note,
    string? OrderId
)
{
    /// <summary>Whether something came for each period of the curve, counting or not.</summary>
    [JsonIgnore]
    public IReadOnlyList<bool> Came { get; init; } = [];

    /// <summary>The values of <see cref="At"/>, also where a later period is missing. Read for one enterprise, they say which of them do not count.</summary>
    [JsonIgnore]
    public IReadOnlyList<LatestValue> Newest { get; init; } = [];

    /// <summary>The newest value and the curve of any factor.</summary>
    [JsonIgnore]
    public Func<string, (LatestValue? Now, IEnumerable<decimal?> Curve)> Follow { get; init; } = _ => (null, []);

    [JsonIgnore]
    public double? Longitude { get; init; }

    [JsonIgnore]
    public double? Latitude { get; init; }

    /// <summary>Whether its values arrived, count and exceed no limit.</summary>
    [JsonIgnore]
    public bool IsWithin => State is LatestState.Normal or LatestState.Near;

    /// <summary>The value of a factor, or null.</summary>
    public LatestValue? FindValue(string? code) => Values.FirstOrDefault(value => value.Code == code);
}
