using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.PublicUpload;

/// <summary>Checks, before a form with files is read, that the disk has room for it above the reserve and that an anonymous upload is within the day's
/// budget.</summary>
internal static class UploadRoom
{
    private const string ComplaintReceivedText = "投诉已经收到，照常办理。请保留原件，";

    /// <summary>Whether a route takes files.</summary>
    public static bool TakesFiles(Endpoint? endpoint) =>
        endpoint?.Metadata.GetMetadata<IAcceptsMetadata>()?.ContentTypes.Contains("multipart/form-data") == true;

    public static async Task Guard(HttpContext http, RequestDelegate next)
    {
        if (!TakesFiles(http.GetEndpoint()))
        {
            await next(http);
            return;
        }
        var isAnonymous = http.GetEndpoint()!.Metadata.GetMetadata<AccessRule>()?.Permission is null;
        var (length, reserves) = (http.Request.ContentLength ?? 0, isAnonymous ? DiskReserve.TimesForStrangers : 1);
        // The form is buffered in a temporary file until it is stored.
        var hasRoom =
            DiskReserve.HasRoom(http.RequestServices.GetRequiredService<MainDatabase>().Folder, length, reserves)
            && DiskReserve.HasRoom(Path.GetTempPath(), length);
        if (!hasRoom)
            await BodyLimits.Refuse(http, isAnonymous ? RefuseDiskFull() : Problems.DiskReserved);
        else if (isAnonymous)
            await RunWithinBudget(http, next);
        else
            await next(http);
    }

    private static async Task RunWithinBudget(HttpContext http, RequestDelegate next)
    {
        var (budget, limit) = (
            http.RequestServices.GetRequiredService<PublicUploadBudget>(),
            http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>()
        );
        var max = limit.MaxRequestBodySize ?? FileKinds.MaxBytes;
        if (await budget.TryClaim(http.Connection.RemoteIpAddress, http.Request.ContentLength, max, http.RequestAborted) is not { } claim)
        {
            await BodyLimits.Refuse(http, RefuseOverBudget());
            return;
        }
        try
        {
            limit.MaxRequestBodySize = claim.Bytes;
            await next(http);
            if (http.Response is { StatusCode: StatusCodes.Status413PayloadTooLarge, HasStarted: false } && claim.Bytes < max)
                await RefuseOverBudget().ExecuteAsync(http);
        }
        finally
        {
            await budget.Settle(claim, http.RequestServices.GetRequiredService<PublicUploads>().Noted);
        }
    }

    private static Refusal RefuseOverBudget() =>
        Refusal.Of("upload-budget", $"今日接收的照片和录像已达上限，该文件未能上传。{ComplaintReceivedText}明天凭查询码补传。").WithStatus(429);

    private static Refusal RefuseDiskFull() =>
        Refusal.Of("disk-full", $"暂时无法接收照片和录像，该文件未能上传。{ComplaintReceivedText}几天后凭查询码补传。").WithStatus(507);
}
