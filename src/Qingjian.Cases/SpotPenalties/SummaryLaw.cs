using Qingjian.Platform.Core.Law;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>The limits in <c>law/summary-procedure</c>, in yuan and inclusive.</summary>
/// <param name="Person">Highest fine on the spot for a citizen.</param>
/// <param name="Organisation">Highest fine on the spot for a legal person or another organisation.</param>
/// <param name="Cash">Highest fine that may be taken in cash without a further ground.</param>
internal sealed record SummaryLimits(Money Person, Money Organisation, Money Cash);

internal sealed class SummaryLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<SummaryLimits> limits = new(storage.Value, "summary-procedure");

    public SummaryLimits On(DateOnly day) => limits.On(day).Body;
}
