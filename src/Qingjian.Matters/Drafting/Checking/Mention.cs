namespace Qingjian.Matters.Drafting.Checking;

internal enum MentionKind
{
    [Label("条文")]
    Article,

    [Label("引文")]
    Quotation,

    [Label("数字")]
    Amount,

    [Label("时间")]
    Time,

    [Label("名称")]
    Name,

    [Label("编号")]
    Number,
}

/// <summary>Something in a text that can be looked up.</summary>
/// <param name="Start">Its first character in <see cref="ScannedText.Plain"/>.</param>
/// <param name="End">The position after its last.</param>
internal record Mention(MentionKind Kind, int Start, int End);

/// <summary>The result of looking up one mention.</summary>
/// <param name="Says">Where it was found, or why it is marked.</param>
/// <param name="Excerpt">The words of the source around it.</param>
/// <param name="Path">Page of the source.</param>
internal sealed record LookedUp(MentionKind Kind, bool Found, string Says, string? Excerpt = null, string? Path = null);

/// <summary>A stretch of an answer. All pieces in their order are the whole answer.</summary>
/// <param name="Sentence">Zero-based number of its sentence.</param>
/// <param name="Check">Null for words in which there is nothing to look up.</param>
internal sealed record AnswerPiece(string Text, int Sentence, LookedUp? Check);
