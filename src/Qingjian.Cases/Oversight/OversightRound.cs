namespace Qingjian.Cases.Oversight;

internal enum OversightKind
{
    [Label("全面稽查")]
    Full,

    [Label("专项稽查")]
    Special,

    [Label("定向稽查")]
    Directed,
}

internal enum OversightState
{
    [Label("待抽取", Tone.Near)]
    Planned,

    [Label("稽查中", Tone.Accent)]
    Examining,

    [Label("待签发", Tone.Near)]
    Concluded,

    [Label("整改中", Tone.Blue)]
    Mending,

    [Label("已办结", Tone.Good)]
    Closed,

    [Label("已撤销", Tone.Paused)]
    Void,
}

/// <summary>Shared by an oversight and its findings: which agency is inspected, and from which area.</summary>
internal interface IOverseen
{
    /// <summary>Ids of the organisations that make up the agency: a branch has its team and its townships.</summary>
    IReadOnlyList<string> Units { get; }

    /// <summary>Area of the post that planned it.</summary>
    string ByDivision { get; }
}

/// <summary>The two sides of an oversight.</summary>
internal static class OversightSides
{
    public static bool IsOfAgency(this IOverseen entity, Caller caller) => entity.Units.Contains(caller.OrganisationId);

    /// <summary>Why the caller may not act for those who inspect, or null.</summary>
    public static Refusal? CheckIsInspector(this IOverseen entity, Caller caller) =>
        !entity.IsOfAgency(caller) && entity.ByDivision.StartsWith(caller.Division, StringComparison.Ordinal)
            ? null
            : Refusal.OfCaller("oversight-own-agency", "该步骤由组织稽查的机关办理，被稽查单位的人员不能办理。");

    /// <summary>Why the caller may not act for the agency, or null.</summary>
    public static Refusal? CheckIsInspected(this IOverseen entity, Caller caller) =>
        entity.IsOfAgency(caller) ? null : Refusal.OfCaller("oversight-other-agency", "该步骤由被稽查单位办理。");

    public static Refusal OwnWorkRefusal => Refusal.OfCaller("oversight-own-work", "您参与过该事项的办理，请由稽查组的其他人员办理。");
}

/// <summary>执法稽查 of one agency, stored in that agency's area. It runs from the plan until the last finding is rectified.</summary>
internal sealed class OversightRound : IStateful<OversightState>, IOverseen
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public OversightState State { get; set; }
    public long Version { get; set; }
    public string Number { get; set; } = "";
    public OversightKind Kind { get; init; }
    public required string OrganisationId { get; init; }
    public required string OrganisationName { get; init; }
    public required IReadOnlyList<string> Units { get; init; }
    public required string ByDivision { get; init; }

    /// <summary>First and last Beijing day of the work that is looked at.</summary>
    public DateOnly PeriodFrom { get; init; }
    public DateOnly PeriodTo { get; init; }

    [FormField("稽查事项", MaxLength = 500)]
    public required string Subject { get; init; }

    /// <summary>The keyword that filters the list of a special oversight.</summary>
    public string? Keyword { get; init; }

    /// <summary>The team members, the leader first.</summary>
    public required IReadOnlyList<OversightMember> Team { get; set; }

    [FormField("计划完成日期")]
    public DateOnly FinishBy { get; init; }

    /// <summary>Null for a directed oversight, whose files are named rather than drawn.</summary>
    public OversightDraw? Draw { get; set; }

    /// <summary>The number of findings noted. Unmended counts those that are still open.</summary>
    public int Findings { get; set; }
    public int Unmended { get; set; }
    public string? Opinion { get; set; }
    public DateOnly? MendBy { get; set; }
    public DateTimeOffset PlannedAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }

    public List<string> TeamIds() => [.. Team.Select(member => member.PersonId)];

    /// <summary>Why the caller may not examine for it, or null.</summary>
    public Refusal? CheckIsMember(Caller caller) =>
        caller.IsAmong(TeamIds()) ? this.CheckIsInspector(caller) : Refusal.OfCaller("oversight-not-member", "您不是该稽查组的成员，请联系组长添加。");

    public InboxSummary DescribeForInbox() =>
        new("oversight", "执法稽查", $"{Number} {OrganisationName}", Kind.InChinese(), State.InChinese(), $"/oversights/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries()
    {
        var team = new InboxEntry("稽查", ActedAt)
        {
            People = TeamIds(),
            Due = BeijingTime.EndOf(FinishBy),
            EscalatesWhenDue = true,
        };
        return State switch
        {
            OversightState.Planned =>
            [
                team with
                {
                    Step = "抽取",
                    Permission = Permission.ScoreFiles,
                    ShowsFrom = Draw is null ? null : BeijingTime.StartOf(Draw.ValueOn),
                },
            ],
            OversightState.Examining => [team with { Permission = Permission.ReadCases }],
            OversightState.Concluded => [new("签发稽查意见书", ActedAt) { Permission = Permission.DecideCases, Division = ByDivision }],
            _ => [],
        };
    }
}

internal sealed record OversightMember(string PersonId, string Name);

/// <summary>The sealed list and the draw from it. The list's text and secret are stored in a <see cref="Quality.Scoring.ReviewPool"/>.</summary>
/// <param name="Cases">The number of cases on the list; <paramref name="Inspections"/> is the number of inspections.</param>
/// <param name="Value">The public value, once it is known.</param>
internal sealed record OversightDraw(
    int Cases,
    int Inspections,
    int Picked,
    string PoolDigest,
    string SecretDigest,
    string ValueName,
    DateOnly ValueOn,
    string? Value
);
