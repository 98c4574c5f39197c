using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Draws;

internal enum DrawState
{
    /// <summary>Lists and secret are fixed, their digests public.</summary>
    [Label("已封存", Tone.Blue)]
    Sealed,

    /// <summary>One person has entered the public value.</summary>
    [Label("待复核", Tone.Near)]
    Entered,

    [Label("检查中", Tone.Accent)]
    Drawn,

    /// <summary>Every visit is over; anybody can draw again.</summary>
    [Label("已公开", Tone.Good)]
    Published,

    [Label("已作废", Tone.Paused)]
    Voided,
}

/// <param name="Code">Code of the class.</param>
/// <param name="Name">Its name.</param>
/// <param name="Objects">Objects in the lists.</param>
/// <param name="Least">Least number to draw.</param>
/// <param name="Count">Number to draw.</param>
internal sealed record Quota(string Code, string Name, int Objects, int Least, int Count);

/// <summary>A matter that a draw checks (抽查事项), as the bureau's catalogue had it on the day of sealing.</summary>
internal sealed record DrawMatter(string Code, string Name, string? Basis);

/// <summary>双随机抽查 of one quarter. What may be known before its last visit; the lists lie apart (<see cref="DrawLists"/>).</summary>
internal sealed class Draw : IStateful<DrawState>
{
    public required string Id { get; init; }

    /// <summary>E.g. 演环抽查〔2026〕3号.</summary>
    public required string Number { get; init; }
    public required string Agency { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }
    public int Quarter { get; init; }
    public required IReadOnlyList<Quota> Quotas { get; init; }
    public int Inspectors { get; init; }

    /// <summary>The labels, industries and kinds to which it is confined (定向抽查), in words; null where all may be drawn.</summary>
    public string? Scope { get; init; }

    /// <summary>Empty where each visit checks all matters that concern its object.</summary>
    public IReadOnlyList<DrawMatter> Matters { get; init; } = [];

    /// <summary>SHA-256 of the lists, in hex; public from the start, as is the digest of the secret.</summary>
    public required string PoolDigest { get; init; }
    public required string SecretDigest { get; init; }
    public required string PreparedBy { get; init; }
    public DateTimeOffset PreparedAt { get; init; }

    /// <summary>The public value that nobody knows yet, e.g. the numbers of a lottery draw to come, and the Beijing day it is made known.</summary>
    public required string ValueName { get; init; }
    public DateOnly ValueOn { get; init; }

    /// <summary>The time of the announcement on that day, if given; required when the value is announced on the day of sealing.</summary>
    public DateTimeOffset? ValueAt { get; init; }

    /// <summary>Other departments that take part (部门联合抽查).</summary>
    public IReadOnlyList<string> Partners { get; init; } = [];

    /// <summary>The public value, once two people have typed the same.</summary>
    public string? Value { get; set; }

    /// <summary>What the first person typed. It is shown to nobody, so that the second person has to read the announcement too.</summary>
    public string? EnteredValue { get; set; }

    /// <summary>Id of the person who entered it first.</summary>
    public string? EnteredBy { get; set; }
    public DateTimeOffset? EnteredAt { get; set; }
    public DateTimeOffset? DrawnAt { get; set; }

    /// <summary>Last Beijing day for visits, if one was set.</summary>
    [FormField("检查完成期限", Optional = true)]
    public DateOnly? VisitBy { get; set; }

    /// <summary>Last Beijing day to publish. What is not finished by then follows later.</summary>
    [FormField("公开的期限")]
    public DateOnly PublishBy { get; set; }

    /// <summary>Since when the finished visits are public although others are still open.</summary>
    public DateTimeOffset? PartlyAt { get; set; }

    /// <summary>Since when some visits that were sent out cannot take place as planned; null while all can.</summary>
    public DateTimeOffset? BlockedSince { get; set; }
    public DateTimeOffset? PublishedAt { get; set; }
    public string? VoidedFor { get; set; }
    public DrawState State { get; set; }
    public long Version { get; set; }

    public DateOnly LastVisitDay() => VisitBy ?? PublishBy;

    InboxSummary IStateful.DescribeForInbox() =>
        new("draw", "抽查", Number, Agency, State.InChinese(), $"/draws/{Id}", [.. InboxEntries()]) { Matter = $"双随机抽查{State.InChinese()}" };

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State is DrawState.Sealed)
            yield return new InboxEntry("录入公开随机数", PreparedAt)
            {
                Permission = Permission.TriageClues,
                ShowsFrom = ValueAt ?? BeijingTime.StartOf(ValueOn),
                Due = BeijingTime.EndOf(ValueOn),
                EscalatesWhenDue = true,
            };
        if (State is DrawState.Entered)
            yield return new InboxEntry("复核并抽取", EnteredAt ?? BeijingTime.StartOf(ValueOn))
            {
                Permission = Permission.TriageClues,
                Except = EnteredBy is { } first ? [first] : [],
            };
        if (State is DrawState.Drawn && BlockedSince is { } since)
            yield return new InboxEntry("递补或重新排期", since) { Permission = Permission.DispatchTasks };
    }
}

/// <summary>The lists of a draw and its secret, which nobody may see before the last visit.</summary>
internal sealed class DrawLists
{
    /// <summary>Id of the draw.</summary>
    public required string Id { get; init; }

    /// <summary>Text that the published digest covers.</summary>
    public required string Pool { get; init; }

    [Encrypted("随机抽取的随机种子", ByBox = true)]
    public required string SealedSecret { get; init; }
    public required IReadOnlyList<NumberedInspector> Inspectors { get; init; }

    /// <summary>Who and what was left out of the lists, and why.</summary>
    public required IReadOnlyList<LeftOut> LeftOut { get; init; }
}

/// <param name="Number">Number in the lists.</param>
/// <param name="PersonId">Person.</param>
/// <param name="Name">Name.</param>
internal sealed record NumberedInspector(string Number, string PersonId, string Name)
{
    /// <summary>Department of one who is not of the bureau; his number stands for his id.</summary>
    public string? Department { get; init; }
}

/// <param name="Name">Enterprise or person.</param>
/// <param name="Reason">Why.</param>
internal sealed record LeftOut(string Name, string Reason);

/// <summary>An object that was drawn.</summary>
internal sealed class DrawnSource
{
    public required string Id { get; init; }
    public required string DrawId { get; init; }

    /// <summary>Place in the order drawn, from 1. Substitutes come after the objects of the draw itself.</summary>
    public int Place { get; init; }
    public required string Class { get; init; }
    public required string EnterpriseId { get; init; }

    /// <summary>Its id in the sealed lists. It stays when the file of the enterprise is merged into another.</summary>
    public required string ListedAs { get; init; }
    public required string Name { get; init; }

    /// <summary>Ids of the inspectors drawn; empty when too few were free to go there.</summary>
    public required IReadOnlyList<string> Crew { get; init; }
    public required string TaskId { get; init; }
}

/// <summary>递补 of an object or an inspector; one line of the published file.</summary>
internal sealed class DrawSubstitution
{
    public required string Id { get; init; }
    public required string DrawId { get; init; }

    /// <summary>Place among the substitutions of the draw, from 1.</summary>
    public int Place { get; init; }
    public required string ObjectId { get; init; }
    public required string Cause { get; init; }

    /// <summary>Id of the object, or number of the inspector, that takes the place.</summary>
    public required string Coming { get; init; }

    /// <summary>Number of the inspector who drops out; empty for a vacant place, null where the object drops out.</summary>
    public string? Leaving { get; init; }

    /// <summary>Who was passed over, as <c>number:cause</c> with commas between.</summary>
    public required string Passed { get; init; }
}
