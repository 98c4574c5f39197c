namespace Qingjian.Matters.Targeting;

/// <summary>An estimate of a find rate: a Beta distribution, given by its mean and the number of visits that it is equivalent to.</summary>
internal readonly record struct Belief(double Mean, double Visits)
{
    public double Variance => Mean * (1 - Mean) / (Visits + 1);

    /// <summary>Updates the estimate with further visits, some of which found something.</summary>
    public Belief UpdateWith(double found, double visits) => new((Mean * Visits + found) / (Visits + visits), Visits + visits);

    /// <summary>The chance that either this estimate or an independent hit finds something. A hit adds only what it finds beyond a routine visit.</summary>
    /// <param name="hit">Find rate behind the hit.</param>
    /// <param name="routine">The find rate of routine checks, which is lower than the hit's.</param>
    public Belief CombineWithHit(Belief hit, double routine)
    {
        var (miss, missSpread) = ((1 - hit.Mean) / (1 - routine), hit.Variance / Math.Pow(1 - routine, 2));
        var missBoth = (1 - Mean) * miss;
        var variance = (Math.Pow(1 - Mean, 2) + Variance) * (miss * miss + missSpread) - missBoth * missBoth;
        // The Beta distribution of the same mean and variance.
        return new(1 - missBoth, Math.Max(1, missBoth * (1 - missBoth) / variance - 1));
    }
}
