namespace Qingjian.Host.Backup;

/// <summary>The command <c>can-undo</c>: whether the previous version can open the data as they are, or as the first start of this version will leave
/// them.</summary>
internal static class CanUndo
{
    public static async Task<int> Run(string[] settings)
    {
        await using var app = CompositionRoot.Build(settings);
        var database = app.Services.GetRequiredService<MainDatabase>();
        var (can, sentence) = Judge(
            ProgramVersions.Current,
            ProgramVersions.Read(database.Folder),
            await app.Services.GetRequiredService<Migrations>().LoadState(CancellationToken.None),
            database.Shared
        );
        Console.WriteLine(sentence);
        return can ? 0 : 1;
    }

    /// <param name="program">The version of the running program.</param>
    /// <param name="versions">The versions that have worked on the data.</param>
    /// <param name="state">The migration state of the data, as the running version sees it.</param>
    /// <param name="shared">Other machines work on the data too.</param>
    internal static (bool Can, string Sentence) Judge(string program, IReadOnlyList<ProgramVersions.Line> versions, MigrationState state, bool shared)
    {
        if (state.RanAt.Count == 0)
            return (true, "这里还没有数据，没有可以撤销的升级。");
        if (state.Foreign.Count > 0)
            return (false, $"不能：更新的版本已经改变数据格式（{SummariseMigrations(state.Foreign)}），{program} 打不开。要退回，只能恢复升级之前的备份。");
        var last = versions is [.., var newest] ? newest : null;
        var earlier = versions.LastOrDefault(line => line.Version != program);
        var previousVersion = earlier?.Version ?? "原来的版本";
        if (state.Waiting.Count > 0 && last?.Version == program)
            return (
                false,
                $"不能：{program} 已经开始改变数据格式，还有 {state.Waiting.Count} 处没有做完。请再启动它做完；要退回 {previousVersion}，请恢复升级之前的备份。"
            );
        if (state.Waiting.Count > 0)
            return (
                false,
                $"不能：{program} 第一次启动就会改变数据格式（{SummariseMigrations(state.Waiting)}），之后 {previousVersion} 打不开。请先备份，要退回时恢复这份备份。"
            );
        if (last is null || last.Version != program)
            return (true, $"能：{program} 不改变数据格式，随时可以装回 {previousVersion}。");

        // Compares migration counts where they are known, because in a cluster another machine may have migrated before this one started.
        var changes = state.RanAt.Count - earlier?.Migrations ?? state.RanAt.Count(at => at >= last.Since);
        if (changes == state.RanAt.Count)
            return (true, $"这些数据由 {program} 建立，没有可以撤销的升级。");
        if (shared && earlier is null && changes == 0)
            return (false, $"无法判断：这个数据目录只运行过 {program}，不知道集群此前的版本。请在升级之前就在运行的机器上再问；如从未升级过，不需要退回。");
        var day = BeijingTime.DayOf(last.Since);
        return changes <= 0
            ? (true, $"能：{day:yyyy-MM-dd} 升级到 {program} 没有改变数据格式，可以直接装回 {previousVersion}。")
            : (false, $"不能：{day:yyyy-MM-dd} 升级到 {program} 改变了数据格式（{changes} 处），{previousVersion} 打不开。要退回，只能恢复升级之前的备份。");
    }

    private static string SummariseMigrations(IReadOnlyList<string> migrations) =>
        migrations.Count <= 3 ? string.Join('、', migrations) : $"{string.Join('、', migrations.Take(3))} 等 {migrations.Count} 处";
}
