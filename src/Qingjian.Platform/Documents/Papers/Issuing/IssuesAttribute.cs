namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Names the papers that a class issues. At start-up the program reports those that the law files do not define.</summary>
/// <param name="codes">Codes in <c>law/documents</c>.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class IssuesAttribute(params string[] codes) : Attribute
{
    /// <summary>Codes in <c>law/documents</c>.</summary>
    public IReadOnlyList<string> Codes => codes;
}
