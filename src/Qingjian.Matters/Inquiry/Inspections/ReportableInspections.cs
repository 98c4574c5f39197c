using System.Runtime.CompilerServices;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Upward;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Sealed records for upper platforms. The code of the party is that of its file, where it can still be mended.</summary>
internal sealed class ReportableInspections(MattersDb db, ISources sources) : IReportable
{
    private sealed record Visit(
        string Id,
        string Number,
        string Division,
        string Target,
        string? EnterpriseId,
        List<CrewMember> Crew,
        DateTimeOffset StartedAt,
        DateTimeOffset? EndedAt,
        RecordContent Content
    )
    {
        public SourceEnterprise? Source { get; init; }
        public IEnumerable<string> Amendments { get; init; } = [];
    }

    private static readonly Dictionary<string, Func<Visit, object?>> Table = new()
    {
        ["笔录编号"] = visit => visit.Number,
        ["检查对象"] = visit => visit.Target,
        ["统一社会信用代码"] = visit => visit.Source?.CreditCode ?? visit.Content.CreditCode,
        ["排污许可证编号"] = visit => visit.Source?.PermitNo,
        ["行业代码"] = visit => visit.Source?.Industry,
        ["区县代码"] = visit => visit.Division[..6],
        ["地点"] = visit => visit.Content.Place,
        ["经度"] = visit => visit.Content.Longitude,
        ["纬度"] = visit => visit.Content.Latitude,
        ["检查日期"] = visit => BeijingTime.DayOf(visit.StartedAt),
        ["开始时间"] = visit => Clock(visit.StartedAt),
        ["结束时间"] = visit => visit.EndedAt is { } end ? Clock(end) : null,
        ["执法单位"] = visit => string.Join('、', visit.Crew.Select(member => member.Unit).Distinct()),
        ["执法人员"] = visit => string.Join('、', visit.Crew.Select(member => member.Name)),
        ["执法证号"] = visit => string.Join('、', visit.Crew.Select(member => member.Certificate)),
        ["是否发现问题"] = visit => visit.Content.Found,
        ["违法情况"] = visit => visit.Content.Violation,
        ["处置措施"] = visit => visit.Content.Measures,
        ["补正"] = visit => string.Join('；', visit.Amendments),
    };

    public string Subject => "现场检查";
    public IEnumerable<string> Fields => Table.Keys;

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, [EnumeratorCancellation] CancellationToken stop)
    {
        var known = (await sources.AllEnterprises(stop)).ToDictionary(source => source.Id);
        var amended = await db.Set<InspectionAmendment>().OrderBy(one => one.Ordinal).Select(one => new { one.InspectionId, one.Text }).ToListAsync(stop);
        var amendments = amended.ToLookup(one => one.InspectionId, one => one.Text);
        var first = since is { } day ? BeijingTime.StartOf(day) : DateTimeOffset.UnixEpoch;
        var visits = db
            .Inspections.Where(one => one.State == InspectionState.Sealed && one.StartedAt >= first)
            .OrderBy(one => one.StartedAt)
            .ThenBy(one => one.Id)
            .Select(one => new Visit(one.Id, one.Number, one.Division, one.Target, one.EnterpriseId, one.Crew, one.StartedAt, one.EndedAt, one.Content));
        await foreach (var read in visits.AsAsyncEnumerable().WithCancellation(stop))
        {
            var visit = read with { Source = known.GetValueOrDefault(read.EnterpriseId ?? ""), Amendments = amendments[read.Id] };
            var crew = visit.Crew.ConvertAll(member => member.PersonId);
            yield return new(new(visit.Id, visit.Division, visit.Number, $"/inspections/{visit.Id}", Duty.Inspect, crew), visit.Target, name =>
                Table[name](visit)
            );
        }
    }

    private static string Clock(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}
