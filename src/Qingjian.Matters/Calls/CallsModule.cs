using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Calls;

/// <summary>Video calls from an officer's phone to the command centre, and the clips that are saved of them.</summary>
internal static class CallsModule
{
    /// <summary>Topic of live signals.</summary>
    public const string Topic = "video-calls";

    public static IServiceCollection AddCalls(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddScoped<VideoCalls>()
            .AddScoped<IRecordAnnexSource, CallsOfRecord>()
            .AddRecurring<WatchCalls>(TimeSpan.FromSeconds(30))
            .AddRecurring<KeepCallClips>(TimeSpan.FromSeconds(30))
            .AddAttachments<MattersDb>(Permission.ReadCases, (db, file) =>
                db.Set<CallClip>().Where(clip => clip.FileId == file && db.Tasks.Any(task => task.Id == clip.TaskId))
            );

    public static void MapCalls(this IEndpointRouteBuilder app)
    {
        var calls = app.MapGroup("/api/tasks/{id}/video-calls").WithTags("outings");
        ReadCalls.Map(calls);
        StartCall.Map(calls);
        AnswerCall.Map(calls);
        RelayCall.Map(calls);
        MarkMoment.Map(calls);
        DescribeCallMark.Map(calls);
        EndCall.Map(calls);
        ListIncomingCalls.Map(app.MapGroup("/api/video-calls").WithTags("outings"));
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<VideoCall>();
        model.Entity<CallMark>();
        model.Entity<CallClip>();
    }
}
