namespace Qingjian.Platform.Core.Storage;

/// <summary>Whether the data were restored from a backup and nobody has declared them the real system yet. The original may still be running, so until then
/// the program answers no logger, runs no job, sends nothing and takes no number.</summary>
public sealed class RestoredCopy
{
    private TaskCompletionSource? confirmation;

    /// <summary>The answer to every attempt to change something.</summary>
    public static Refusal Refusal { get; } =
        Refusal.Of("restored-copy", "本系统是从备份恢复的只读副本，本次操作未保存。如原系统已停用，请系统管理员在“备份”页面点击“确认为正式系统”。");

    /// <summary>Completes when the program may write, which for data that were not restored is at once.</summary>
    public Task Confirmed => confirmation?.Task ?? Task.CompletedTask;

    /// <summary>True until the restored copy is confirmed.</summary>
    public bool OnlyReads => !Confirmed.IsCompleted;

    /// <summary>Called at the start, before any service runs.</summary>
    public void MakeReadOnly() => confirmation = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Confirms the copy, so that all waiting work begins.</summary>
    public void Release() => confirmation?.TrySetResult();
}
