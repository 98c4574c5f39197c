using Qingjian.Judgement.Rules;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>One verdict folded into an order.</summary>
/// <param name="VerdictId">The verdict, or the silence.</param>
/// <param name="From">First instant.</param>
/// <param name="To">End, exclusive.</param>
/// <param name="Value">Value compared.</param>
/// <param name="Multiple">Times over the limit.</param>
/// <param name="Sentence">Chinese sentence.</param>
/// <param name="Withdrawn">Why it no longer stands (judged anew); null while it does.</param>
internal sealed record Occurrence(
    string VerdictId,
    DateTimeOffset From,
    DateTimeOffset To,
    decimal? Value,
    decimal? Multiple,
    string Sentence,
    string? Withdrawn = null
);

/// <summary>电子督办单. Repeats of one outlet, factor and rule within a natural day are one order with growing occurrences.</summary>
[SearchIndex(nameof(Number), nameof(EnterpriseName), nameof(OutletName), nameof(Title))]
internal sealed class SupervisionOrder : IStateful<OrderState>, INumbered, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Number { get; init; }
    public long Version { get; set; }
    public OrderState State { get; set; }

    /// <summary>warning, dispatch, handling: of the supervision rules.</summary>
    public required string Class { get; init; }

    /// <summary>Word of the supervision rules: day_exceeded, hour_exceeded, silence, low_temperature, …</summary>
    public required string Trigger { get; init; }
    public required string Colour { get; set; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }

    /// <summary>HJ 212 code; empty for a silence.</summary>
    public required string Factor { get; init; }
    public required string FactorName { get; init; }

    /// <summary>The natural day of the data.</summary>
    public DateOnly Day { get; init; }
    public required string Title { get; set; }

    /// <summary>Sentence of the gravest verdict that still stands.</summary>
    public required string Summary { get; set; }
    public string? LimitName { get; set; }
    public decimal? Value { get; set; }
    public decimal? Limit { get; set; }
    public string? Unit { get; set; }
    public decimal? Multiple { get; set; }
    public Trust Trust { get; set; }
    public IReadOnlyList<Occurrence> Occurrences { get; set; } = [];
    public DateTimeOffset FromAt { get; set; }
    public DateTimeOffset ToAt { get; set; }

    /// <summary>No end of the event was published. Some events have no end, so people are shown <see cref="IsGoingOn"/>.</summary>
    public bool Ongoing { get; set; }
    public DateTimeOffset IssuedAt { get; set; }

    /// <summary>When the enterprise's answer is due.</summary>
    public DateTimeOffset DueAt { get; set; }

    /// <summary>When the bureau's check is due; null when the rules set no limit.</summary>
    public DateTimeOffset? CheckDueAt { get; set; }

    /// <summary>The check is due on a day of a provisional calendar year (暂定).</summary>
    public bool DueProvisional { get; set; }

    /// <summary>0 the enterprise, 1 the county, 2 the city, 3 the province.</summary>
    public int Level { get; set; }

    /// <summary>Whether it was published that the order stayed unanswered up to the last level.</summary>
    public bool UnansweredTold { get; set; }

    /// <summary>When the first answer was due; null where none is asked.</summary>
    public DateTimeOffset? FirstDueAt { get; set; }
    public DateTimeOffset? FirstAnsweredAt { get; set; }

    /// <summary>How often the bureau was urged to check.</summary>
    public int Urged { get; set; }
    public DateTimeOffset? UrgedAt { get; set; }
    public DateTimeOffset? ReceivedAt { get; set; }
    public string? ReceivedBy { get; set; }
    public DateTimeOffset? AnsweredAt { get; set; }
    public DateTimeOffset? CheckedAt { get; set; }
    public string? CheckedBy { get; set; }
    public DateTimeOffset? ClosedAt { get; set; }
    public string? CloseNote { get; set; }

    /// <summary>The outcome confirmed the exceedance, which therefore goes on counting for risk and credit.</summary>
    public bool Established { get; set; }

    /// <summary>How often it was sent back.</summary>
    public int Returns { get; set; }

    /// <summary>Digest of the rulebook it was issued under.</summary>
    public required string Rulebook { get; init; }

    /// <summary>Digest of the supervision rules.</summary>
    public required string RuleDigest { get; init; }

    /// <summary>Whether the order rests on verdicts that can be upheld; otherwise it rests on an event that another part of the program published.</summary>
    public bool OfVerdicts => VerdictTriggers.Contains(Trigger) || Trigger is "low_temperature_day" or "maintenance_over";

    /// <summary>The triggers raised by a verdict on the value of a factor; their titles include the factor's name.</summary>
    public static readonly string[] VerdictTriggers = ["hour_exceeded", "hour_dispatch", "hour_warning", "day_exceeded", "day_warning"];

    /// <summary>持续中: the event is known to go on. That is never so for what is over, such as a day's mean, or where nothing watches for the end.</summary>
    public static bool IsGoingOn(string trigger, bool ongoing, DateTimeOffset toAt, DateTimeOffset now) =>
        ongoing
        && trigger switch
        {
            "silence" or "link_abnormal" or "data_missing" or "calibration_missed" => true,
            // Only later values end these events, and such values may never come.
            "hour_exceeded" or "hour_warning" or "hour_dispatch" or "persistent_hours" or "low_temperature" => toAt > now.AddDays(-1),
            _ => false,
        };

    /// <summary>Verdicts that still stand.</summary>
    public IReadOnlyList<Occurrence> Standing => [.. Occurrences.Where(each => each.Withdrawn is null)];

    InboxSummary IStateful.DescribeForInbox() =>
        new("order", "督办", $"{Number} {EnterpriseName}", Title, State.InChinese(), $"/orders/{Id}", [.. InboxEntries()])
        {
            Group = WorkGroup.Monitoring,
            Matter = Title,
            Tag = "在线监控",
            Alike = $"{OutletId} {Factor} {Trigger}",
        };

    // The enterprise answers and an officer checks; an overdue answer appears in the urged box of both.
    private IEnumerable<InboxEntry> InboxEntries()
    {
        var (answer, check) = (
            new InboxEntry("反馈", IssuedAt) { Permission = Permission.AnswerOrders, Due = DueAt },
            new InboxEntry("核查", AnsweredAt ?? IssuedAt) { Permission = Permission.CheckOrders, Due = CheckDueAt }
        );
        switch (State)
        {
            // A trend appears in the inbox as its own reminder, which takes the receipt.
            case OrderState.Reminded when Trigger != "trend":
                yield return answer with
                {
                    Step = "查看提醒",
                    Due = null,
                };
                break;
            case OrderState.Issued or OrderState.SentBack:
                if (State == OrderState.SentBack)
                    answer = answer with { Step = "重新反馈" };
                yield return answer;
                if (State == OrderState.SentBack)
                    yield return answer with
                    {
                        Box = InboxBox.Returned,
                    };
                yield return answer with
                {
                    Box = InboxBox.Urged,
                    ShowsFrom = DueAt,
                };
                yield return check with
                {
                    Step = "催办",
                    Due = DueAt,
                    Box = InboxBox.Urged,
                    ShowsFrom = DueAt,
                };
                break;
            case OrderState.Answered:
                yield return check;
                if (Urged > 0)
                    yield return check with
                    {
                        Box = InboxBox.Urged,
                    };
                break;
        }
    }
}

/// <summary>A mark as an enterprise makes it in its answer.</summary>
/// <param name="Kind">Code of the supervision rules.</param>
/// <param name="Name">Chinese.</param>
/// <param name="From">Beginning.</param>
/// <param name="To">End, exclusive.</param>
/// <param name="Note">What happened.</param>
internal sealed record StatedMark(string Kind, string Name, DateTimeOffset From, DateTimeOffset To, string Note);

/// <summary>An enterprise's answer. Never changed; a further answer is a further row.</summary>
internal sealed class OrderAnswer : IDivisionScoped, IOfEnterprise, ISequenced
{
    public required string Id { get; init; }
    public required string OrderId { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public DateTimeOffset At { get; init; }
    public long Position { get; init; } = ISequenced.Pending;
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public required string Post { get; init; }
    public required string Cause { get; init; }
    public required string CauseName { get; init; }
    public required string Text { get; init; }
    public required string Measures { get; init; }
    public IReadOnlyList<StatedMark> Marks { get; init; } = [];
    public IReadOnlyList<string> FileIds { get; init; } = [];
    public bool Late { get; init; }

    /// <summary>accepted, sentBack, upheld or withdrawn.</summary>
    public string? Outcome { get; set; }
    public string? OutcomeReason { get; set; }
    public DateTimeOffset? OutcomeAt { get; set; }
    public string? OutcomeBy { get; set; }
}

/// <summary>To whom an order was delivered.</summary>
internal sealed class OrderDelivery
{
    public required string Id { get; init; }
    public required string OrderId { get; init; }

    /// <summary>enterprise, county, city, province.</summary>
    public required string To { get; init; }
    public required string Name { get; init; }
    public string? OrganisationId { get; init; }
    public DateTimeOffset At { get; init; }
    public DateTimeOffset? ReceivedAt { get; set; }
    public string? ReceivedBy { get; set; }
}
