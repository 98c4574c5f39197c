namespace Qingjian.Staff.Examining.Sittings;

/// <summary>An answer while the paper is being written. Handing in moves it into the sitting.</summary>
internal sealed class DraftAnswer
{
    public required string SittingId { get; init; }

    /// <summary>The index of the question in the paper, from 0.</summary>
    public int Place { get; init; }
    public required string Text { get; init; }

    /// <summary>Rises with each change on the page, so that a request which was held up does not overwrite a later one.</summary>
    public long Turn { get; init; }
}
