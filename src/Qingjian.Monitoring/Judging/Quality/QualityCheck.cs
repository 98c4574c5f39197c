using Qingjian.Judgement;
using Qingjian.Judgement.Instruments;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>质控记录: one calibration or verification of the instrument of one factor, as entered. Never changed but for its review.</summary>
internal sealed class QualityCheck : IStateful<QualityState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public required string Factor { get; init; }
    public required string FactorName { get; init; }
    public InstrumentCheckKind Kind { get; init; }

    /// <summary>When the check was made.</summary>
    public DateTimeOffset MadeOn { get; init; }

    /// <summary>% of full scale, with sign.</summary>
    public decimal? ZeroDrift { get; init; }

    /// <summary>% of full scale, with sign.</summary>
    public decimal? SpanDrift { get; init; }

    /// <summary>%, with sign.</summary>
    public decimal? RelativeError { get; init; }

    /// <summary>Who made it.</summary>
    [FormField("操作人员", MaxLength = 100)]
    public required string Worker { get; init; }

    [FormField("说明", MaxLength = 1000, Optional = true)]
    public string Note { get; init; } = "";
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public InstrumentCheckResult Result { get; init; }

    /// <summary>Chinese: the gravest figure.</summary>
    public required string Say { get; init; }

    /// <summary>Digest of the law file that it was checked against.</summary>
    public required string Rule { get; init; }
    public QualityState State { get; set; }

    /// <summary>Who entered it.</summary>
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>Since when it takes effect.</summary>
    public DateTimeOffset? AcceptedAt { get; set; }
    public DateTimeOffset? EndedAt { get; set; }
    public string? ReviewedBy { get; set; }
    public string? ReviewReason { get; set; }

    /// <summary>The start of the stretch whose out-of-control periods changed when the check took effect; null if none changed.</summary>
    public DateTimeOffset? TouchedFrom { get; set; }
    public DateTimeOffset? TouchedTo { get; set; }
    public long Version { get; set; }

    InboxSummary IStateful.DescribeForInbox() =>
        new(
            "quality-check",
            "质控",
            $"{EnterpriseName} {FactorName}",
            $"{OutletName} {Say}",
            State.InChinese(),
            $"/quality-checks/{Id}",
            [.. State == QualityState.Waiting ? [new InboxEntry("审核", MadeAt) { Permission = Permission.ReviewData }] : Array.Empty<InboxEntry>()]
        )
        {
            Group = WorkGroup.Monitoring,
            Matter = Headline.Of($"{FactorName}{Say}"),
        };

    /// <summary>When the next check of its kind is due; null where the rule sets no interval, or the record was refused.</summary>
    public DateTimeOffset? FindNextDue(Rulebook book) =>
        State != QualityState.Refused
        && book.InstrumentsOn(LayOutOfControl.MediumOf(Factor), BeijingTime.DayOf(MadeOn))?.GetIntervalDays(Kind, Factor) is { } days
            ? MadeOn.AddDays(days)
            : null;

    /// <summary>As the rule reads it.</summary>
    public InstrumentCheck Check => new(Id, Kind, Factor, BeijingTime.ClockOf(MadeOn), CollectFigures(ZeroDrift, SpanDrift, RelativeError));

    public static IReadOnlyDictionary<InstrumentFigure, decimal> CollectFigures(decimal? zero, decimal? span, decimal? error)
    {
        var figures = new Dictionary<InstrumentFigure, decimal>();
        if (zero is { } drift)
            figures[InstrumentFigure.ZeroDrift] = drift;
        if (span is { } spanDrift)
            figures[InstrumentFigure.SpanDrift] = spanDrift;
        if (error is { } relativeError)
            figures[InstrumentFigure.RelativeError] = relativeError;
        return figures;
    }
}
