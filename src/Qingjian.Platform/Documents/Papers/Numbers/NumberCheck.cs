using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>Marks an agency that may have issued numbers that the restored data lack. The row stays until somebody has confirmed where the agency's series
/// continue.</summary>
public sealed class NumberCheck
{
    /// <summary>Id of the agency.</summary>
    public required string Id { get; init; }

    /// <summary>Its division, by which series are counted.</summary>
    public required string Division { get; init; }

    /// <summary>The instant up to which the data are complete.</summary>
    public DateTimeOffset BackupAt { get; init; }

    /// <summary>When they were restored.</summary>
    public DateTimeOffset RestoredAt { get; init; }

    internal string DescribeCause() => $"数据已从备份恢复，{BeijingTime.ClockOf(BackupAt):yyyy-MM-dd HH:mm} 以后发出的文书不在系统中";

    internal string GetPagePath() => $"/opening/agency?id={Id}&field=numbers";

    internal Refusal ToRefusal(Agency agency) =>
        Refusal.Of(
            "numbers-restored",
            $"{DescribeCause()}，现在编号可能重号。请安全管理员先在“机关信息和文号”中核对{agency.Name}已用的文号；此后办理的事项须补录。"
        ) with
        {
            Path = GetPagePath(),
        };
}
