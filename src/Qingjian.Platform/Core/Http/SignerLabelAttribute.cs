namespace Qingjian.Platform.Core.Http;

/// <summary>The label of a request field for people who read what was sent, such as its signer. Fields that hold codes have no label: the action describes them
/// in words.</summary>
/// <param name="label">Chinese label, e.g. 情况说明.</param>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class SignerLabelAttribute(string label) : Attribute
{
    /// <summary>Chinese label.</summary>
    public string Label => label;
}
