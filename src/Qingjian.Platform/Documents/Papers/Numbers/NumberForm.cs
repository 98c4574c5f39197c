namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>How one agency writes the numbers of one series, e.g. 郑环罚决字〔2021〕019号. The count goes on whatever the form.</summary>
internal sealed class NumberForm
{
    public required string Division { get; init; }

    /// <summary>The series, by its word in <c>law/documents</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>代字: all before the year.</summary>
    public required string Lead { get; set; }

    /// <summary>With three figures, 019.</summary>
    public bool Padded { get; set; }

    /// <summary>The kind with this form for its numbers.</summary>
    public PaperKind Over(PaperKind kind) => kind with { NumberTemplate = Lead + (Padded ? "〔{yyyy}〕{seq:000}号" : "〔{yyyy}〕{seq}号") };
}
