namespace Qingjian.Judgement.Patterns;

/// <summary>Statistics that a few wild hours do not move. NaN is an hour without a value and is left out.</summary>
internal static class Robust
{
    /// <summary>Standard deviations in one median absolute deviation of a normal law.</summary>
    internal const double PerMad = 1.4826;

    private const int Rounds = 3,
        MaxOnStack = 2400;

    /// <summary>The value below which the given share of the values lie; NaN if there are no values.</summary>
    internal static double Quantile(ReadOnlySpan<double> values, double share)
    {
        var known = values.Length <= MaxOnStack ? stackalloc double[values.Length] : new double[values.Length];
        var count = 0;
        foreach (var value in values)
            if (!double.IsNaN(value))
                known[count++] = value;
        return count == 0 ? double.NaN : Select(known[..count], (int)Math.Round(share * (count - 1)));
    }

    internal static double Median(ReadOnlySpan<double> values) => Quantile(values, 0.5);

    /// <summary>Median of a range of hours, clamped to the array.</summary>
    internal static double Median(double[] values, int from, int until) =>
        Median(values.AsSpan(Math.Clamp(from, 0, values.Length)..Math.Clamp(until, 0, values.Length)));

    /// <summary>The distance from a centre within which the given share of the values lie.</summary>
    internal static double DistanceQuantile(ReadOnlySpan<double> values, double share, double centre = 0)
    {
        var distances = values.Length <= MaxOnStack ? stackalloc double[values.Length] : new double[values.Length];
        for (var at = 0; at < values.Length; at++)
            distances[at] = Math.Abs(values[at] - centre);
        return Quantile(distances, share);
    }

    internal static int CountKnown(ReadOnlySpan<double> values)
    {
        var count = 0;
        foreach (var value in values)
            count += double.IsNaN(value) ? 0 : 1;
        return count;
    }

    /// <summary>Mean of the values in a window before each hour, from so many hours back to so many; NaN where the window holds none.</summary>
    internal static double[] MeansBefore(double[] values, int farthest, int nearest)
    {
        var (means, sum, count) = (new double[values.Length], 0.0, 0);
        for (var at = 0; at < values.Length; at++)
        {
            if (at >= nearest && !double.IsNaN(values[at - nearest]))
                (sum, count) = (sum + values[at - nearest], count + 1);
            if (at > farthest && !double.IsNaN(values[at - farthest - 1]))
                (sum, count) = (sum - values[at - farthest - 1], count - 1);
            means[at] = count == 0 ? double.NaN : sum / count;
        }
        return means;
    }

    /// <summary>Pearson's correlation over the hours that both have; 0 where one does not move, or they are too few.</summary>
    internal static double Correlation(ReadOnlySpan<double> one, ReadOnlySpan<double> other, int min = 0)
    {
        var (n, x, y, xx, yy, xy) = (0, 0.0, 0.0, 0.0, 0.0, 0.0);
        for (var at = 0; at < one.Length; at++)
        {
            var (a, b) = (one[at], other[at]);
            if (double.IsNaN(a + b))
                continue;
            n++;
            (x, y) = (x + a, y + b);
            (xx, yy, xy) = (xx + a * a, yy + b * b, xy + a * b);
        }
        var spread = (n * xx - x * x) * (n * yy - y * y);
        return spread > 0 && n >= min ? (n * xy - x * y) / Math.Sqrt(spread) : 0;
    }

    /// <summary>Regression with a constant, learnt from the first hours by reweighted least squares with Cauchy weights (Holland and Welsch 1977).</summary>
    /// <returns>A coefficient for each column, and the fitted value of every hour.</returns>
    internal static (double[] Slopes, double[] Fitted) Regress(double[] target, double[][] columns, int trainingEnd, int rounds = Rounds)
    {
        var size = columns.Length + 1;
        var (fitted, errors, row, slopes) = (new double[target.Length], new double[trainingEnd], new double[size + 1], new double[size]);
        var width = double.PositiveInfinity;
        for (var round = 0; round < rounds; round++)
        {
            var sums = new double[size * (size + 1)];
            for (var at = 0; at < trainingEnd; at++)
            {
                var all = row[size] = target[at];
                for (var column = 0; column < columns.Length; column++)
                    all += row[column] = columns[column][at];
                if (double.IsNaN(all))
                    continue;
                row[size - 1] = 1;
                var off = errors[at] / width;
                var weight = 1 / (1 + off * off);
                for (var i = 0; i < size; i++)
                {
                    var weighted = weight * row[i];
                    for (var j = i; j <= size; j++)
                        sums[i * (size + 1) + j] += weighted * row[j];
                }
            }
            slopes = Solve(sums, size);
            Array.Fill(fitted, slopes[^1]);
            for (var column = 0; column < columns.Length; column++)
            {
                var (slope, values) = (slopes[column], columns[column]);
                for (var at = 0; at < fitted.Length; at++)
                    fitted[at] += slope * values[at];
            }
            if (round == rounds - 1)
                break;
            for (var at = 0; at < trainingEnd; at++)
                errors[at] = target[at] - fitted[at];
            width = Math.Max(2.385 * PerMad * DistanceQuantile(errors, 0.5), 1e-9);
        }
        return (slopes, fitted);
    }

    /// <summary>Minus the logarithm of the density of Student's law with five degrees of freedom, but for a constant: real errors have long tails.</summary>
    internal static double Surprise(double z) => 3 * Math.Log(1 + z * z / 5);

    /// <summary>Rounds and clamps a statistic for storage in a finding.</summary>
    internal static decimal ToStoredDecimal(double value) => double.IsNaN(value) ? 0m : Math.Round(Math.Clamp(value, -1e15, 1e15).ToDecimal(), 4);

    // Gaussian elimination on the upper half of the normal equations. A column that adds no information gets no coefficient.
    private static double[] Solve(double[] sums, int size)
    {
        var (rowLength, slopes, diagonal) = (size + 1, new double[size], new double[size]);
        for (var i = 0; i < size; i++)
            diagonal[i] = sums[i * rowLength + i];
        bool IsInformative(int i) => sums[i * rowLength + i] > 1e-10 * diagonal[i];
        for (var i = 0; i < size; i++)
        for (var below = i + 1; below < size && IsInformative(i); below++)
        for (var j = below; j <= size; j++)
            sums[below * rowLength + j] -= sums[i * rowLength + below] / sums[i * rowLength + i] * sums[i * rowLength + j];
        for (var i = size - 1; i >= 0; i--)
        {
            var rest = sums[i * rowLength + size];
            for (var j = i + 1; j < size; j++)
                rest -= sums[i * rowLength + j] * slopes[j];
            slopes[i] = IsInformative(i) ? rest / sums[i * rowLength + i] : 0;
        }
        return slopes;
    }

    // Hoare's selection: sorting all would cost most of the night's run.
    private static double Select(Span<double> values, int rank)
    {
        for (var (low, high) = (0, values.Length - 1); low < high; )
        {
            var (pivot, left, right) = (values[rank], low, high);
            while (left <= right)
            {
                while (values[left] < pivot)
                    left++;
                while (values[right] > pivot)
                    right--;
                if (left > right)
                    break;
                (values[left], values[right]) = (values[right], values[left]);
                left++;
                right--;
            }
            if (right < rank)
                low = left;
            if (rank < left)
                high = right;
        }
        return values[rank];
    }
}
