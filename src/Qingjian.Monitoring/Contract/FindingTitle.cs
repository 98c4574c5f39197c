namespace Qingjian.Monitoring.Contract;

/// <summary>How a sentence names what a check has found.</summary>
public static class FindingTitle
{
    /// <summary>Stands for the factor of a finding that is not about a single one.</summary>
    public const string SeveralFactors = "多个因子";

    /// <summary>The factor before the name of the pattern, where the finding is about one factor.</summary>
    public static string Format(string factorName, string name) =>
        factorName == SeveralFactors || name.StartsWith("多因子", StringComparison.Ordinal) ? name : factorName + name;
}
