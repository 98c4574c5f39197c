using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Host.Settings;

/// <summary>备份 on the page 系统设置. Backups set up here are always encrypted. A new key is shown once and takes effect only when it is submitted with the form, so
/// nothing is encrypted with a key that nobody has seen.</summary>
internal static class BackupSettings
{
    // Folders and key are separate groups, so that a key file configured by the operator does not prevent choosing the folder on the page.
    public static readonly SettingGroup FoldersGroup = new("backup", "备份目录", "Backup:Folder", "Backup:SecondFolder"),
        KeyGroup = new("backup-key", "备份密钥", "Backup:Key", "Backup:Secret");

    /// <param name="BesideData">All backup folders are on the same file system as the data.</param>
    /// <param name="Proposed">A suggested folder that is writable without further setup.</param>
    /// <param name="KeyNumber">Identifies the stored key; null if none is stored.</param>
    internal sealed record View(
        SettingState State,
        string Folder,
        string SecondFolder,
        bool BesideData,
        string Proposed,
        SettingState KeyState,
        string? KeyNumber
    );

    /// <param name="SecondFolder">Empty for none.</param>
    internal sealed record NewFolders(long Version, string Folder, string? SecondFolder = null);

    internal sealed record OneFolder(string Folder);

    /// <param name="Key">44 characters.</param>
    internal sealed record MadeKey(string Key, string Number);

    /// <param name="Key">The key exactly as it was generated.</param>
    internal sealed record KeptKey(long Version, string Key);

    public static void Map(RouteGroupBuilder settings)
    {
        var backup = settings.MapGroup("/backup");
        backup.MapGet("/", Show).Requires(Permission.ManageSettings).WithSummary("查看备份设置");
        backup.MapPut("/", SetFolders).Requires(Permission.ManageSettings).WithMetadata(Reauthentication.ByPolicy).WithSummary("设置备份目录");
        backup.MapPost("/try", TryFolder).Requires(Permission.ManageSettings).WithSummary("试写备份目录");
        backup.MapPost("/key", MakeKey).Requires(Permission.ManageSettings).WithSummary("生成备份密钥，尚不启用");
        backup.MapPut("/key", UseKey).Requires(Permission.ManageSettings).WithMetadata(Reauthentication.ByPolicy).WithSummary("启用已经保管好的备份密钥");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, FolderTrial trial, IOptions<BackupOptions> options, CancellationToken ct)
    {
        var (folders, key) = (await settingsStore.LoadState(FoldersGroup, ct), await settingsStore.LoadState(KeyGroup, ct));
        var current = options.Value;
        string[] places = [current.Folder ?? "", current.SecondFolder ?? ""];
        var onDataDisk = places[0].Length > 0 && places.Where(place => place.Length > 0).All(trial.IsBesideData);
        return TypedResults.Ok(new View(folders, places[0], places[1], onDataDisk, trial.Proposed, key, current.KeyNumber));
    }

    private static async Task<Outcome<FolderTrial.Passed>> TryFolder(OneFolder request, FolderTrial trial, AuditTrail auditTrail, CancellationToken ct)
    {
        if (!trial.TestFolder(request.Folder, "folder", 0).Try(out var passed, out var why))
            return why;
        await auditTrail.Record(new AuditRecord("setting.try", "setting", FoldersGroup.Id, $"试写目录：{passed.Folder}"), ct);
        return passed;
    }

    private static async Task<Refusal?> SetFolders(
        NewFolders request,
        SettingsStore settingsStore,
        FolderTrial trial,
        IOptions<BackupOptions> options,
        CancellationToken ct
    )
    {
        if (await settingsStore.CheckChangeable(FoldersGroup, request.Version, ct) is { } barred)
            return barred;
        if (options.Value.CurrentKey() is null)
            return Refusal.OfField("backup-key-unset", "key", "请先生成并保管好备份密钥。");
        var neededBytes = Disk.SizeOf(trial.Data);
        if (!trial.TestFolder(request.Folder, "folder", request.Folder == options.Value.Folder ? 0 : neededBytes).Try(out var first, out var why))
            return why;
        if (UserInput.Text(request.SecondFolder).Length == 0)
            return await settingsStore.Save(FoldersGroup, new(request.Version, first.Folder) { Values = { ["Backup:Folder"] = first.Folder } }, ct);
        if (
            !trial
                .TestFolder(request.SecondFolder, "secondFolder", request.SecondFolder == options.Value.SecondFolder ? 0 : neededBytes)
                .Try(out var second, out why)
        )
            return why;
        if (FolderTrial.AreOverlapping(first.Folder, second.Folder))
            return Refusal.OfField("folder-same", "secondFolder", "第二存放处不能和备份目录相同，也不能互相包含。请选择另一块磁盘上的目录。");
        var change = new SettingChange(request.Version, $"{first.Folder}，第二存放处 {second.Folder}")
        {
            Values = { ["Backup:Folder"] = first.Folder, ["Backup:SecondFolder"] = second.Folder },
        };
        return await settingsStore.Save(FoldersGroup, change, ct);
    }

    private static async Task<Ok<MadeKey>> MakeKey(AuditTrail auditTrail, CancellationToken ct)
    {
        var key = BackupKey.Generate();
        await auditTrail.Record(new AuditRecord("backup.key", "setting", KeyGroup.Id, $"生成备份密钥，编号 {GetKeyNumber(key)}"), ct);
        return TypedResults.Ok(new MadeKey(key, GetKeyNumber(key)));
    }

    private static async Task<Refusal?> UseKey(KeptKey request, SettingsStore settingsStore, CancellationToken ct)
    {
        if (BackupKey.Parse(request.Key) is null)
            return Refusal.OfField("backup-key-unfit", "key", "备份密钥应当是 44 个字符。请重新生成。");
        var change = new SettingChange(request.Version, $"启用编号 {GetKeyNumber(request.Key)}")
        {
            Values = { ["Backup:KeyNumber"] = GetKeyNumber(request.Key) },
            Secrets = { ["Backup:Secret"] = request.Key },
        };
        return await settingsStore.Save(KeyGroup, change, ct);
    }

    private static string GetKeyNumber(string key) => BackupOptions.NumberOf(Envelope.Of(BackupKey.FromText("备份密钥", key)).Fingerprint!);
}
