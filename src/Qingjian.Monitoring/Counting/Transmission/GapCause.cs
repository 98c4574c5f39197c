namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>What is known about an interval without hour values.</summary>
/// <param name="Registered">A logger in use is bound to the outlet.</param>
/// <param name="EverHeard">The logger has sent data at least once.</param>
/// <param name="SilentSince">Its line was silent over the interval since this moment (Beijing clock); null when it was not.</param>
/// <param name="Refused">Packets of it that were held in quarantine during the interval.</param>
/// <param name="RefusedFor">Word of the commonest refusal.</param>
/// <param name="Minutes">Minute values stored for the interval.</param>
/// <param name="Moments">Real-time values stored for the interval.</param>
internal sealed record GapEvidence(bool Registered, bool EverHeard, DateTime? SilentSince, int Refused, string? RefusedFor, int Minutes, int Moments)
{
    /// <summary>The start (Beijing clock) of the platform outage during which the first missing value was to be sent; null when there was no outage.</summary>
    public DateTime? OutageSince { get; init; }
}

/// <summary>Why hour values are missing, as far as the program can tell from its own records.</summary>
/// <param name="Code">not-registered, disabled, never-heard, outage, line-silent, refused, hours-not-sent, not-sent.</param>
/// <param name="Text">Chinese sentence with numbers.</param>
internal sealed record GapCause(string Code, string Text)
{
    /// <summary>The first cause that explains the interval.</summary>
    public static GapCause Of(GapEvidence evidence) =>
        evidence switch
        {
            { Registered: false } => new("not-registered", "该排放口当日没有绑定在用的数采仪"),
            { EverHeard: false } => new("never-heard", "数采仪从未联网"),
            { Refused: > 0 } => new(
                "refused",
                string.Create(CultureInfo.InvariantCulture, $"期间有{evidence.Refused}条报文未通过校验，进入隔离区（{evidence.RefusedFor}）")
            ),
            { OutageSince: { } since } => new("outage", $"平台中断：自{since:M月d日HH:mm}起平台无法接收报文，非企业原因，恢复后可以补传"),
            { SilentSince: { } since } => new("line-silent", $"链路中断：自{since:M月d日HH:mm}起未收到任何报文"),
            { Minutes: > 0 } => new(
                "hours-not-sent",
                string.Create(CultureInfo.InvariantCulture, $"链路正常，分钟数据已收到{evidence.Minutes}组，数采仪未上报小时数据")
            ),
            { Moments: > 0 } => new(
                "hours-not-sent",
                string.Create(CultureInfo.InvariantCulture, $"链路正常，实时数据已收到{evidence.Moments}组，数采仪未上报分钟和小时数据")
            ),
            _ => new("not-sent", "数采仪未上报，期间未收到任何数据"),
        };
}
