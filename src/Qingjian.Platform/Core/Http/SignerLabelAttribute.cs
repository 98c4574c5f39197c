namespace Qingjian.Platform.Core.Http;

/// <summary>What a field of a request is called where somebody reads what was sent, as whoever signs it does. Codes bear none: the act says them in
/// words.</summary>
/// <param name="label">Chinese label, e.g. 情况说明.</param>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class SignerLabelAttribute(string label) : Attribute
{
    /// <summary>Chinese label.</summary>
    public string Label => label;
}
