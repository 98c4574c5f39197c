using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Rectification;

/// <summary>When an overdue problem moves on, as <c>law/problem-steps</c> says.</summary>
internal sealed class ProblemLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<ProblemSteps> steps = new(storage.Value, "problem-steps");

    public ProblemSteps On(DateOnly day) => steps.On(day).Body;
}

/// <param name="UrgeAfter">Days overdue after which it is 督办.</param>
/// <param name="SummonAfter">Days overdue after which 约谈 is due.</param>
/// <param name="HandOverAfter">Days overdue after which 移交 is due.</param>
/// <param name="LookBackAfter">Days from the closing to 回头看.</param>
/// <param name="LookBackPercent">Share of closed problems that are looked at again.</param>
internal sealed record ProblemSteps(int UrgeAfter, int SummonAfter, int HandOverAfter, int LookBackAfter, int LookBackPercent)
{
    /// <summary>Whether a problem is in the sample; the answer is always the same for the same id.</summary>
    public bool IsSampled(string id) => BitConverter.ToUInt32(SHA256.HashData(Encoding.UTF8.GetBytes(id))) % 100 < LookBackPercent;
}
