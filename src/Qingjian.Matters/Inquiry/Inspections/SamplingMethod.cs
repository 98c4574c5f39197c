namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Who saw the sampling for the party.</summary>
internal enum Attendance
{
    [Label("当事人或者其工作人员在场")]
    Party,

    [Label("当事人拒绝或无法到场，有见证人或全程录像")]
    Witness,

    [Label("都没有")]
    Nobody,
}

/// <summary>One way of sampling, with the number of samples that its standard demands for one result.</summary>
/// <param name="Samples">Null where the officer names the standard and its number himself.</param>
internal sealed record SamplingMethod(string Id, string Name, string? Standard = null, int? Samples = null)
{
    /// <summary>Id of the method whose standard the officer names himself.</summary>
    public const string Other = "other";

    /// <summary>water, air or noise; null for any.</summary>
    public string? Element { get; init; }

    /// <summary>If the facts contain one of these words, they describe a result that needs this method's number of samples.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];
}

/// <summary>The ways of sampling, which Cases reads with the other rules of proof.</summary>
internal interface ISamplingMethods
{
    IReadOnlyList<SamplingMethod> SamplingMethods(DateOnly day);
}
