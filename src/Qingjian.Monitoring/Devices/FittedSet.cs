using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Monitoring.Devices.Samplers;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Monitoring.Devices;

/// <summary>Enterprises with meters or a sampler, each once, on the day on which the first was registered.</summary>
internal sealed class FittedSet(MonitoringDb db) : IDataset
{
    private sealed record FittedDevice(string? EnterpriseId, string Name, string Division, DateTimeOffset At, string Kind);

    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, IReadOnlyList<Member> Kinds) : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel FittedModel = new("fitted", "用电监控和自动留样", "首次登记日期", Permission.ReadReadings)
    {
        OfEnterprises = true,
        Dimensions = [Dimension.MultiValued<Row>("kind", "设施", row => row.Kinds)],
        Measures = [Measure.Count<Row>("count", "建设家数", "家", "登记了用电监控点或水质自动采样器的企业，每家计一次", _ => true)],
    };

    public DatasetModel Model => FittedModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        List<FittedDevice> all =
        [
            .. await db.Set<MeterPoint>()
                .InDivision(slice.Division)
                .Select(one => new FittedDevice(one.EnterpriseId, one.EnterpriseName, one.Division, one.CreatedAt, "用电监控"))
                .ToListAsync(ct),
            .. await db.Set<Sampler>()
                .InDivision(slice.Division)
                .Select(one => new FittedDevice(one.EnterpriseId, one.EnterpriseName, one.Division, one.CreatedAt, "自动留样"))
                .ToListAsync(ct),
        ];
        return
        [
            .. from firm in all.GroupBy(one => one.EnterpriseId)
            let first = firm.MinBy(one => one.At)!
            let day = BeijingTime.DayOf(first.At)
            where !(day < slice.From) && !(day > slice.To)
            select new Row(first.Name, $"/sources/{firm.Key}", first.Division, day, [.. firm.Select(one => Member.Of(one.Kind))]) { EnterpriseId = firm.Key },
        ];
    }
}
