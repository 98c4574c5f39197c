using System.ComponentModel;
using System.Diagnostics;

namespace Qingjian.Registry.Cameras;

/// <summary>A picture of a camera, or why there is none.</summary>
/// <param name="Reordered">It comes from a stream with B-frames.</param>
internal sealed record Still(byte[] Picture, string Fault, bool Reordered = false);

/// <summary>Takes one picture out of an RTSP stream with ffmpeg, where that is installed.</summary>
internal sealed class StreamFrames(IOptions<CameraOptions> options) : IDisposable
{
    public const string NoPicture = "视频流没有画面";

    /// <summary>The camera has just admitted the same account. ffmpeg knows no Digest but MD5, and answers only the last of several challenges.</summary>
    public const string NoLogin = "账号正确，但截图程序 ffmpeg 无法登录（不支持 SHA-256）；请填写截图地址，或在摄像机上将“RTSP 摘要算法”改为只用 MD5";
    private const string NoProgram = "服务器未安装 ffmpeg（5.0 以上），不能从视频流截图；请填写截图地址，或请系统管理员安装";

    // Pictures before the first key frame are incomplete. The three after it show whether there are B-frames.
    private const string Arguments =
        "-hide_banner -nostats -threads 1 -analyzeduration 1 -fpsprobesize 0 -max_pixels 36000000 -f concat -safe 0 -auto_convert 0 "
        + "-protocol_whitelist pipe,rtsp,rtp,tcp -i pipe:0 -vf select='key+gt(selected_n,0)',showinfo,select='eq(n,3)' "
        + "-frames:v 1 -q:v 3 -c:v mjpeg -f image2pipe pipe:1";

    private readonly SemaphoreSlim slots = new(4);

    /// <param name="source">From <see cref="CameraLine.Source"/>.</param>
    public async Task<Still> TakeFrame(string source, CancellationToken ct)
    {
        await slots.WaitAsync(ct);
        try
        {
            var start = new ProcessStartInfo(options.Value.Ffmpeg, Arguments.Split(' '))
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using var ffmpeg = Process.Start(start)!;
            return await Read(ffmpeg, source, ct);
        }
        catch (Exception fault) when (fault is Win32Exception or IOException)
        {
            return new([], NoProgram);
        }
        finally
        {
            slots.Release();
        }
    }

    public void Dispose() => slots.Dispose();

    private async Task<Still> Read(Process ffmpeg, string source, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(2 * options.Value.StreamSeconds));
        await using var ending = limit.Token.Register(ffmpeg.Kill);
        // The address holds the password, so it is passed as a play list: every user of the machine can read a command line.
        await ffmpeg.StandardInput.WriteAsync(
            $"ffconcat version 1.0\nfile '{source.Replace("'", "%27", StringComparison.Ordinal)}'\noption rtsp_transport tcp\n"
                + "option allowed_media_types video\noption analyzeduration 1\noption fpsprobesize 0\n"
        );
        ffmpeg.StandardInput.Close();
        var (picture, errors) = await ffmpeg.ReadAllBytesAsync(CancellationToken.None);
        ct.ThrowIfCancellationRequested();
        var log = Encoding.UTF8.GetString(errors);
        return picture is [0xFF, 0xD8, .., 0xFF, 0xD9] ? new(picture, "", Reordered: log.Contains(" type:B ", StringComparison.Ordinal))
            : log.Contains("unknown keyword", StringComparison.Ordinal) ? new([], NoProgram)
            : new([], log.Contains("failed: 401", StringComparison.Ordinal) ? NoLogin : NoPicture);
    }
}
