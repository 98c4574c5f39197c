namespace Qingjian.Vocabulary;

/// <summary>Masks people's telephone and identity numbers for readers who need not know them.</summary>
public static class PersonalText
{
    private const string Mask = "****";

    /// <summary>138****5678; a short or empty number stays as it is.</summary>
    public static string MaskPhone(string phone)
    {
        ArgumentNullException.ThrowIfNull(phone);
        return phone.Length < 7 ? phone : $"{phone[..3]}{Mask}{phone[^4..]}";
    }

    /// <summary>611002****123X: the place code stays visible and the date of birth is hidden.</summary>
    public static string MaskIdentity(string number)
    {
        ArgumentNullException.ThrowIfNull(number);
        return number.Length < 12 ? number : $"{number[..6]}{Mask}{number[^4..]}";
    }

    /// <summary>Whether a form sent a number back in its masked form.</summary>
    public static bool IsMasked(string? typed) => typed?.Contains(Mask, StringComparison.Ordinal) == true;

    /// <summary>The number to store from a form: if it came back masked, the stored number is kept.</summary>
    public static string ResolveMasked(string? typed, string stored) => IsMasked(typed) ? stored : UserInput.ToHalfWidth(typed ?? "");
}
