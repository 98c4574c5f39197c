namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The column is stored encrypted; the program sees its clear value. For texts, JSON and bytes. The database cannot search, sort or compare it, and
/// plain SQL cannot read it. Values that were stored in clear before are still read, and are encrypted in the background.</summary>
/// <param name="title">What it holds, in Chinese, for the page of the keys; columns may share one.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class EncryptedAttribute(string title) : Attribute
{
    /// <summary>What a list shows in the place of a text whose key is lost.</summary>
    public const string Unreadable = "（密钥丢失，读不出）";

    /// <summary>What it holds, in Chinese.</summary>
    public string Title => title;

    /// <summary>The property holds what <see cref="SecretBox"/> sealed, and its owner opens it.</summary>
    public bool ByBox { get; init; }

    /// <summary>The clear text that a page of a list reads while the key is lost, so that the other columns are still listed. Without it, and in all
    /// other places, reading fails.</summary>
    public string? InLists { get; init; }
}
