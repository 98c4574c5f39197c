using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Measures;

/// <summary>What makes a matter complex, which alone allows a measure to be extended (强制法 art 25, 限停办法 art 15). This project chose the kinds.</summary>
internal enum Complexity
{
    [Label("须等待监测、鉴定、评估或者其他机关的结论")]
    AwaitsFindings,

    [Label("涉及的人员、财物或区域较多，仍须调查取证")]
    WideInquiry,

    [Label("当事人不配合调查或者整改")]
    Obstruction,

    [Label("须经听证、集体讨论或者移送等程序")]
    Procedure,

    [Label("整改的工程量大或者技术复杂")]
    LargeWorks,
}

/// <summary>The head's approval of a longer term for a measure.</summary>
internal sealed record LongerTerm(
    long Version,
    [FormField("情况复杂之处", Hint = "人手不足、休假等本机关的原因，不属于情况复杂")] Complexity? Complexity,
    [FormField("意见和理由", MaxLength = 2000)] string Reason,
    [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
) : IHasApprovalItems, IHasReason
{
    /// <summary>The sentences with which a notice gives the ground.</summary>
    internal string DescribeGround() => $"因情况复杂，{Complexity!.Value.InChinese()}：{Passages.WithFullStop(Reason)}";
}
