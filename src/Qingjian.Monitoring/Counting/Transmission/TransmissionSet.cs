using Qingjian.Judgement.Transmission;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>Hour values due, received and valid: one row for each outlet and month.</summary>
internal sealed class TransmissionSet(RateRows rates, ISources sources) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, TransmissionCount Hours) : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel TransmissionModelInfo = new("transmission", "数据传输", "数据日期", Permission.ReadReadings)
    {
        OfEnterprises = true,
        Grain = Grain.Month,
        Measures =
        [
            Measure.Ratio<Row>(
                "effective-rate",
                "传输有效率",
                "有效的小时数据 ÷ 应传的小时数据（含补传），即传输率 × 有效率",
                row => row.Hours.Valid,
                row => row.Hours.Due
            ),
            Measure.Ratio<Row>("received-rate", "传输率", "收到的小时数据 ÷ 应传的小时数据（含补传）", row => row.Hours.Received, row => row.Hours.Due),
            Measure.Ratio<Row>("valid-rate", "有效率", "有效的小时数据 ÷ 收到的小时数据", row => row.Hours.Valid, row => row.Hours.Received),
        ],
    };

    public DatasetModel Model => TransmissionModelInfo;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var days = rates.QueryDays(slice.From ?? DateOnly.MinValue, slice.To ?? DateOnly.MaxValue, slice.Division).Select(row => (DateOnly?)row.Day);
        var (monthSums, last) = (new List<(DateOnly From, RateRows.Sum Sum)>(), await days.OrderByDescending(day => day).FirstOrDefaultAsync(ct));
        for (var next = await days.OrderBy(day => day).FirstOrDefaultAsync(ct); next is { } from && from <= last && monthSums.Count <= IDataset.MaxRows; )
        {
            var end = new DateOnly(from.Year, from.Month, DateTime.DaysInMonth(from.Year, from.Month));
            var to = end < last ? end : last.Value;
            monthSums.AddRange((await rates.SumByOutlet(from, to, slice.Division, ct)).Select(sum => (from, sum)));
            next = to.AddDays(1);
        }
        var outlets = await sources.LoadOutlets([.. monthSums.Select(each => each.Sum.OutletId).Distinct()], ct);
        return monthSums.ConvertAll(each => new Row(
            outlets.GetValueOrDefault(each.Sum.OutletId) is { } outlet ? $"{outlet.EnterpriseName} {outlet.Name}" : "已注销的排放口",
            $"/sources/{each.Sum.EnterpriseId}",
            each.Sum.Division,
            each.From,
            each.Sum.Now
        )
        {
            EnterpriseId = each.Sum.EnterpriseId,
        });
    }
}
