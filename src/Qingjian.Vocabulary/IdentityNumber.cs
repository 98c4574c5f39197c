namespace Qingjian.Vocabulary;

/// <summary>公民身份号码 (GB 11643-1999): 17 digits and a check sign.</summary>
public static class IdentityNumber
{
    private static readonly int[] Weights = [7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2];
    private const string CheckSigns = "10X98765432";

    /// <summary>Whether a text has the shape of a citizen's number and a wrong check sign. Numbers of other identity documents, such as passports, never count
    /// as mistyped.</summary>
    /// <param name="text">Normalised by <see cref="CodeText"/>.</param>
    public static bool IsMistyped(string text) => HasShape(text) && !IsValid(text);

    /// <summary>Whether a text is a citizen's number with the right check sign.</summary>
    public static bool IsValid(string text) => HasShape(text) && CheckSigns[Weights.Select((weight, at) => weight * (text[at] - '0')).Sum() % 11] == text[17];

    private static bool HasShape(string text) => text.Length == 18 && text[..17].All(char.IsAsciiDigit) && (char.IsAsciiDigit(text[17]) || text[17] == 'X');
}
