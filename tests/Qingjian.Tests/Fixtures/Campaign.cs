namespace Qingjian.Tests.Fixtures;

/// <summary>Campaigns are short, and long where <c>QINGJIAN_LONG</c> is set.</summary>
internal static class Campaign
{
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("QINGJIAN_LONG") is not null;

    public static int Size(int inShort, int inLong) => IsLong ? inLong : inShort;
}
