using Qingjian.Hj212;
using Qingjian.Judgement.Limits;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>Why hour values are not judged; the reason that is easiest to fix comes first.</summary>
internal enum UnjudgedReason
{
    [Label("因子未登记", Tone.Near)]
    NoFactor,

    [Label("没有执行标准", Tone.Near)]
    NoStandard,

    [Label("标准起始日期晚于数据", Tone.Near)]
    StartsLater,

    [Label("没有限值", Tone.Near)]
    NoLimit,

    [Label("未绑定排放口", Tone.Near)]
    NoOutlet,

    /// <summary>Factor and limit are known by now.</summary>
    [Label("正在补判", Tone.Blue)]
    Waiting,
}

/// <summary>Hour values of one pollutant that arrived and were not judged. The row is deleted once they have been judged.</summary>
internal sealed class UnjudgedFactor
{
    // Flow, oxygen, temperature and the like, and the parts of NOx that are sent beside it: no standard is expected to limit them.
    private static readonly string[] ParameterCodes = ["w00000", "w01003", "w01009", "w01010", "w01014", "a00000", "a05001", "a19001", "a21003", "a21004"];
    private const string Blackness = "a01010";

    /// <summary>The outlet; or the logger, where it is bound to no outlet.</summary>
    public required string SubjectId { get; init; }

    /// <summary>HJ 212 code.</summary>
    public required string Code { get; init; }
    public DateOnly FirstDay { get; set; }
    public DateOnly LastDay { get; set; }
    public DateTimeOffset FoundAt { get; init; }

    /// <summary>Who said that they need no judging; null while they wait.</summary>
    public string? WaivedBy { get; set; }
    public string? WaivedWhy { get; set; }

    /// <summary>The waiver covers only past days: a later day that is not judged makes the row wait again.</summary>
    public bool PastOnly { get; set; }

    /// <summary>Whether somebody would expect the values of a code to be compared with a limit.</summary>
    public static bool IsPollutant(string code) => !IsParameter(code) && Pollutants.Find(code)?.Medium is Hj212.Medium.Water or Hj212.Medium.Air;

    /// <summary>Whether a code describes the state of the discharge.</summary>
    public static bool IsParameter(string code) => ParameterCodes.Contains(code) || (code.StartsWith("a01", StringComparison.Ordinal) && code != Blackness);

    /// <summary>Whether there is a limit for automatic data of a code.</summary>
    public static bool IsLimited(LimitSet limits, string code) => limits.Limits.Any(limit => limit.Pollutant == code && !limit.ManualOnly);
}

/// <summary>A code whose hour values came on a Beijing day and were not judged.</summary>
internal readonly record struct UnjudgedDay(string SubjectId, string Code, DateOnly Day);

/// <summary>Loggers that measure what flows into a works: they report for no outlet, and none of their values is judged.</summary>
internal interface IInletLoggers
{
    /// <summary>Their MNs.</summary>
    Task<List<string>> ListMns(CancellationToken ct);
}
