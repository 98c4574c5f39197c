using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>An outlet that sends a pollutant which its standard or permit limits takes its factors from its packets: the pollutants, and flow, oxygen and
/// the like beside them.</summary>
internal sealed class TakeFactors(IOutletFactors factors, GatherHours gather, DamagedHours damaged)
{
    /// <param name="subjects">What is not judged.</param>
    /// <param name="confirmed">A person asked for it; see <see cref="IOutletFactors.RegisterFactors"/>.</param>
    /// <param name="ct">Cancels.</param>
    /// <returns>Number of outlets that changed.</returns>
    public async Task<int> Register(IEnumerable<UnjudgedSubject> subjects, bool confirmed, CancellationToken ct)
    {
        List<SentFactor> sent = [];
        foreach (var outlet in subjects.Where(one => one.IsOpen && one.Reason == UnjudgedReason.NoFactor))
        {
            var rows = outlet.Shown.Select(each => each.Row).ToList();
            var sentCodes = damaged.ReadOrNull(() => gather.ListSentCodes(outlet.Id, rows.Max(row => row.LastDay), 0, 24)) ?? [];
            sent.AddRange(rows.Select(row => new SentFactor(outlet.Id, row.Code, row.FirstDay)));
            sent.AddRange(
                sentCodes
                    .Where(UnjudgedFactor.IsParameter)
                    .Order(StringComparer.Ordinal)
                    .Select(code => new SentFactor(outlet.Id, code, rows.Min(row => row.FirstDay)))
            );
        }
        return sent.Count == 0 ? 0 : await factors.RegisterFactors(sent, confirmed, ct);
    }
}
