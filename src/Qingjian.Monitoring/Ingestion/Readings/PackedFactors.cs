using System.Collections;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>The factors of a reading, unpacked when they are first looked at.</summary>
internal sealed class PackedFactors(StoredReading stored, StoredReadings readings) : IReadOnlyList<FactorReading>
{
    private IReadOnlyList<FactorReading> Factors => field ??= readings.ToReading(stored).Factors;

    public int Count => Factors.Count;

    public FactorReading this[int index] => Factors[index];

    public IEnumerator<FactorReading> GetEnumerator() => Factors.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
