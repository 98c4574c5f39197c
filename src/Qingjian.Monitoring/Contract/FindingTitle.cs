namespace Qingjian.Monitoring.Contract;

/// <summary>How a sentence names what a check has found.</summary>
public static class FindingTitle
{
    /// <summary>The factor before the name of the pattern, unless that name says which factors it is about.</summary>
    public static string Format(string factorName, string name) => name.StartsWith("多因子", StringComparison.Ordinal) ? name : factorName + name;
}
