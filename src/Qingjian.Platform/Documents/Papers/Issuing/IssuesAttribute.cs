namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Above a class that issues papers: which. The program says at start what of it the law does not know.</summary>
/// <param name="codes">Codes in <c>law/documents</c>.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class IssuesAttribute(params string[] codes) : Attribute
{
    /// <summary>Codes in <c>law/documents</c>.</summary>
    public IReadOnlyList<string> Codes => codes;
}
