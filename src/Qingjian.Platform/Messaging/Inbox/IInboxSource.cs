using System.Text.Json.Serialization;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>One line of the inbox.</summary>
/// <param name="Kind">Chinese word for the kind of matter, e.g. 线索, 任务; also the filter.</param>
/// <param name="Id">Id of the object.</param>
/// <param name="Title">Number and target, shown as the link.</param>
/// <param name="Step">What is to be done, e.g. 初核.</param>
/// <param name="From">Who or what it came from.</param>
/// <param name="ArrivedAt">When it came into this box.</param>
/// <param name="DueAt">When the step is due; null where it has no limit, or the calendar is not loaded that far.</param>
/// <param name="State">Chinese word for the object's state.</param>
/// <param name="Path">Address of its page in the console.</param>
public sealed record InboxItem(
    string Kind,
    string Id,
    string Title,
    string Step,
    string From,
    DateTimeOffset ArrivedAt,
    DateTimeOffset? DueAt,
    string State,
    string Path
)
{
    /// <summary>Enterprise it is about; null for none, or where the source does not say.</summary>
    public string? EnterpriseId { get; init; }

    /// <summary>What is wrong, in a line; null where the title says it.</summary>
    public string? Matter { get; init; }

    /// <summary>Where it came from, in a word.</summary>
    public string? Tag { get; init; }

    /// <summary>A grouping key: lines of one type and step with the same value have the same cause.</summary>
    public string? Alike { get; init; }

    /// <summary>Its section of the workbench.</summary>
    public WorkGroup Group { get; init; } = WorkGroup.Other;

    /// <summary>Type of an entity with a state machine, e.g. task; null for other inbox rows.</summary>
    public string? Type { get; init; }

    /// <summary>The caller may do it, but it is usually done by another post. Such lines come last, and the badge leaves them out.</summary>
    public bool OfAnotherPost { get; init; }

    /// <summary>The step is a right that may be left unused, and the badge leaves it out.</summary>
    public bool Optional { get; init; }

    /// <summary>The matter does not wait for this step, so any other step of the matter leads its row.</summary>
    [JsonIgnore]
    public bool IsIncidental { get; init; }

    /// <summary>The caller's other steps in the same matter, the most pressing first. They have no rows of their own and are not counted.</summary>
    public IReadOnlyList<InboxItem> Others { get; init; } = [];
}

/// <summary>A module's contribution to the inbox of the present caller. Register with <c>AddScoped&lt;IInboxSource, …&gt;()</c>. If its lines derive from other
/// people's clues, tasks, cases or orders, make sure that <see cref="Live.Audience"/> notifies its readers when those change.</summary>
public interface IInboxSource
{
    /// <summary>Kinds this source answers for.</summary>
    IReadOnlyList<string> Kinds { get; }

    /// <summary>At most <paramref name="max"/> lines: those due first (for <see cref="InboxBox.Done"/>: the latest), and how many there are in all.</summary>
    Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct);
}

/// <summary>What one source has for one box.</summary>
/// <param name="Items">The first lines.</param>
/// <param name="Total">How many there are.</param>
public sealed record InboxSlice(IReadOnlyList<InboxItem> Items, int Total)
{
    /// <summary>A slice without lines.</summary>
    public static InboxSlice Empty { get; } = new([], 0);
}
