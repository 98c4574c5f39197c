namespace Qingjian.Monitoring.Supervision.DutyDesk;

/// <summary>Somebody on a shift.</summary>
/// <param name="PersonId">Person.</param>
/// <param name="Name">Name.</param>
internal sealed record OnDuty(string PersonId, string Name);

/// <summary>班次: one shift of an organisation's 24-hour watch, from one hour to another.</summary>
internal sealed class DutyShift : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public required string OrganisationId { get; init; }
    public required string OrganisationName { get; init; }
    public required string Division { get; init; }

    /// <summary>Prefix of the area whose alarms this watch answers.</summary>
    public required string Area { get; init; }

    /// <summary>白班, 夜班, …</summary>
    public required string Name { get; init; }
    public DateTimeOffset FromAt { get; init; }

    /// <summary>Exclusive.</summary>
    public DateTimeOffset ToAt { get; init; }
    public IReadOnlyList<OnDuty> People { get; set; } = [];
    public required string EditedBy { get; set; }
    public DateTimeOffset EditedAt { get; set; }

    public bool Has(string personId) => People.Any(each => each.PersonId == personId);
}

/// <summary>What was left undone when a shift ended.</summary>
/// <param name="Kind">Chinese: 警情, 督办.</param>
/// <param name="Title">What.</param>
/// <param name="Path">Its page.</param>
internal sealed record OpenItem(string Kind, string Title, string Path);

/// <summary>交接班: what one shift leaves to the next; both sign.</summary>
internal sealed class DutyHandover : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public required string ShiftId { get; init; }
    public required string OrganisationId { get; init; }
    public required string OrganisationName { get; init; }
    public required string Division { get; init; }
    public required string ShiftName { get; init; }
    public DateTimeOffset FromAt { get; init; }
    public DateTimeOffset ToAt { get; init; }
    public required string Note { get; init; }
    public IReadOnlyList<OpenItem> OpenItems { get; init; } = [];

    /// <summary>Alarms answered during the shift.</summary>
    public int Handled { get; init; }
    public required string GivenById { get; init; }
    public required string GivenBy { get; init; }
    public DateTimeOffset GivenAt { get; init; }
    public string? TakenById { get; set; }
    public string? TakenBy { get; set; }
    public DateTimeOffset? TakenAt { get; set; }
    public string? TakenNote { get; set; }
}

/// <summary>警情: something the 24-hour watch has to look at now.</summary>
internal sealed class DutyAlarm : IDivisionScoped
{
    public long Position { get; init; }
    public required string Id { get; init; }

    /// <summary>verdict, silence, event, unanswered, condition.</summary>
    public required string Kind { get; init; }
    public required string SourceId { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string OutletId { get; init; }
    public required string Colour { get; set; }

    /// <summary>The most serious description that was given of the event.</summary>
    public required string Title { get; set; }

    /// <summary>Code of what the title is about; null where that is no single factor.</summary>
    public string? Factor { get; set; }

    /// <summary>The sentences reported about the alarm, the latest first, one per line.</summary>
    public required string Sentence { get; set; }

    /// <summary>How often it happened that day before it was answered.</summary>
    public int Times { get; set; } = 1;

    /// <summary>The page with the details.</summary>
    public required string Path { get; set; }
    public DateTimeOffset At { get; init; }

    /// <summary>When subscribers were notified that nobody had answered the alarm.</summary>
    public DateTimeOffset? ToldAt { get; set; }
    public DateTimeOffset? AcknowledgedAt { get; set; }
    public string? AcknowledgedById { get; set; }
    public string? AcknowledgedBy { get; set; }
    public string? Note { get; set; }

    /// <summary>The undecided orders of the alarm's causes, a line each: an id or an <see cref="OrderKey"/>. Null where only the 24-hour watch can end the
    /// alarm.</summary>
    public string? AwaitedOrders { get; set; }

    /// <summary>Names an order of the outlet, which may not be issued yet when its alarm is raised.</summary>
    public static string OrderKey(string trigger, string factor, DateOnly day) => $"{trigger} {factor} {day.DayNumber}";
}
