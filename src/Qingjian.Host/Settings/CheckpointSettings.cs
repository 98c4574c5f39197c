using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Settings;

/// <summary>The second folder for the evidence log's checkpoint, chosen on the settings page. While that folder is missing the log continues without it and the
/// health page reports this: if the program refused to start, the setting could not be fixed on the page.</summary>
internal sealed class CheckpointSettings(IOptions<LogOptions> options, MainDatabase database) : IHealthSource
{
    public static readonly SettingGroup Group = new("checkpoint", "存证检查点的第二存放处", "Evidence:SecondPlace");

    /// <param name="Folder">Empty while the checkpoint is kept in the data folder alone.</param>
    /// <param name="Away">The folder is currently missing.</param>
    internal sealed record View(SettingState State, string Folder, bool Away);

    internal sealed record NewPlace(
        long Version,
        [FormField("目录", Optional = true, Hint = "服务器另一块磁盘上的空目录；不填则不另存。", Example = "例如 /data/qingjian/checkpoint")] string Folder
    );

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/checkpoint", Show).Requires(Permission.ManageSettings).WithSummary("查看存证检查点的第二存放处");
        settings
            .MapPut("/checkpoint", Set)
            .Requires(Permission.ManageSettings)
            .WithMetadata(Reauthentication.ByPolicy)
            .WithSummary("设置存证检查点的第二存放处");
    }

    public Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<HealthPart>>(
            options.Value.ChosenPlaceOf(database) is { } place
                ?
                [
                    new HealthPart("存证检查点", HealthLevel.Sound, "另存第二处", $"最新的检查点另存在 {place}。")
                    {
                        Path = "/settings",
                        OfHouse = true,
                    }.WorsenIf(
                        !Directory.Exists(place),
                        HealthLevel.Faulty,
                        "该目录不存在，检查点目前仅保存在数据目录中。请挂载其所在的磁盘，或在系统设置中另选目录。"
                    ),
                ]
                : []
        );

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<LogOptions> options, MainDatabase database, CancellationToken ct)
    {
        var state = await settingsStore.LoadState(Group, ct);
        var chosen = options.Value.ChosenPlaceOf(database);
        return TypedResults.Ok(
            new View(
                state with
                {
                    FixedBy = state.FixedBy ?? (database.Shared ? "集群各台机器的配置文件中的 Evidence:SecondPlace" : null),
                },
                chosen ?? options.Value.SecondPlace ?? "",
                chosen is not null && !Directory.Exists(chosen)
            )
        );
    }

    private static async Task<Refusal?> Set(
        NewPlace request,
        SettingsStore settingsStore,
        FolderTrial trial,
        IOptions<LogOptions> options,
        MainDatabase database,
        CancellationToken ct
    )
    {
        if (await settingsStore.CheckChangeable(Group, request.Version, ct) is { } barred)
            return barred;
        if (database.Shared)
            return Refusal.Of("checkpoint-cluster", "集群的每台机器各有独立的第二存放处。请在各台机器的配置文件中设置。");
        if (UserInput.Text(request.Folder).Length == 0)
            return await settingsStore.Save(Group, new(request.Version, "不另存"), ct);
        if (!trial.TestFolder(request.Folder, "folder", 0).Try(out var place, out var why))
            return why;
        // The folder must be empty, because a checkpoint of another log would stop this log.
        if (place.Folder != options.Value.ChosenPlaceOf(database) && Directory.EnumerateFileSystemEntries(place.Folder).Any())
            return Refusal.OfField("checkpoint-folder-used", "folder", "该目录中已经有文件。请填写一个空目录，或在后面加一级新目录。");
        var change = new SettingChange(request.Version, place.Folder)
        {
            Values = { ["Evidence:ChosenPlace"] = place.Folder, ["Evidence:ChosenFor"] = trial.Data },
        };
        return await settingsStore.Save(Group, change, ct);
    }
}
