using System.Text;
using System.Text.RegularExpressions;
using Qingjian.Hj212;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

/// <summary>A logger of HJ 212-2025 whose frames are put together and taken apart as text, without our reader and writer.</summary>
internal sealed class Logger2025(HostFixture host, string mn) : IDisposable
{
    public const string FirstKey = "0000000000000000";
    private static int sent;

    public TestLogger Line { get; } = host.Logger();
    public string Mn { get; set; } = mn;
    public string Password { get; set; } = "123456";

    private string Now => $"{Times.ToLocal(host.Clock.GetUtcNow()):yyyyMMddHHmmss}";
    public string Values => $"DataTime={Now};a21026-Rtd=21.5,a21026-Flag=N";

    /// <returns>Its QN.</returns>
    public string Send(int command, string area, string? key = null, int flag = 9)
    {
        var qn = $"{Now}{Interlocked.Increment(ref sent) % 1000:000}";
        var frame = Encoding.ASCII.GetBytes(GatewayBench.Frame($"QN={qn};ST=31;CN={command};PW={Password};MN={Mn};Flag={flag};CP=&&{area}&&"));
        if (key is not null)
            new Sm4Key(Encoding.ASCII.GetBytes(key)).Encrypt(AreaOf(frame));
        Line.Send(frame);
        return qn;
    }

    /// <summary>Sends a packet; the very next frame has to be this answer to it.</summary>
    public void Exchange(int command, string area, int answer, string? key = null, int flag = 9)
    {
        var qn = Send(command, area, key, flag);
        Line.Answer().ShouldBe(GatewayBench.Frame($"QN={qn};ST=91;CN={answer};PW={Password};MN={Mn};Flag={flag - 1};CP=&&&&"));
    }

    public void Report(string? key) => Exchange(2011, Values, 9014, key);

    /// <summary>Takes a 1014 that is encrypted with this key, and of whose new key no character is in plain text.</summary>
    public (string Qn, string Key) ReceiveKey(string under)
    {
        var frame = Line.Frame().ShouldNotBeNull();
        Encoding.Latin1.GetString(frame).ShouldNotContain("NewSK");
        new Sm4Key(Encoding.ASCII.GetBytes(under)).Decrypt(AreaOf(frame));
        var text = Encoding.ASCII.GetString(frame);
        var (qn, key) = (text[9..26], Regex.Match(text, "NewSK=([0-9A-Za-z]{16})").Groups[1].Value);
        text.ShouldBe(GatewayBench.Frame($"QN={qn};ST=31;CN=1014;PW={Password};MN={Mn};Flag=9;CP=&&NewSK={key};SKCreateTime={Now}000&&"));
        return (qn, key);
    }

    /// <summary>Takes a plain request, which has to end like this after its QN.</summary>
    public string Receive(string rest)
    {
        var text = Line.Answer().ShouldNotBeNull();
        text.ShouldBe(GatewayBench.Frame($"QN={text[9..26]};{rest}"));
        return text[9..26];
    }

    /// <summary>Answers a request with 9011 and 9012.</summary>
    public void Execute(string qn, int result = 1)
    {
        Line.Send(GatewayBench.Frame($"QN={qn};ST=91;CN=9011;PW={Password};MN={Mn};Flag=8;CP=&&QnRtn=1&&"));
        Line.Send(GatewayBench.Frame($"QN={qn};ST=91;CN=9012;PW={Password};MN={Mn};Flag=8;CP=&&ExeRtn={result}&&"));
    }

    public static Span<byte> AreaOf(byte[] frame) => frame.AsSpan()[(frame.AsSpan().IndexOf("CP=&&"u8) + 5)..^8];

    public void Dispose() => Line.Dispose();
}
