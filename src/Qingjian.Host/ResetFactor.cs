using Qingjian.Host.Backup;
using Qingjian.Registry;

namespace Qingjian.Host;

/// <summary>The command <c>reset-factor</c>: lets a security administrator in again who has lost his phone and his recovery codes.</summary>
internal static class ResetFactor
{
    public static async Task<int> Run(string userName, string[] settings)
    {
        await using var app = CommandSettings.Build(settings);
        var refusalText = await app.Services.GetRequiredService<MainDatabase>().HasTable("registry_policy_grace", CancellationToken.None)
            ? (await app.Services.ResetSecondFactor(userName, CancellationToken.None))?.Message
            : "本版本尚未打开过这些数据。请先启动清鉴，再重置动态码。";
        await (refusalText is null ? Console.Out : Console.Error).WriteLineAsync(refusalText ?? $"已重置 {userName} 的动态码。请本人用密码登录，重新设置。");
        return refusalText is null ? 0 : 1;
    }
}
