using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>视频监控: the cameras of sources, their live pictures and their clips.</summary>
internal static class CamerasModule
{
    public static void AddCameras(this IServiceCollection services)
    {
        services
            .AddOptions<CameraOptions>()
            .BindChecked("Cameras")
            .Validate(
                cameras => cameras.IsValid,
                "Cameras:Networks 应为摄像机的地址（例如 10.0.0.5）或网段（例如 10.0.0.0/24），用逗号隔开，不能填写域名，也不能包括所有地址。"
            );
        services.AddSingleton<CameraLine>().AddSingleton<IStreams, CameraLine>().AddScoped<ICameras, WantPictures>();
        services.AddRecurring<WatchCameras>(TimeSpan.FromMinutes(5)).AddRecurring<TakePictures>(TimeSpan.FromSeconds(5));
        services.AddSetting<CameraOptions>(CameraSettings.Group);
        services
            .AddSingleton<StreamFrames>()
            .AddScoped<CameraStills>()
            .AddSingleton<RecordCameras.SentSettings>()
            .AddScoped<FindCameras>()
            .AddScoped<InspectCamera>();
        services.AddScoped<IInboxSource, CameraInbox>().AddMessageKind(WatchCameras.FaultKind, "摄像机异常");
        services.AddRecurring<RecordCameras>(TimeSpan.FromSeconds(30)).AddRecurring<TrimRecordings>(TimeSpan.FromMinutes(1));
        services.AddScoped<WantClips>().AddScoped<IClips, WantClips>().AddRecurring<CutClips>(TimeSpan.FromSeconds(15));
        services
            .AddAttachments<RegistryDb>(Permission.ReadDuty, (db, file) => db.Set<CameraPicture>().Where(row => row.FileId == file))
            .AddEnteredFiles("camera-clip", Permission.ReadDuty)
            .AddAttachments<RegistryDb>(Permission.ReadDuty, (db, file) => db.CameraClips.Where(row => row.FileId == file));
    }

    public static void MapCameras(this IEndpointRouteBuilder app, RouteGroupBuilder sources)
    {
        var cameras = app.MapGroup("/api/cameras").WithTags("sources");
        ShowCameras.Map(sources, cameras);
        ListCameras.Map(cameras);
        SetUpCameras.Map(cameras);
        PlayCamera.Map(cameras);
        ClipEndpoints.Map(cameras);
        CameraSettings.Map(app);
    }
}
