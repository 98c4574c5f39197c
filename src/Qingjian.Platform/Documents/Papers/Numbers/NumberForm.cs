namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>How one agency writes the numbers of one series, e.g. 郑环罚决字〔2021〕019号. The count continues when the format changes.</summary>
internal sealed class NumberForm
{
    public required string Division { get; init; }

    /// <summary>The series, by its word in <c>law/documents</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>代字: everything before the year.</summary>
    public required string Lead { get; set; }

    /// <summary>The serial number is padded to three digits, e.g. 019.</summary>
    public bool Padded { get; set; }

    /// <summary>Returns the kind of paper with this format for its numbers.</summary>
    public PaperKind ApplyTo(PaperKind kind) => kind with { NumberTemplate = Lead + (Padded ? "〔{yyyy}〕{seq:000}号" : "〔{yyyy}〕{seq}号") };
}
