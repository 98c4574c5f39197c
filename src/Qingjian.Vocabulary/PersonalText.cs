namespace Qingjian.Vocabulary;

/// <summary>Numbers of people as those read them who need not know them.</summary>
public static class PersonalText
{
    private const string Hidden = "****";

    /// <summary>138****5678; a short or empty number stays as it is.</summary>
    public static string Phone(string phone)
    {
        ArgumentNullException.ThrowIfNull(phone);
        return phone.Length < 7 ? phone : $"{phone[..3]}{Hidden}{phone[^4..]}";
    }

    /// <summary>611002****123X: the place stays, the day of birth does not.</summary>
    public static string Identity(string number)
    {
        ArgumentNullException.ThrowIfNull(number);
        return number.Length < 12 ? number : $"{number[..6]}{Hidden}{number[^4..]}";
    }

    /// <summary>Whether a form came back with a number as the page showed it.</summary>
    public static bool IsMasked(string? typed) => typed?.Contains(Hidden, StringComparison.Ordinal) == true;

    /// <summary>What a form leaves in the store: a number that came back masked stays as it is.</summary>
    public static string Kept(string? typed, string stored) => IsMasked(typed) ? stored : UserInput.Narrow(typed ?? "");
}
