using System.Runtime.CompilerServices;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Matters.Complaints;

/// <summary>The orders of hotlines that have their reply, for the platform that sent them. Nothing in it leads to the informant.</summary>
internal sealed class ReportableComplaints(MattersDb db) : IReportable
{
    private static readonly Dictionary<string, Func<Complaint, object?>> Table = new()
    {
        ["工单编号"] = one => one.OuterNumber,
        ["本局编号"] = one => one.Number,
        ["渠道"] = one => one.Channel.InChinese(),
        ["问题类别"] = one => one.Kind.InChinese(),
        ["区县代码"] = one => one.Division[..6],
        ["被反映方"] = one => one.EnterpriseName,
        ["收到日期"] = one => BeijingTime.DayOf(one.ReceivedAt),
        ["办理状态"] = one => one.State.InChinese(),
        ["是否属实"] = one => one.Proved,
        ["答复"] = one => one.Reply,
        ["答复日期"] = one => BeijingTime.DayOf(one.RepliedAt!.Value),
    };

    public string Subject => "热线工单";
    public IEnumerable<string> Fields => Table.Keys;
    public IEnumerable<string> Days => ["答复日期"];

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, [EnumeratorCancellation] CancellationToken ct)
    {
        var first = since is { } day ? BeijingTime.StartOf(day) : DateTimeOffset.UnixEpoch;
        var replied = db.Set<Complaint>().AsNoTracking().Where(one => one.RepliedAt >= first && one.OuterNumber != null && one.ImportedOn == null);
        replied = (only is null ? replied : replied.Where(one => only.Contains(one.Id))).OrderBy(one => one.RepliedAt).ThenBy(one => one.Id);
        await foreach (var one in replied.AsAsyncEnumerable().WithCancellation(ct))
            yield return new(new(one.Id, one.Division, one.Number, $"/complaints/{one.Id}", Permission.TriageClues, []), one.EnterpriseName ?? "", name =>
                Table[name](one)
            )
            {
                OuterDueAt = one.OuterDueAt,
            };
    }
}
