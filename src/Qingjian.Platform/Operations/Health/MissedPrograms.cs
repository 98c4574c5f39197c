using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>A program that has died cannot report, so the other programs of its cluster report it as missing.</summary>
internal sealed class MissedPrograms(ProcessHealth processHealth, PlatformDb db) : IHealthSource
{
    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        [
            .. from report in await processHealth.LoadOthers(db, ct)
            where report.Roles.Count > 0 && report.IsSilent(db.Now)
            select BuildSilentPart($"程序 {report.Machine}", HealthLevel.Faulty, report) with
            {
                OfHouse = true,
            },
        ];

    public static HealthPart BuildSilentPart(string name, HealthLevel state, ProgramReport last) =>
        new(name, state, "失去联系", $"最后一次报告运行状况的时间：{BeijingTime.ClockOf(last.At):yyyy-MM-dd HH:mm}。")
        {
            Advice = "请登录该服务器查看程序是否在运行。如属主动停用，请在系统健康中点击“不再使用”。",
        };
}
