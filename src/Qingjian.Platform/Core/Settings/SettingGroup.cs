using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Settings;

/// <summary>Settings that one form of the page 系统设置 stores together.</summary>
/// <param name="Id">The id of the group's row; it never changes.</param>
/// <param name="Title">In Chinese, for the audit log.</param>
/// <param name="Keys">Keys or sections of the configuration. When a file, a variable or a flag sets any of them, all stored values of the group are
/// ignored.</param>
public sealed record SettingGroup(string Id, string Title, params string[] Keys);

/// <summary>Where the values of a group come from.</summary>
/// <param name="Version">To be sent back with a change; zero while nothing is stored.</param>
/// <param name="FixedBy">The file, variable or flag that gives them, in words; null where the page may change them.</param>
/// <param name="Unreadable">Its stored secrets cannot be decrypted and have to be entered anew.</param>
public sealed record SettingState(long Version, string? FixedBy, string? ChangedBy, DateTimeOffset? ChangedAt, bool Unreadable)
{
    /// <summary>Whether somebody has made a choice, even the choice not to use the feature.</summary>
    public bool IsDecided() => Version > 0 || FixedBy is not null;
}

/// <summary>What is stored of one group: keys of the configuration with their values, as JSON.</summary>
internal sealed class SettingRow : IVersioned
{
    public required string Id { get; init; }
    public string Plain { get; set; } = "{}";

    [Encrypted("系统设置中的密钥", ByBox = true)]
    public string? SealedSecrets { get; set; }
    public string ChangedBy { get; set; } = "";
    public DateTimeOffset ChangedAt { get; set; }
    public long Version { get; set; }
}
