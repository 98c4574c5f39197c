using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Recordings;

/// <summary>音像记录: files of body cameras and drones beside inspection records.</summary>
internal static class RecordingsModule
{
    public static IServiceCollection AddRecordings(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddSingleton<RecordingLaw>()
            .AddScoped<IRecordAnnexSource, RecordingAnnex>()
            .AddScoped<IInboxSource, RecordingInbox>()
            .AddAttachments<MattersDb>(Permission.ReadClues, (db, file) => db.Set<Recording>().Where(row => row.FileId == file));

    public static void MapRecordings(this IEndpointRouteBuilder app)
    {
        var recordRoutes = app.MapGroup("/api/inspections/{id}/recordings").WithTags("recordings");
        ReadRecordings.Map(recordRoutes);
        SendRecordingPart.Map(recordRoutes);
        AddRecording.Map(recordRoutes);
        DescribeRecording.Map(recordRoutes);
        WithdrawRecording.Map(recordRoutes);
        ExplainRecording.Map(recordRoutes);
        var recordings = app.MapGroup("/api/recordings").WithTags("recordings");
        ListRecordings.Map(recordings);
        FilmedShare.Map(recordings);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Recording>();
        model.Entity<RecordingNote>();
    }
}
