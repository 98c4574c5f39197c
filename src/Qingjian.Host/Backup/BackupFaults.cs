using Npgsql;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Host.Backup;

/// <summary>Describes backup faults for the page.</summary>
internal static class BackupFaults
{
    private const int MaxFaultsShown = 3,
        NoSpaceErrno = 28;

    public static string Describe(Exception fault) =>
        fault switch
        {
            UnauthorizedAccessException => $"没有权限（{fault.Message}）。请把目录和密钥文件交给运行清鉴的用户。",
            IOException when (fault.HResult & 0xFFFF) == NoSpaceErrno => "磁盘已满。请腾出空间或者换一块磁盘。",
            NpgsqlException postgres => PostgresFaults.Describe(postgres),
            _ => fault.Message,
        };

    /// <returns>Null if the report has no faults.</returns>
    public static string? Describe(IntegrityReport report) =>
        report.FaultCount == 0
            ? null
            : $"{report.FaultCount} 处不符：{string.Join("；", report.Faults.Take(MaxFaultsShown).Select(fault => $"{fault.Place} {fault.What}"))}";
}
