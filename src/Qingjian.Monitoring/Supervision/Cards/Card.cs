using Qingjian.Judgement.Cards;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>One run of a quarter. A later run of the same quarter takes its place.</summary>
internal sealed class CardRun
{
    public required string Id { get; init; }
    public int Year { get; init; }
    public int Quarter { get; init; }

    /// <summary>The division whose units, including those of its subdivisions, were counted.</summary>
    public required string Division { get; init; }

    /// <summary>Digest of the rule.</summary>
    public required string Rule { get; init; }
    public CardJoin Join { get; init; }

    /// <summary>Key units with automatic monitoring that were looked at.</summary>
    public int Units { get; init; }
    public int Yellow { get; init; }
    public int Red { get; init; }

    /// <summary>The quarter was not over, so the result is for viewing only.</summary>
    public bool Preview { get; init; }
    public required string RanByName { get; init; }
    public DateTimeOffset RanAt { get; init; }
}

/// <summary>黄红牌: one unit of one quarter, with the computation and what was done about it.</summary>
internal sealed class Card : IStateful<CardState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string RunId { get; init; }
    public int Year { get; init; }
    public int Quarter { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public CardColour Colour { get; init; }
    public CardState State { get; set; } = CardState.Candidate;
    public int Valid { get; init; }
    public int Exceeding { get; init; }

    /// <summary>Exceeding over valid, 0 to 1; null without valid means.</summary>
    public decimal? Share { get; init; }
    public required IReadOnlyList<string> Working { get; init; }

    /// <summary>Every daily mean of the quarter that was looked at.</summary>
    public required IReadOnlyList<CardDay> Days { get; init; }
    public bool Preview { get; init; }

    /// <summary>What was ordered: correct, limit, stop, and until when.</summary>
    public string? Measure { get; set; }

    /// <summary>Production was ordered to stop or to be limited with the correction.</summary>
    public bool Restricted { get; set; }
    public DateOnly? CorrectionDue { get; set; }
    public DateOnly? CorrectedOn { get; set; }
    public DateTimeOffset? PublishedAt { get; set; }
    public DateTimeOffset CreatedAt { get; init; }
    public long Version { get; set; }

    public string Period => $"{Year}年第{Quarter}季度";

    InboxSummary IStateful.DescribeForInbox() =>
        new(
            "card",
            "黄红牌",
            $"{EnterpriseName} {Colour.InChinese()}",
            $"{Period}{(Preview ? "（预测算）" : "")}",
            State.InChinese(),
            $"/cards/{Id}",
            [.. InboxEntries()]
        )
        {
            Group = WorkGroup.Monitoring,
            Matter = $"{Period}多次超标，{Colour.InChinese()}{State.InChinese()}",
        };

    // A preview needs no action. Whoever may order correction verifies the correction when it is due.
    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == CardState.Candidate && !Preview)
            yield return new InboxEntry("审定", CreatedAt) { Permission = Permission.DecideCases };
        if (State == CardState.Approved)
            yield return new InboxEntry("公布", CreatedAt) { Permission = Permission.Publish };
        if (State == CardState.Published && CorrectionDue is null)
            yield return new InboxEntry("责令整改", PublishedAt ?? CreatedAt) { Permission = Permission.CheckOrders };
        if (State == CardState.Published && CorrectionDue is { } due)
            yield return new InboxEntry("核查整改", BeijingTime.StartOf(due))
            {
                Permission = Permission.CheckOrders,
                Act = "verify",
                ShowsFrom = BeijingTime.StartOf(due),
            };
    }
}

/// <summary>One daily mean of a main pollutant.</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="OutletId">Outlet.</param>
/// <param name="Outlet">Its code and name.</param>
/// <param name="Factor">Chinese name.</param>
/// <param name="Valid">Counts in the denominator.</param>
/// <param name="Exceeding">Counts in the numerator.</param>
/// <param name="Word">The verdict's result, as a short word.</param>
internal sealed record CardDay(DateOnly Day, string OutletId, string Outlet, string Factor, bool Valid, bool Exceeding, string Word);
