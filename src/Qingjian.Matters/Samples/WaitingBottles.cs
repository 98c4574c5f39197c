using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Samples;

internal sealed class WaitingBottles(MattersDb db) : IBottles
{
    public async Task<IReadOnlyList<InspectionBottle>> ListWaiting(CancellationToken ct) =>
        await db.Set<FieldSample>()
            .Where(s => s.State == FieldSampleState.Taken || s.State == FieldSampleState.HandedOver || s.State == FieldSampleState.Received)
            .OrderByDescending(s => s.TakenAt)
            .Select(s => new InspectionBottle(s.Id, s.InspectionId, s.Bottle, s.Seal, s.Factors, s.TakenAt, s.TakenBy))
            .ToListAsync(ct);
}
