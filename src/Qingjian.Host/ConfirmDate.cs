using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Clocks;

namespace Qingjian.Host;

/// <summary>The command <c>confirm-date</c>: ends the hold after a jump of the clock, also where nobody can sign in.</summary>
internal static class ConfirmDate
{
    public static async Task<int> Run(DateOnly today, string[] settings)
    {
        await using var app = CommandSettings.Build(settings);
        var refusalText = await app.Services.GetRequiredService<MainDatabase>().HasTable("platform_clock", CancellationToken.None)
            ? (await app.Services.ConfirmDate(today, CancellationToken.None))?.Message
            : "本版本尚未打开过这些数据。请先启动清鉴，再确认日期。";
        await (refusalText is null ? Console.Out : Console.Error).WriteLineAsync(refusalText ?? $"已确认今天是{BeijingTime.InChinese(today)}。");
        return refusalText is null ? 0 : 1;
    }
}
