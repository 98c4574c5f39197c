using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Host.Backup;

/// <summary>The command <c>check</c>: checks the files, rows and log of an installation, which may be running, against what was signed.</summary>
internal static class CheckData
{
    public static async Task<int> Run(string[] settings)
    {
        await using var app = CommandSettings.Build(settings);
        if (app.Services.GetRequiredService<MainDatabase>() is var database && database.Damage.DetectDamage(database.Kind))
            throw new DataFolderException("数据库文件损坏。请从备份恢复，不要删除原文件。");
        var state = await app.Services.GetRequiredService<Migrations>().LoadState(CancellationToken.None);
        if (state.RanAt.Count == 0)
            throw new DataFolderException($"数据目录 {Path.GetFullPath(database.Folder)} 里没有数据。请用 --Storage:Folder 指出要核验的目录。");
        if (state.Waiting.Count + state.Foreign.Count > 0)
            throw new UnfitStoreException("数据是另一个版本的格式。请使用与数据对应的版本核验，或先用当前版本启动一次系统。");
        if (await RestoreMark.IsPending(database, CancellationToken.None))
            database.Restored.MakeReadOnly();
        await app.Services.LoadStoredSettings(CancellationToken.None);
        return PrintReport(await app.Services.GetRequiredService<CheckIntegrity>().Run(CancellationToken.None), Console.Out);
    }

    /// <returns>The exit code: 0 when all is as it was entered, otherwise 1.</returns>
    public static int PrintReport(IntegrityReport report, TextWriter output)
    {
        output.WriteLine(
            report.FaultCount > 0 ? $"发现 {report.FaultCount} 处不符"
            : report.Acknowledged.Count > 0 ? $"除已确认的 {report.Acknowledged.Count} 处损坏外，没有发现不符"
            : "完好"
        );
        output.WriteLine(
            "已核对："
                + (report.Entries > 0 ? $"{report.Entries} 条存证，" : "")
                + $"{report.Files} 个文件"
                + (report.Rows > 0 ? $"，{report.Rows} 行记录" : "")
        );
        foreach (var fault in report.Faults.Concat(report.Acknowledged.Select(known => known with { What = $"已确认：{known.What}" })))
        {
            output.WriteLine();
            output.WriteLine(fault.What);
            foreach (var (label, text) in new[] { ("位置", fault.Place), ("对象", fault.Subject), ("应为", fault.Expected), ("实为", fault.Found) })
                if (text is not null)
                    output.WriteLine($"  {label}：{text}");
        }
        return report.FaultCount == 0 ? 0 : 1;
    }
}
