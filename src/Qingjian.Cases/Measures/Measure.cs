using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures;

/// <summary>A sub-procedure that restrains the party's property or its production, by a paper that the party receives.</summary>
internal abstract class Measure : SubProcedure
{
    /// <summary>Number of the paper that puts the measure in effect; empty until there is one.</summary>
    public string Number { get; set; } = "";

    /// <summary>When the measure took effect; null if it was never carried out.</summary>
    public DateTimeOffset? InEffectAt { get; set; }

    /// <summary>Beijing day on which the measure ceased to be in effect.</summary>
    public DateOnly? EndedOn { get; set; }

    /// <summary>How many of its papers for the party are not served yet.</summary>
    public int Unserved { get; set; }

    /// <summary>Awaits the issue of a paper of the measure, and counts it as unserved if it is for the party.</summary>
    public async Task<Paper> RecordIssue(Task<Paper> issue)
    {
        var paper = await issue;
        Unserved += paper.ForParty ? 1 : 0;
        return paper;
    }

    /// <summary>Records that a paper of the measure was served. A correction is not counted here, because the case tracks it.</summary>
    public void RecordService(Paper paper) => Unserved -= paper.CorrectsId is null && Unserved > 0 ? 1 : 0;

    /// <summary>Whether the officers have a paper of the measure to serve.</summary>
    protected virtual bool HasUnservedPapers() => Unserved > 0;

    /// <summary>When the unserved papers are due; null where the law sets no day. The term of the measure itself is no deadline for service.</summary>
    protected abstract DateTimeOffset? FindServiceDue();

    /// <summary>Describes whether and when the measure was carried out, for the reviewer's checklist.</summary>
    protected (string, string?) DescribeExecution() => ("实施情况", InEffectAt is { } at ? $"已于{PaperWords.Of(at)}实施" : "尚未实施");

    protected InboxSummary BuildInboxSummary(string type, string word, string state, string path, IEnumerable<InboxEntry> entries) =>
        new(
            type,
            word,
            $"{Number} {PartyName}".Trim(),
            CaseNumber,
            state,
            path,
            [.. HasUnservedPapers() ? entries.Prepend(EntryForOfficers("送达文书") with { Due = FindServiceDue() }) : entries]
        )
        {
            Group = WorkGroup.Cases,
        };

    /// <summary>An inbox entry for the party, on the party's own page.</summary>
    protected InboxEntry EntryForParty(string step) =>
        new(step, ActedAt)
        {
            Permission = Permission.StateDefence,
            Path = $"/my-cases/{CaseId}/measures",
            Due = DueAt,
        };
}

/// <summary>A measure that restrains the party for months, on a ground of the law, and is made public.</summary>
internal abstract class Restraint : Measure
{
    /// <summary>The agency in whose name it is taken.</summary>
    public string AgencyName { get; set; } = "";

    /// <summary>The ground in the words of the law.</summary>
    public string Ground { get; set; } = "";

    /// <summary>Articles that it rests on.</summary>
    public string Basis { get; set; } = "";

    /// <summary>Last Beijing day of its term; null where it has none.</summary>
    public DateOnly? EndsOn { get; set; }

    /// <summary>Beijing day on which its term was extended.</summary>
    public DateOnly? ExtendedOn { get; set; }

    /// <summary>Beijing day on which it put an end to the discharge, and so to a daily fine (按日办法 art 20).</summary>
    public DateOnly? HaltedOn { get; set; }

    /// <summary>Chinese word for its kind, e.g. 查封.</summary>
    public abstract string Word { get; }

    /// <summary>Beijing days on which it was lifted in part.</summary>
    public virtual IReadOnlyList<DateOnly> PartsReleasedOn() => [];
}

/// <summary>The term of a measure is over.</summary>
/// <param name="LastDay">Its last Beijing day.</param>
internal sealed record TimeUp(DateOnly LastDay);
