using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Release;

/// <summary>How close the sites of two departments must be to count as one place, and how far their figures may differ:
/// <c>law/department-tolerance</c>.</summary>
internal sealed class ToleranceLaw(IOptions<StorageOptions> storage)
{
    internal sealed record Table(IReadOnlyList<OfElement> Sites);

    internal sealed record OfElement(SiteKind Element, int NearbyMetres, decimal Percent, IReadOnlyList<OfFactor> Factors)
    {
        /// <summary>The greater of a percentage of the figures' mean and a fixed amount. If the law gives no amount, it is one unit of the last digit
        /// shown.</summary>
        public decimal CalculateAllowedSpread(FactorRule factor, decimal mean)
        {
            var factorTolerance = Factors.FirstOrDefault(each => each.Code == factor.Code);
            var share = Math.Round(Math.Abs(mean) * (factorTolerance?.Percent ?? Percent) / 100, factor.Decimals + 1);
            return UserInput.TrimZeros(Math.Max(share, factorTolerance?.Absolute ?? new decimal(1, 0, 0, false, (byte)factor.Decimals)));
        }
    }

    internal sealed record OfFactor(string Code, decimal Absolute, decimal? Percent = null);

    private readonly LawTable<Table> table = new(storage.Value, "department-tolerance");

    public LawVersion<Table> On(DateOnly day) => table.On(day);
}
