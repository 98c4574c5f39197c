using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>The step 排放口和数采仪 of the opening guide: of the outlets with a logger, how many send hours, and how many of those are judged.</summary>
internal sealed class OutletsOpening(ISources sources, IStations stations, IReadings readings, FindUnjudged find, TimeProvider clock) : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var (today, since) = (BeijingTime.DayOf(now), now.AddDays(-Marks.JudgeMarking.ConnectedDays));
        var loggers = (await sources.MonitoredOutlets(ct))
            .Select(outlet => (outlet.Id, Loggers: ListActiveLoggers(outlet.Id)))
            .Where(each => each.Loggers.Count > 0)
            .ToList();
        var connected = loggers.Where(each => each.Loggers.Exists(HasRecentHours)).Select(each => each.Id).ToHashSet();
        var unjudged = await find.ListOpen(division: null, ct);
        var judged = connected.Except(unjudged.Select(one => one.Id)).Count();

        List<OpeningLack> lacks = [.. unjudged.CountBy(one => one.Reason).OrderBy(each => each.Key).Select(each => DescribeLack(each.Key, each.Value))];
        if (loggers.Count == 0)
            lacks.Add(
                (await sources.AllOutlets(ct)).Count == 0
                    ? new("尚无排放口", "排放口及其执行标准决定判定所用的限值。", "导入排放口", "/sources/import?kind=outlets", Permission.EditSources)
                    : new(
                        "排放口尚无数采仪",
                        "登记设备标识MN后，平台方可接收其数据。",
                        "导入监测设备",
                        "/sources/import?kind=monitors",
                        Permission.ManageMonitors
                    )
            );
        else if (connected.Count < loggers.Count)
            lacks.Add(
                new(
                    $"{loggers.Count - connected.Count} 个排放口没有数据",
                    $"最近{Marks.JudgeMarking.ConnectedDays}天未收到小时值；请企业将数采仪的上传地址改为本平台，并核对MN和密码。",
                    "查看数采仪链路",
                    "/links",
                    Permission.ManageMonitors
                )
            );
        var summary = loggers.Count == 0 ? "" : $"{connected.Count} 个已联网，{judged} 个正常判定，{unjudged.Count} 个有数据未判定";
        var path = loggers.Count == 0 ? "/sources/import?kind=outlets" : "/readings/latest";
        return [new(OpeningStep.Outlets, judged, loggers.Count, "个排放口", summary, path, Permission.EditSources, lacks)];

        List<Station> ListActiveLoggers(string outlet) =>
            [
                .. stations
                    .ListForOutlet(outlet)
                    .Where(one => one.State == MonitorState.Active && one.Bindings.Any(b => b.OutletId == outlet && b.IsValidOn(today))),
            ];

        bool HasRecentHours(Station logger) => readings.FindLatest(logger.Mn, PeriodKind.Hour, since, now) is not null;
    }

    private static OpeningLack DescribeLack(UnjudgedReason reason, int count) =>
        new(
            $"{count} 个排放口的数据未判定：{reason.InChinese()}",
            "未判定的数据即使超标也不会下发督办；补齐以后，已经收到的小时值会自动补判。",
            reason == UnjudgedReason.Waiting ? "查看进度" : UnjudgedInbox.StepOf(reason),
            $"{ListUnjudged.OpenPath}&reason={new EnumParameter<UnjudgedReason>(reason)}",
            Permission.EditSources
        );
}
