using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Marks;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>标记: an enterprise's statement about a stretch of time, made on the marking page, through its own system, or in an answer to an order. Its content
/// never changes; a change is a further mark that replaces it. Only a mark that a logger reports grows, for as long as the logger goes on reporting the
/// state.</summary>
[SearchIndex(nameof(EnterpriseName), nameof(OutletName), nameof(Name), nameof(Note))]
internal sealed class Mark : IStateful<MarkState>, IOfEnterprise, ISequenced
{
    public required string Id { get; init; }
    public string? EnterpriseId { get; init; }
    public string EnterpriseName { get; init; } = "";
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public string OutletName { get; init; } = "";

    /// <summary>Industry code of the catalogue it was made from; 00 for general device marks and marks of an answer.</summary>
    public string Industry { get; init; } = "00";
    public MarkLevel Level { get; init; } = MarkLevel.Device;

    /// <summary>Factor codes; empty means all.</summary>
    public IReadOnlyList<string> Factors { get; init; } = [];
    public required string Kind { get; init; }
    public required string Name { get; init; }

    /// <summary>What it does to the data; null when it only explains.</summary>
    public MarkEffect? Effect { get; init; }
    public DateTimeOffset FromAt { get; init; }
    public DateTimeOffset ToAt { get; set; }

    /// <summary>Reason in the enterprise's words.</summary>
    public string Note { get; init; } = "";
    public IReadOnlyList<string> FileIds { get; init; } = [];

    /// <summary>The order in whose answer it was made; empty otherwise.</summary>
    public string OrderId { get; init; } = "";

    /// <summary>The mark it was made in place of.</summary>
    public string? Replaces { get; init; }

    /// <summary>The plant system's own id of the request, so that a repeat is no second mark.</summary>
    public string? ClientKey { get; init; }
    public required string MadeBy { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public long Position { get; init; } = ISequenced.Pending;

    /// <summary>Until when its last day was to be marked.</summary>
    public DateTimeOffset? DueAt { get; set; }
    public bool Late { get; init; }
    public MarkState State { get; set; }

    /// <summary>What does not fit, found when it was made and again as data came.</summary>
    public IReadOnlyList<MarkDoubt> Doubts { get; set; } = [];

    /// <summary>One of the doubts waits for a person.</summary>
    public bool Doubtful { get; set; }

    /// <summary>When the mark took effect; while it has no effect, the moment it was made.</summary>
    public DateTimeOffset AcceptedAt { get; set; }

    /// <summary>The officer who decided; empty when no decision was needed.</summary>
    public string AcceptedBy { get; set; } = "";
    public DateTimeOffset? ReviewedAt { get; set; }
    public string? ReviewReason { get; set; }
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>When the mark was last compared with the data.</summary>
    public DateTimeOffset LookedAt { get; set; } = DateTimeOffset.UnixEpoch;
    public long Version { get; set; }

    /// <summary>The mark waits for an officer: it has no effect yet, or it has and the data contradict it.</summary>
    public bool WantsReview => State == MarkState.Waiting || (State == MarkState.Standing && Doubtful && ReviewedAt is null);

    /// <summary>The mark as placed on the time axis of its outlet.</summary>
    public PlacedMark Placed =>
        new(Id, Kind, BeijingTime.ClockOf(FromAt), BeijingTime.ClockOf(ToAt), BeijingTime.ClockOf(MadeAt))
        {
            Factors = Factors,
            Reviewed = ReviewedAt is not null,
            Position = MadeBy == Flags.MarkReportedStates.Maker ? null : Position,
        };

    /// <summary>E.g. 7月1日08:00至7月1日10:30.</summary>
    public string Span => $"{BeijingTime.ClockOf(FromAt):M月d日HH:mm}至{BeijingTime.ClockOf(ToAt):M月d日HH:mm}";

    InboxSummary IStateful.DescribeForInbox() =>
        new("mark", "标记", $"{EnterpriseName} {Name}", $"{OutletName} {Span}", StateLabel, $"/marks/{Id}", [.. InboxEntries()])
        {
            Group = WorkGroup.Monitoring,
            Matter = $"“{Name}”标记：{StateLabel}",
            Alike = $"{OutletId} {Kind} {StateLabel}",
        };

    private string StateLabel =>
        WantsReview && State == MarkState.Standing ? "与数据不符"
        : WantsReview && Late ? "逾期补标"
        : State.InChinese();

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (WantsReview)
            yield return new InboxEntry("审核", MadeAt) { Permission = Permission.ReviewData, Act = "accept" };
        if (State == MarkState.Refused)
            yield return new InboxEntry("核对", EndedAt ?? MadeAt)
            {
                Permission = Permission.MarkData,
                Box = InboxBox.Returned,
                ShowsUntil = EndedAt?.AddDays(7),
            };
    }
}
