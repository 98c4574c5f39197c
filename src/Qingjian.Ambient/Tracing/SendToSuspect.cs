using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>发起任务: sends officers to a suspect. The report's digest goes into the evidence log, and the report is frozen.</summary>
internal sealed class SendToSuspect(IQuickResponse response) : EntityAction<SourceTrace, SendToSuspect.Request>
{
    internal sealed record Request(long Version, string EnterpriseId) : IRequest;

    public override async Task<Refusal?> Execute(SourceTrace entity, Request request, UnitOfWork work)
    {
        if (ReadTrace.FilterVisible(entity.Report.Suspects, work.Caller).Find(each => each.EnterpriseId == request.EnterpriseId) is not { } suspect)
            return Refusal.Of("tracing-suspect", "该企业不在您可查看的嫌疑源中，请刷新后重新选择。");
        var origin = entity.OriginOf(suspect.EnterpriseId);
        if (
            entity.Visited.Contains(suspect.EnterpriseId)
            && (await response.FindStandings([origin], work.Cancellation)).GetValueOrDefault(origin) is not { CalledOff: true }
        )
            return Refusal.Of("tracing-visited", "已经对该企业发起了任务，请打开该任务。");
        var element = entity.Report.Medium is Medium.Air ? "air" : "water";
        var call = new ResponseCall(origin, suspect.EnterpriseId, "auto_monitoring", element, DescribeTask(entity, suspect))
        {
            OutletId = suspect.OutletId,
            From = entity.FromAt,
            Until = entity.UntilAt,
            Urgent = true,
        };
        if (await response.Start(call, work.Cancellation) is { } why)
            return why;
        entity.Visited = [.. entity.Visited.Union([suspect.EnterpriseId])];
        // The history names no suspect: the site's county reads it, and the suspect may be in another county.
        work.AddHistory("对嫌疑源发起快速响应任务")
            .AttachDigest(Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(entity.Report, StoredJson.Options))));
        return null;
    }

    private static string DescribeTask(SourceTrace trace, TraceSuspect suspect)
    {
        var reasonsByAgainst = suspect.Reasons.ToLookup(reason => reason.Against, reason => reason.Words);
        return $"{trace.SiteName}{trace.FactorName}溯源指向该单位。"
            + $"{trace.Number}：{FormatHour(trace.FromAt)}至{FormatHour(trace.UntilAt)}，{trace.SiteName}{trace.Report.Rise.Words}"
            + $"该单位位于站点{suspect.Where}。依据：{string.Join('；', reasonsByAgainst[false])}。"
            + (reasonsByAgainst[true].Any() ? $"疑点：{string.Join('；', reasonsByAgainst[true])}。" : "");

        static string FormatHour(DateTimeOffset at) => BeijingTime.HourInChinese(BeijingTime.ClockOf(at));
    }
}
