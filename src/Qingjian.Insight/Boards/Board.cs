using Qingjian.Insight.Analysis;

namespace Qingjian.Insight.Boards;

/// <summary>看板: a dashboard of questions that somebody arranged. It stores no figures, so anyone with its address may open it, and sees answers within their
/// own rights.</summary>
internal sealed class Board : IVersioned
{
    public const string Type = "board";

    public required string Id { get; init; }
    public long Version { get; set; }
    public required string Title { get; set; }

    /// <summary>The period for pieces that have none of their own, until the reader chooses another.</summary>
    public AnalysisPeriod Period { get; set; }
    public required IReadOnlyList<BoardPiece> Pieces { get; set; }

    /// <summary>Empty for a template.</summary>
    public string OwnerId { get; init; } = "";
    public string OwnerName { get; init; } = "";
}

/// <summary>A question, or a block of the overview.</summary>
/// <param name="Title">Empty to use the title generated from the question.</param>
/// <param name="Width">In twelfths of the page.</param>
/// <param name="Height">In rows of the page.</param>
/// <param name="OwnPeriod">The period of its question counts, not that of the board.</param>
/// <param name="Block">One of <see cref="BoardTemplates.Blocks"/>; empty for a question.</param>
internal sealed record BoardPiece(string Title, int Width, int Height, AnalysisQuestion? Question, bool OwnPeriod, string Block)
{
    public const int MaxTitleLength = 40;

    public Refusal? Validate() =>
        Title.Length > MaxTitleLength ? Refusal.Of("board-piece-title", $"板块标题不超过{MaxTitleLength}个字，请缩短。")
        : Width is < 2 or > 12 || Height is < 1 or > 4 ? Refusal.Of("board-piece-size", "该板块的大小不在可选的范围内，请重新选择。")
        : Question is not null && Block.Length == 0 ? Question.Validate()
        : Question is null && BoardTemplates.Blocks.Contains(Block) ? null
        : Refusal.Of("board-piece", "每个板块须为一项分析或总览板块。请移除该板块后重新添加。");
}

/// <summary>The board that a person sees first, in the place of the overview.</summary>
internal sealed class HomeBoard
{
    public required string PersonId { get; init; }
    public required string BoardId { get; set; }
}
