using Qingjian.Hj212;
using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Ingestion.Gateway;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>An engineer names a flag that judging has not met, or one that a logger uses in the sense of another edition.</summary>
internal static class AddDeviceFlag
{
    internal sealed record Request(
        [FormField("数采仪MN", MaxLength = 32)] string Mn,
        [FormField("标记", MaxLength = FlagMeaning.MaxLength, Hint = "按报文填写，区分大小写")] string Flag
    );

    internal sealed record Added(string Id);

    public static async Task<Outcome<Added>> Handle(
        [Validated] Request request,
        MonitoringDb db,
        VisibleStations stations,
        Rulebook book,
        Workflow<DeviceFlag> workflow,
        CancellationToken ct
    )
    {
        if (stations.FindByMn(UserInput.Text(request.Mn)) is not { } station)
            return Refusal.OfField("flag-logger", "mn", "本辖区没有该MN的数采仪，请核对。");
        var flag = UserInput.Text(request.Flag);
        if (flag is [var letter])
            flag = DataFlags.Capital(letter).ToString();
        if (FindFlagName(FlagTable.Edition2017) is { } name && name == FindFlagName(FlagTable.Edition2025))
            return Refusal.OfField("flag-standard", "flag", $"“{flag}”在各版标准中均为“{name}”，不能另作登记；如设备使用有误，请要求企业改正。");
        if (await db.Set<DeviceFlag>().IgnoreQueryFilters().AnyAsync(each => each.Mn == station.Mn && each.Flag == flag, ct))
            return Refusal.OfField("flag-twice", "flag", "该数采仪的该标记已经在列表中，请打开后登记含义。");
        var row = DeviceFlag.Of(station, flag, db.Now);
        await workflow.Commit(row, workflow.BeginCreate(row, "add", $"添加标记“{flag}”", ct));
        return new Added(row.Id);

        string? FindFlagName(string edition) => book.FlagsOn(edition, db.Today)?.Flags.GetValueOrDefault(flag)?.Name;
    }
}
