using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Enrolling;

/// <summary>An engineer says which registered logger the applicant is. The gateway that holds its connection then sends the MN.</summary>
internal sealed class AssignMn(MonitoringDb db, IStations stations, VisibleStations visible, LinkBoard links) : EntityAction<LoggerEnrolment, AssignMn.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("MN", MaxLength = 40, Optional = true, Hint = "须是档案中已登记的数采仪。不填则使用平台生成的 MN；更换设备时填原来的 MN，数据可以接续。")]
            string? Mn = null
    ) : IRequest;

    public override Task<Refusal?> Guard(LoggerEnrolment entity, UnitOfWork work) => Task.FromResult(CheckOwnArea(entity, stations, visible));

    public static Refusal? CheckOwnArea(LoggerEnrolment entity, IStations stations, VisibleStations visible) =>
        entity.Mn is { } mn && stations.Find(mn) is { } station && !visible.MaySee(station)
            ? Refusal.OfCaller("enrolment-foreign", "该数采仪已由其他地区受理，请联系该地区的工程师。")
            : null;

    public override async Task<Refusal?> Execute(LoggerEnrolment entity, Request request, UnitOfWork work)
    {
        var mn = string.IsNullOrWhiteSpace(request.Mn) ? entity.Mn ?? entity.ProposedMn : request.Mn.Trim();
        if (visible.FindByMn(mn) is not { State: MonitorState.Active } station)
            return Refusal.OfField("enrolment-unregistered", "mn", $"本辖区没有 MN 为 {mn} 的在用数采仪。请先登记或导入，再同意申请。");
        if (
            await db.Set<LoggerEnrolment>()
                .AnyAsync(other => other.Mn == station.Mn && other.State == LoggerEnrolmentState.Assigned && other.Id != entity.Id, work.Cancellation)
        )
            return Refusal.OfField("enrolment-taken", "mn", "该 MN 已分配给另一份入网申请，请先改正该申请。");
        if (entity.Mn != station.Mn && work.Now - links.Find(station.Mn)?.LastPacketAt < TimeSpan.FromMinutes(10))
            return Refusal.OfField("enrolment-taken", "mn", "十分钟内仍有设备使用该 MN 上报。请核对 MN；如更换设备，请等待旧设备停止上报十分钟。");
        entity.Assign(station.Mn);
        work.AddHistory($"同意入网，MN 为 {station.Mn}");
        return null;
    }
}
