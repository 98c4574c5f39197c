namespace Qingjian.Host.Backup.Library;

/// <summary>A file of a library is missing, or not as it was written.</summary>
/// <param name="place">Its path in the library.</param>
/// <param name="what">The damage, described in Chinese.</param>
internal sealed class DamagedBackupException(string place, string what) : IOException($"备份中的 {place} {what}。请换一个恢复点，或者用第二存放处的备份。")
{
    public string Place => place;

    public string What => what;
}
