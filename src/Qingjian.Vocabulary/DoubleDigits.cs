using System.Globalization;

namespace Qingjian.Vocabulary;

/// <summary>Reads a double as the decimal number that it stands for. A cast and <see cref="Math.Round(double, int)"/> take its exact binary value instead:
/// for them 0.1 is above a limit of 0.1, and 0.15 is not a half.</summary>
public static class DoubleDigits
{
    /// <summary>The number to 15 significant digits, which a double always represents reliably.</summary>
    /// <exception cref="OverflowException">It is not a number, or too large.</exception>
    public static decimal ToDecimal(this double number)
    {
        Span<char> digits = stackalloc char[24];
        return double.IsFinite(number) && number.TryFormat(digits, out var length, "G15", CultureInfo.InvariantCulture)
            ? decimal.Parse(digits[..length], NumberStyles.Float, CultureInfo.InvariantCulture)
            : throw new OverflowException("The number is not finite.");
    }

    /// <summary>Rounds those digits to a number of decimal places; a half goes to the even digit.</summary>
    public static double RoundTo(this double number, int places) => Math.Abs(number) < 1e15 ? (double)Math.Round(number.ToDecimal(), places) : number;
}
