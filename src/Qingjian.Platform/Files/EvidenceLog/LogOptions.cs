using System.ComponentModel.DataAnnotations;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The evidence log (configuration section <c>Evidence</c>).</summary>
public sealed class LogOptions
{
    /// <summary>Name of this installation's log, preferably its address: <c>env.example.gov.cn/qingjian/evidence</c>. Read once, when the log is created; a log
    /// cannot change its name.</summary>
    [Required, RegularExpression(@"^[A-Za-z0-9.:_/-]{3,120}$", ErrorMessage = "Evidence:Origin 只能用字母、数字和 . : _ / -，3 至 120 位。")]
    public string Origin { get; set; } = "qingjian.localhost/evidence";

    /// <summary>A second folder that stores the last signed checkpoint, best on another disk; by default beside the log in the data folder.</summary>
    public string? SecondPlace { get; set; }

    /// <summary>The longest time between a new entry and the next checkpoint.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan CheckpointEvery { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>Keeps a second tree in SM3 over the same entries, whose checkpoints are signed with SM2 too.</summary>
    public bool Sm3 { get; set; }

    /// <summary>The second place that was chosen on the page.</summary>
    public string? ChosenPlace { get; set; }

    /// <summary>The data folder for which the second place was chosen. A copy of the data in another folder must not write there too.</summary>
    public string? ChosenFor { get; set; }

    /// <summary><see cref="ChosenPlace"/> if it belongs to this installation, whether or not it exists now; otherwise null.</summary>
    public string? ChosenPlaceOf(MainDatabase database) =>
        ChosenFor == Path.TrimEndingDirectorySeparator(Path.GetFullPath(database.Folder)) && !database.Shared ? ChosenPlace : null;

    /// <summary>The second place that is set in the file or on the page; null where it is the default one.</summary>
    public string? GivenPlaceOf(MainDatabase database) =>
        SecondPlace is { Length: > 0 } place ? place
        : ChosenPlaceOf(database) is { } chosen && Directory.Exists(chosen) ? chosen
        : null;

    // The configured place belongs to the original installation until a restored copy is declared the real system.
    internal string SecondPlaceOf(MainDatabase database) =>
        (database.Restored.OnlyReads ? null : GivenPlaceOf(database)) ?? Path.Combine(database.Folder, "evidence-second");
}
