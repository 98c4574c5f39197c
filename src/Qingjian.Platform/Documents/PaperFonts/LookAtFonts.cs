using Qingjian.Platform.Cluster;
using Qingjian.Platform.Papers;
using Qingjian.Platform.Schedule;

namespace Qingjian.Platform.PaperFonts;

/// <summary>Looks from the start on whether this machine can print Chinese, so that nobody has to find out with a paper in hand.</summary>
[Job("检查中文字体", InEach = NodeRoles.Web | NodeRoles.Worker, StoresNothing = true)]
internal sealed class LookAtFonts(PaperFaces faces) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromHours(1);

    public Task Run(CancellationToken ct) => PdfConverter.Program() is null ? Task.CompletedTask : faces.Look(ct);
}
