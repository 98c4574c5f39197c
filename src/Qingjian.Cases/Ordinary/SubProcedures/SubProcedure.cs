using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.SubProcedures;

/// <summary>What runs beside a case with a life of its own: a seizure, a transfer, a suit. Its papers and clocks lie in the file of the case.</summary>
internal abstract class SubProcedure : IStateful, IOfEnterprise
{
    // How long an end stays in the inbox; the house's own setting.
    private static readonly TimeSpan Remembered = TimeSpan.FromDays(7);

    public string Id { get; init; } = NewId.Make();

    public long Version { get; set; }

    public string CaseId { get; private set; } = "";

    /// <summary>Number of the filing; empty for a case that is not filed yet.</summary>
    public string CaseNumber { get; private set; } = "";

    public string PartyName { get; private set; } = "";

    public string Division { get; private set; } = "";

    public string? EnterpriseId { get; private set; }

    /// <summary>Ids of the officers of the case, as <see cref="NameList"/> keeps them.</summary>
    public string Handlers { get; private set; } = "";

    public DateTimeOffset BegunAt { get; private set; }

    /// <summary>When somebody last acted on it.</summary>
    public DateTimeOffset ActedAt { get; private set; }

    /// <summary>Last instant of its clock that ends first; null while none runs.</summary>
    public DateTimeOffset? DueAt { get; private set; }

    public abstract InboxSummary DescribeForInbox();

    /// <summary>What has to be done here before the case may be closed, e.g. 解除查封; null when nothing has.</summary>
    public virtual string? BeforeClosing() => null;

    /// <summary>Why the case may not be decided so while this runs; null when it may.</summary>
    /// <param name="penalty">What is to be imposed; null for a decision to impose nothing.</param>
    public virtual Refusal? BeforeDeciding(Penalty? penalty) => null;

    /// <summary>Why the case can never end in a fine any more; null while it can.</summary>
    public virtual Refusal? BarsFine() => null;

    /// <summary>The title of a paper of its own: where the name of the kind says either-or, the one thing that this track is.</summary>
    public virtual string TitleOf(string kind) => kind;

    /// <summary>What it has of its own for an item that somebody ticks, beside what the case has.</summary>
    public virtual IEnumerable<ItemMaterial> Shows(FileMaterial material) => [];

    /// <summary>It begins beside this case.</summary>
    public void Join(Case caseFile, DateTimeOffset at)
    {
        (CaseId, CaseNumber, PartyName, Division, EnterpriseId, BegunAt) = (caseFile.Id, caseFile.Number, caseFile.Party.Name, caseFile.Division, caseFile.EnterpriseId, at);
        HandledBy(caseFile);
    }

    /// <summary>The case beside which it began is filed.</summary>
    public void Numbered(Case caseFile) => CaseNumber = caseFile.Number;

    /// <summary>The name of the case's party was corrected.</summary>
    public void Renamed(Case caseFile) => PartyName = caseFile.Party.Name;

    /// <summary>Whoever handles the case handles it.</summary>
    public void HandledBy(Case caseFile) => Handlers = NameList.Of(caseFile.Investigators.Select(each => each.PersonId));

    /// <summary>Keeps what its inbox lines tell of the last act and of its running clocks.</summary>
    public virtual void Acted(DateTimeOffset at, IEnumerable<DeadlineInstance> running) =>
        (ActedAt, DueAt) = (at, running.Where(clock => clock.Watched).Min(clock => clock.EndsAt));

    /// <summary>A turn of the officers of the case.</summary>
    protected InboxEntry ByOfficers(string step) =>
        new(step, ActedAt)
        {
            Permission = Permission.ReadCases,
            People = Officers(),
            Due = DueAt,
            EscalatesWhenDue = true,
        };

    /// <summary>Somebody else has ended it, and the officers are to know for a while: in 退回 what they asked for in vain, else in 抄送.</summary>
    protected InboxEntry Tells(string what, InboxBox box) => ByOfficers(what) with { Box = box, Due = null, ShowsUntil = ActedAt + Remembered };

    /// <summary>A turn of everybody with the duty who does not handle the case.</summary>
    protected InboxEntry By(Permission permission, string step) =>
        new(step, ActedAt)
        {
            Permission = permission,
            Except = Officers(),
            Due = DueAt,
            EscalatesWhenDue = true,
        };

    private string[] Officers() => Handlers.Split('|', StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>How a case names one of its side tracks.</summary>
/// <param name="Type">Kind of the track, as in its steps.</param>
/// <param name="Id">Its id.</param>
internal sealed record TrackName(string Type, string Id);
