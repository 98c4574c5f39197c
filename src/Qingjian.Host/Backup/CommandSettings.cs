using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Host.Backup;

/// <summary>How commands learn what was set on the page.</summary>
internal static class CommandSettings
{
    /// <summary>Builds the application without starting it or generating keys. A sealing key created by a command would belong to whoever runs the command, and
    /// the server might be unable to read it.</summary>
    public static WebApplication Build(string[] settings) => CompositionRoot.Build(settings, builder =>
        {
            builder.Services.PostConfigure<KeyManagementOptions>(keys => keys.AutoGenerateKeys = false);
            // Otherwise the framework would warn, in English, that it may not generate a key.
            builder.Logging.AddFilter("Microsoft.AspNetCore.DataProtection.KeyManagement.KeyRingProvider", LogLevel.None);
        });

    /// <summary>The settings of backups, the stored ones included.</summary>
    public static async Task<BackupOptions> LoadBackupOptions(WebApplication app)
    {
        await app.Services.LoadStoredSettings(CancellationToken.None);
        return BackupOptions.Of(app.Configuration);
    }

    /// <summary>Asks a person at a terminal for the key of an encrypted backup; null for any other backup, and in a script.</summary>
    public static BackupKey? AskKey(string backup)
    {
        if (Console.IsInputRedirected || Console.IsOutputRedirected || BackupLibrary.FingerprintAt(backup) is not { } fingerprint)
            return null;
        Console.Write($"这份备份是加密的。请输入或者粘贴编号为 {BackupOptions.NumberOf(fingerprint)} 的备份密钥（44 个字符，屏幕上只显示星号），再按回车：");
        return BackupKey.FromText("输入的密钥", HiddenInput.Read(() => Console.ReadKey(intercept: true), Console.Out));
    }
}
