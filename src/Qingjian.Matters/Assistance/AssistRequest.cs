namespace Qingjian.Matters.Assistance;

internal enum AssistState
{
    [Label("待签收", Tone.Blue)]
    Asked,

    [Label("协查中", Tone.Accent)]
    Taken,

    [Label("待接收", Tone.Near)]
    Answered,

    [Label("已接收", Tone.Good)]
    Received,

    [Label("未能协助", Tone.Paused)]
    Declined,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>A piece of evidence as it was handed over.</summary>
/// <param name="Sha256">Its digest then, in hex.</param>
internal sealed record Exhibit(string FileId, string Name, string Sha256);

/// <summary>Who obtained evidence, when, where and how, and who handed it over.</summary>
internal sealed record Custody(
    string TakenBy,
    DateTimeOffset TakenAt,
    string TakenWhere,
    string How,
    string HandedBy,
    DateTimeOffset HandedAt,
    IReadOnlyList<Exhibit> Exhibits
);

/// <summary>协助调查 (办法30 art 22): another bureau obtains evidence in its own area, and it comes back with its custody.</summary>
internal sealed class AssistRequest : IStateful<AssistState>, IShared
{
    public required string Id { get; init; }
    public required string Number { get; init; }

    /// <summary>Area of whoever asks.</summary>
    public required string Division { get; init; }
    public required string Asker { get; init; }
    public required string AskedById { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public required string Helper { get; init; }

    /// <summary>Area of the bureau that is asked, if that bureau uses this installation; otherwise the requester enters what its letters say.</summary>
    public string? HelperDivision { get; init; }
    public string Guests { get; init; } = "";

    /// <summary>The clue that it serves.</summary>
    public required string ClueId { get; init; }
    public required string Target { get; init; }

    [FormField("协助事项", MaxLength = 2000)]
    public required string Matter { get; init; }

    [FormField("联系人和电话", MaxLength = 60)]
    public required string Contact { get; init; }

    /// <summary>Last Beijing day.</summary>
    [FormField("期限", DaysAhead = 365)]
    public DateOnly DueOn { get; init; }
    public string? Answer { get; set; }

    /// <summary>One entry for each handover; entries are never removed.</summary>
    public IReadOnlyList<Custody> Custodies { get; set; } = [];
    public AssistState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new("assist-request", "协助调查", $"{Number} {Target}", Asker, State.InChinese(), $"/assist-requests/{Id}", [.. InboxEntries()]);

    /// <summary>A refusal when the caller does not speak for the bureau that is asked.</summary>
    public Refusal? CheckIsHelper(Caller caller) =>
        HelperDivision is null || HelperDivision == caller.DivisionCode ? null : Refusal.OfCaller("not-helper", $"该步骤由{Helper}办理。");

    /// <summary>A refusal when the caller belongs to the bureau that is asked: a higher bureau sees the request as its own area's, but is still not the
    /// requester.</summary>
    public Refusal? CheckIsAsker(Caller caller) => HelperDivision == caller.DivisionCode ? Refusal.OfCaller("not-asker", $"该步骤由{Asker}办理。") : null;

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State is AssistState.Asked or AssistState.Taken)
            yield return new InboxEntry(State == AssistState.Asked ? "签收" : "交回证据", AskedAt)
            {
                Permission = Permission.HandleTasks,
                Division = HelperDivision,
                People = HelperDivision is null ? [AskedById] : [],
                Except = HelperDivision is null ? [] : [AskedById],
                Due = BeijingTime.EndOf(DueOn),
                EscalatesWhenDue = true,
            };
        if (State == AssistState.Answered)
            yield return new InboxEntry("核对并接收", Custodies is [.., var last] ? last.HandedAt : AskedAt)
            {
                Permission = Permission.HandleTasks,
                People = [AskedById],
            };
    }
}
