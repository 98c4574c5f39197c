using Qingjian.Hj212;
using Qingjian.Judgement.Limits;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>Why hour values are not judged; what is easiest to mend comes first.</summary>
internal enum UnjudgedReason
{
    [Label("因子没有登记", Tone.Near)]
    NoFactor,

    [Label("没有执行标准", Tone.Near)]
    NoStandard,

    [Label("标准起始日期晚于数据", Tone.Near)]
    StartsLater,

    [Label("没有限值", Tone.Near)]
    NoLimit,

    [Label("没有绑定排放口", Tone.Near)]
    NoOutlet,

    /// <summary>Factor and limit are known by now.</summary>
    [Label("正在补判", Tone.Blue)]
    Waiting,
}

/// <summary>Hour values of one pollutant that came and were not judged. The row goes when they have been.</summary>
internal sealed class UnjudgedFactor
{
    // Flow, oxygen, temperature and the like, and the parts of NOx that are sent beside it: no standard is expected to limit them.
    private static readonly string[] Parameters = ["w00000", "w01003", "w01009", "w01010", "w01014", "a00000", "a05001", "a19001", "a21003", "a21004"];
    private const string Blackness = "a01010";

    /// <summary>The outlet; or the logger, where it speaks for none.</summary>
    public required string SubjectId { get; init; }

    /// <summary>HJ 212 code.</summary>
    public required string Code { get; init; }
    public DateOnly FirstDay { get; set; }
    public DateOnly LastDay { get; set; }
    public DateTimeOffset FoundAt { get; init; }

    /// <summary>Who said that they need no judging; null while they wait.</summary>
    public string? WaivedBy { get; set; }
    public string? WaivedWhy { get; set; }

    /// <summary>What was waived lay in the past: a later day that is not judged waits again.</summary>
    public bool PastOnly { get; set; }

    /// <summary>Whether somebody would expect the values of a code to be held against a limit.</summary>
    public static bool IsPollutant(string code) => !IsParameter(code) && Pollutants.Find(code)?.Medium is Hj212.Medium.Water or Hj212.Medium.Air;

    /// <summary>Whether a code tells of the state of the discharge.</summary>
    public static bool IsParameter(string code) => Parameters.Contains(code) || (code.StartsWith("a01", StringComparison.Ordinal) && code != Blackness);

    /// <summary>Whether the limits hold automatic data of a code to something.</summary>
    public static bool IsLimited(LimitSet limits, string code) => limits.Limits.Any(limit => limit.Pollutant == code && !limit.ManualOnly);
}

/// <summary>A code whose hour values came on a Beijing day and were not judged.</summary>
internal readonly record struct UnjudgedDay(string SubjectId, string Code, DateOnly Day);

/// <summary>Loggers that measure what flows into a works: they speak for no outlet, and nothing of them is judged.</summary>
internal interface IInletLoggers
{
    /// <summary>Their MNs.</summary>
    Task<List<string>> Mns(CancellationToken ct);
}
