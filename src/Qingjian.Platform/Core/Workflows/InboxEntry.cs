using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>The inbox entry of an entity: how it is shown there, and whose turn it is to act.</summary>
/// <param name="ObjectType">Entity type, as in its history entries.</param>
/// <param name="Kind">Chinese word for the kind of matter, e.g. 督办; also the filter of the inbox.</param>
/// <param name="Title">Number and target.</param>
/// <param name="From">Who or what it came from.</param>
/// <param name="State">Chinese word for its state.</param>
/// <param name="Path">Address of its page in the console.</param>
/// <param name="Entries">Whose turn it is; none once it has ended.</param>
public sealed record InboxSummary(
    string ObjectType,
    string Kind,
    string Title,
    string From,
    string State,
    string Path,
    params IReadOnlyList<InboxEntry> Entries
)
{
    /// <summary>The enterprise whose file lists the entity while it is open. Entities that belong to an enterprise (<see cref="IOfEnterprise"/>) need not set
    /// this.</summary>
    public string? EnterpriseId { get; init; }

    /// <summary>How the audit log names the entity, where the title says more than an auditor needs.</summary>
    public string? AuditTitle { get; init; }

    /// <summary>What is wrong, in a line (<see cref="Headline"/>). Rows lead with it; without it they lead with the title.</summary>
    public string? Matter { get; init; }

    /// <summary>Where it came from, in a word, e.g. 双随机.</summary>
    public string? Tag { get; init; }

    /// <summary>Entities of one type that wait for the same step and have the same value here share one row of the workbench.</summary>
    public string? Alike { get; init; }

    /// <summary>The workbench section for those of the entity's inbox entries that name none.</summary>
    public WorkGroup Group { get; init; } = WorkGroup.Other;
}

/// <summary>An inbox item (a to-do): the step that waits, and who is shown it. A user sees it only if all conditions that are set hold for him.</summary>
/// <param name="Step">What is to be done, e.g. 初核.</param>
/// <param name="Since">When the step reached its addressee.</param>
/// <param name="Group">Its section of the workbench, where that is not <see cref="InboxSummary.Group"/>.</param>
public sealed record InboxEntry(string Step, DateTimeOffset Since, WorkGroup? Group = null)
{
    /// <summary>The box that holds the entry. For two boxes, give two entries. 已办 is filled automatically; naming it here only gives holders of the permission
    /// a different page.</summary>
    public InboxBox Box { get; init; } = InboxBox.Todo;

    /// <summary>Name in camel case of the action that the step leads to, for a page that takes its primary action from the reader's entry.</summary>
    public string? Act { get; init; }

    /// <summary>The step is a right that may be left unused, such as an objection. It is not counted as work.</summary>
    public bool Optional { get; init; }

    /// <summary>Posts with this permission; null where only <see cref="People"/> decide.</summary>
    public Permission? Permission { get; init; }

    /// <summary>Ids of the only addressees, as in <see cref="Caller.PersonId"/>; empty for everybody who holds the permission.</summary>
    public IReadOnlyList<string> People { get; init; } = [];

    /// <summary>Ids of persons who may not take the step, because nobody checks his own work.</summary>
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>Only posts of this organisation.</summary>
    public string? Organisation { get; init; }

    /// <summary>Only posts of these roles; empty for all that hold the permission.</summary>
    public IReadOnlyList<Role> Roles { get; init; } = [];

    /// <summary>Division whose inbox holds the entry, if not the entity's own: that of a guest, or of the superior bureau.</summary>
    public string? Division { get; init; }

    /// <summary>When the step is due.</summary>
    public DateTimeOffset? Due { get; init; }

    /// <summary>Shows from this instant on, e.g. once it is late.</summary>
    public DateTimeOffset? ShowsFrom { get; init; }

    /// <summary>Shows until this instant.</summary>
    public DateTimeOffset? ShowsUntil { get; init; }

    /// <summary>From <see cref="Due"/> on, the entry also appears in 督办 of the inbox.</summary>
    public bool EscalatesWhenDue { get; init; }

    /// <summary>A page other than the entity's own, e.g. that of the party.</summary>
    public string? Path { get; init; }

    /// <summary>Whether, at the given instant, this entry is addressed to a caller who can see the entity.</summary>
    public bool IsFor(Caller caller, DateTimeOffset at)
    {
        ArgumentNullException.ThrowIfNull(caller);
        return (Permission is not { } permission || caller.May(permission))
            && (People.Count == 0 || caller.IsAmong(People))
            && !caller.IsAmong(Except)
            && caller
                .InEachPost()
                .Any(post => (Roles.Count == 0 || Roles.Any(role => role == post.Role)) && (Organisation is null || Organisation == post.OrganisationId))
            && !(at < ShowsFrom || at >= ShowsUntil);
    }
}

/// <summary>One inbox entry as stored in the main database, queried when a user opens his inbox. The row of <see cref="InboxBox.Done"/> represents the entity
/// itself.</summary>
internal sealed class TurnRow : IRevealsTask
{
    public required string ObjectType { get; init; }

    [UnderSeal, NamesVisit]
    public required string ObjectId { get; init; }

    /// <summary>0 for the entity itself, then one number for each inbox entry; -1 for the entity as shown to those with a page of their own.</summary>
    public int Ordinal { get; init; }

    /// <summary>Empty for an installation-wide entity.</summary>
    public required string Division { get; set; }
    public string? EnterpriseId { get; set; }
    public required string Kind { get; set; }
    public required string Title { get; set; }
    public required string FromWhom { get; set; }
    public required string State { get; set; }
    public required string Path { get; set; }

    /// <summary>Empty where the entity states no matter; null in a row of an earlier build.</summary>
    public string? Matter { get; set; }
    public string? Tag { get; set; }
    public string? Alike { get; set; }

    /// <summary>The entity's <see cref="IStateful.ParentId"/>.</summary>
    public string? ParentId { get; set; }

    /// <summary>The id at the end of the chain of parents, which all entities of one matter share (<see cref="MatterThreads"/>).</summary>
    public string? ThreadId { get; set; }
    public InboxBox Box { get; set; }
    public WorkGroup WorkGroup { get; set; }
    public required string Step { get; set; }
    public DateTimeOffset Since { get; set; }
    public Permission? Duty { get; set; }

    /// <summary>Ids between bars, <c>|a|b|</c>; empty for everybody.</summary>
    public required string People { get; set; }
    public required string NotPeople { get; set; }
    public string Roles { get; set; } = "";
    public string? OrganisationId { get; set; }
    public DateTimeOffset? DueAt { get; set; }
    public DateTimeOffset? ShowsFrom { get; set; }
    public DateTimeOffset? ShowsUntil { get; set; }
    public bool IsOptional { get; set; }

    public string? RevealedTaskId() => ObjectType == "task" ? ObjectId : null;

    /// <summary>Whether the time of the step is over, so that a later entry names the next step.</summary>
    public bool HasLapsed(DateTimeOffset now) => ShowsUntil <= now;

    /// <summary>The entries whose step can be taken at an instant. Officers can take up a drawn visit before its day, although their inbox then has only one
    /// line for the whole draw.</summary>
    internal static Expression<Func<TurnRow, bool>> CanBeTakenAt(DateTimeOffset now) =>
        row => row.ShowsFrom == null || row.ShowsFrom <= now || row.Duty == Permission.HandleTasks;

    /// <summary>The texts that say what the entity is about, followed by those that say where it came from.</summary>
    public string?[] GetSearchTexts() => [Title, Matter, FromWhom, Tag, Kind];

    public static IEnumerable<TurnRow> BuildRows(IStateful entity, DateTimeOffset now)
    {
        var summary = entity.DescribeForInbox();
        var enterprise = summary.EnterpriseId ?? (entity as IOfEnterprise)?.EnterpriseId;
        yield return Row(0, new InboxEntry("", now) { Box = InboxBox.Done });
        var ordinal = 0;
        foreach (var entry in summary.Entries)
        {
            yield return entry.Box == InboxBox.Done ? Row(-1, entry with { Since = now }) : Row(++ordinal, entry);
            if (entry is { EscalatesWhenDue: true, Due: { } due })
                yield return Row(++ordinal, entry with { Box = InboxBox.Urged, Since = due, ShowsFrom = due });
        }

        TurnRow Row(int at, InboxEntry entry) =>
            new()
            {
                ObjectType = summary.ObjectType,
                ObjectId = entity.Id,
                Ordinal = at,
                Division = entry.Division ?? entity.Division,
                EnterpriseId = enterprise,
                Kind = summary.Kind,
                Title = summary.Title,
                Matter = summary.Matter ?? "",
                Tag = summary.Tag,
                Alike = summary.Alike,
                ParentId = entity.ParentId is { Length: > 0 } parentId ? parentId : null,
                FromWhom = summary.From,
                State = summary.State,
                Path = entry.Path ?? summary.Path,
                Box = entry.Box,
                WorkGroup = entry.Box == InboxBox.Done ? WorkGroup.Other : entry.Group ?? summary.Group,
                Step = entry.Step,
                Since = entry.Since,
                Duty = entry.Permission,
                People = NameList.Of(entry.People),
                NotPeople = NameList.Of(entry.Except),
                Roles = NameList.Of(entry.Roles.Select(role => $"{role}")),
                OrganisationId = entry.Organisation,
                DueAt = entry.Due,
                ShowsFrom = entry.ShowsFrom,
                ShowsUntil = entry.ShowsUntil,
                IsOptional = entry.Optional,
            };
    }

    /// <summary>What is wrong, if the caller may read it. People from outside the bureau read it only on entries that are theirs to act on.</summary>
    public string? MatterFor(Caller caller) =>
        Matter is { Length: > 0 } && ((caller.EnterpriseId is null && !caller.IsOutside) || (Duty is { } permission && caller.May(permission))) ? Matter : null;

    /// <summary>Whether this entry is addressed to the caller, by the same test as the inbox query.</summary>
    public bool IsFor(Caller caller) =>
        (Duty is not { } permission || caller.May(permission))
        && (People.Length == 0 || caller.IsAmong(NameList.Split(People)))
        && !caller.IsAmong(NameList.Split(NotPeople))
        && ((Roles.Length == 0 && OrganisationId is null) || caller.InEachPost().Any(MatchesPost));

    /// <summary>The entry's section of the workbench. What only a head may do is an approval, unless the entry says otherwise.</summary>
    public WorkGroup GetSection() =>
        Duty is not (Access.Permission.ApproveFiling or Access.Permission.DecideCases or Access.Permission.ManageSeals or Access.Permission.ApproveReports)
            ? WorkGroup
        : WorkGroup is WorkGroup.Depart or WorkGroup.Approve or WorkGroup.Seal or WorkGroup.Watch ? WorkGroup
        : WorkGroup == WorkGroup.Cases ? WorkGroup.Approve
        : WorkGroup.Consent;

    private bool MatchesPost(Caller post) =>
        (Roles.Length == 0 || Roles.Contains($"|{post.Role}|", StringComparison.Ordinal)) && (OrganisationId is null || OrganisationId == post.OrganisationId);
}
