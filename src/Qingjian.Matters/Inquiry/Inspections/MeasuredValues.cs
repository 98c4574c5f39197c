using Qingjian.Matters.Contract;
using MeasuredValue = Qingjian.Matters.Contract.MeasuredValue;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The measured values in records, to be compared with the calibration of their instruments.</summary>
internal sealed class MeasuredValues(MattersDb db) : IMeasuredValues
{
    public static void Map(RouteGroupBuilder records) =>
        records.MapGet("/unfit-values", ListUnfitValues).Requires(Permission.ReadClues).WithSummary("笔录中不能作为依据的测量值");

    public Task<IReadOnlyList<MeasuredValue>> ListBetween(DateOnly from, DateOnly to, CancellationToken ct)
    {
        var (since, until) = (BeijingTime.StartOf(from), BeijingTime.EndOf(to));
        return LoadValues(db.Inspections.Where(record => record.StartedAt >= since && record.StartedAt <= until), ct);
    }

    private static async Task<Ok<IReadOnlyList<UnfitValue>>> ListUnfitValues(string[]? ids, MattersDb db, IInstruments instruments, CancellationToken ct)
    {
        List<string> recordIds = [.. ids ?? []];
        return TypedResults.Ok(await instruments.FindUnfit(await LoadValues(db.Inspections.Where(record => recordIds.Contains(record.Id)), ct), ct));
    }

    private static async Task<IReadOnlyList<MeasuredValue>> LoadValues(IQueryable<Inspection> records, CancellationToken ct) =>
        await (
            from record in records
                .Where(each => each.State != InspectionState.Discarded)
                .OrderByDescending(each => each.StartedAt)
                .Select(each => new
                {
                    each.Id,
                    each.Number,
                    each.Division,
                    each.Target,
                    each.Content,
                })
                .AsAsyncEnumerable()
            from m in record.Content.Measurements
            let instrument = string.Join(' ', new[] { m.Gauging?.Instrument, m.Method }.Distinct()).Trim()
            select new MeasuredValue(
                record.Id,
                record.Number,
                record.Division,
                record.Target,
                $"{m.Point}，{m.Item}：{m.Value} {m.Unit}".Trim(),
                instrument,
                m.At
            )
        ).ToListAsync(ct);
}
