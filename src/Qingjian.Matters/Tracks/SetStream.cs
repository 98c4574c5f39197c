using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>Gives a task the address of its stream, or takes it away. The address is probed at once.</summary>
internal static class SetStream
{
    /// <param name="Version">Version of the stream that the page showed; 0 where there was none.</param>
    /// <param name="Address">Empty takes the stream away.</param>
    internal sealed record Request(
        long Version,
        [FormField("视频地址", Optional = true, MaxLength = 500, Hint = "本单位视频平台给出的rtsp、http或https地址，不带账号和密码；留空即撤下")]
            string? Address = null
    );

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/{id}/stream", Handle).Requires(Permission.WatchCrews).WithSummary("设置任务的视频地址");

    private static async Task<Refusal?> Handle(
        string id,
        Request request,
        MattersDb db,
        CrewAccess outing,
        Workflow<FieldTask> workflow,
        IStreams streams,
        LiveSignals live,
        CancellationToken ct
    )
    {
        var (task, problem) = await outing.CheckAccess(id, "stream", OutingSide.Headquarters, ct);
        if (problem is not null)
            return problem;
        var stream = await db.Set<TaskStream>().FirstOrDefaultAsync(each => each.TaskId == id, ct);
        if ((stream?.Version ?? 0) != request.Version)
            return Refusal.ChangedByOther;
        var addressText = UserInput.Text(request.Address);
        if (addressText.Length == 0 && stream is not null)
        {
            db.Remove(stream);
            return await CommitChange("撤下现场视频");
        }
        if (!TaskTime.OutStates.Contains(task.State))
            return Refusal.Of("outing-over", $"任务现在是“{task.State.InChinese()}”，无人员外出检查，不能登记视频。");
        if (FormFields.Validate(request) is { } refusal)
            return refusal;
        if (
            !Uri.TryCreate(addressText, UriKind.Absolute, out var address)
            || address is not { Scheme: "rtsp" or "http" or "https", UserInfo: "", Host.Length: > 0 }
        )
            return Refusal.OfField("stream-address", "address", "视频地址应以rtsp://、http://或https://开头，不带账号和密码。");
        stream ??= db.Add(new TaskStream { TaskId = id, Address = address.AbsoluteUri }).Entity;
        (stream.Address, stream.State, stream.Fault, stream.Since) = (address.AbsoluteUri, StreamState.Unprobed, "", db.Now);
        stream.ApplyProbe(await streams.CheckReachable(stream.Address, ct), db.Now);
        return await CommitChange($"登记现场视频：{stream.DescribeState()}");

        async Task<Refusal?> CommitChange(string line)
        {
            await workflow.Commit(task, workflow.BeginChange(task, "stream", line, ct));
            live.Raise(TracksModule.Topic);
            return null;
        }
    }
}
