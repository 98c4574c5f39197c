using Qingjian.Insight.Analysis;

namespace Qingjian.Insight.Boards;

/// <summary>定时报告: somebody wants a board as a report after each week, month, quarter or year.</summary>
internal sealed class BoardSchedule : IVersioned
{
    public required string Id { get; init; }

    /// <summary>Moves with each issue, so that of two processes only one writes it.</summary>
    public long Version { get; set; }
    public required string BoardId { get; init; }

    /// <summary>Of the board, when it was last put out.</summary>
    public required string Title { get; set; }
    public Rhythm Rhythm { get; init; }
    public required string PersonId { get; init; }

    /// <summary>The post whose rights and area each issue is made with, as they are then.</summary>
    public required string PostId { get; init; }

    /// <summary>Scheme and host at which he asked for it.</summary>
    public required string Site { get; init; }

    /// <summary>The day on which the next issue is due: the first after its period.</summary>
    public DateOnly DueOn { get; set; }

    /// <summary>Why that issue is not made; empty while nothing stands in the way.</summary>
    public string Halted { get; set; } = "";
}

/// <summary>One report of a schedule, as it was made. It is for the person whose rights it was made with, while its area is his.</summary>
internal sealed class BoardIssue : IDivisionScoped
{
    public required string Id { get; init; }
    public required string BoardId { get; init; }
    public required string PersonId { get; init; }
    public required string Division { get; init; }
    public required string Title { get; init; }
    public Rhythm Rhythm { get; init; }
    public DateOnly FromDay { get; init; }
    public DateOnly ToDay { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>The plain words of its sections.</summary>
    public required IReadOnlyList<BoardIssueSection> Sections { get; init; }
    public required byte[] Docx { get; init; }
    public required byte[] Xlsx { get; init; }
}

internal sealed record BoardIssueSection(string Heading, string Text);
