using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>Who is notified of one change, and who is told which entities it touched. In doubt a user is notified, but not told which entities.</summary>
/// <param name="topics">All topics that were raised with the change.</param>
/// <param name="entities">The entities that the change refers to.</param>
internal sealed class Audience(IReadOnlyList<string> topics, Change change, IReadOnlyList<ChangedEntity> entities)
{
    // A firm sees all its own entities of these topics.
    private static readonly string[] FirmTopics = ["orders", "marks", "reminders"];

    // These topics reach the inbox of somebody outside the bureau only through an inbox entry.
    private static readonly string[] OfficeTopics = ["clues", "tasks", "complaints", "inspections", "countersignatures"];

    // Pages show entities of these topics only within their area. Other topics, such as courses and checklists, are read across counties, and go to all.
    private static readonly string[] LocalTopics = [.. FirmTopics, .. OfficeTopics, "cases", "problems"];

    // Permissions of those to whom an IInboxSource shows rows derived from other people's entities of the local topics.
    private static readonly Permission[] OverseerPermissions =
    [
        Permission.DispatchTasks,
        Permission.TriageClues,
        Permission.DecideCases,
        Permission.ConfirmRules,
        Permission.ReviewData,
    ];

    private static readonly (string Topic, string Type, Permission Reads)[] IdentifiedKinds =
    [
        ("clues", "clue", Permission.ReadClues),
        ("tasks", "task", Permission.ReadClues),
        ("cases", "case", Permission.ReadCases),
        ("orders", "order", Permission.ReadOrders),
    ];

    private readonly string[] subjectTopics = [.. topics.Except([LiveTopics.Inbox, LiveTopics.Turns])];
    private readonly string[] areas = [.. change.Areas.Union(entities.Select(entity => entity.Division))];
    private readonly HashSet<string?> handlers = [.. entities.SelectMany(entity => entity.Handlers)];
    private readonly List<ChangedEntity> identifiedEntities = [.. entities.Where(entity => IdentifiedKinds.Any(kind => kind.Type == entity.Type))];

    public bool ShouldNotify(Caller post, string topic)
    {
        if (topic is not (LiveTopics.Inbox or LiveTopics.Turns) && !LocalTopics.Contains(topic))
            return true;
        if (change.Turns.Any(turn => turn.MatchesPost(post)) || post.IsAmong(handlers))
            return true;
        if (!IsOfficial(post))
            return ShouldNotifyOutsider(post, topic);
        if (change.Ids.Contains(post.PersonId) || change.Ids.Contains(post.DivisionCode))
            return true;
        return IsInArea(post) && (topic != LiveTopics.Inbox || !IsOnlyAbout(LocalTopics) || OverseerPermissions.Any(post.May));
    }

    /// <summary>The ids of the entities and of their firms; null unless the reader may read every one of them.</summary>
    public IEnumerable<string>? IdsFor(Caller reader, string topic) =>
        identifiedEntities.Count > 0
        && !change.Removes
        && !entities.Any(entity => entity.IsSecret)
        && IsOfficial(reader)
        && IdentifiedKinds.Any(kind => kind.Topic == topic)
        && IdentifiedKinds.All(kind => reader.May(kind.Reads))
        && identifiedEntities.TrueForAll(entity => entity.Division.StartsWith(reader.Division, StringComparison.Ordinal))
            ? identifiedEntities.SelectMany(entity => new[] { entity.Id, entity.EnterpriseId }).OfType<string>()
            : null;

    private static bool IsOfficial(Caller post) => post is { EnterpriseId: null, IsOutside: false, Granted: null } && post.May(Permission.ReadClues);

    // A signal that came only when the matter concerns a firm would reveal a clue or a case to it. So an outside reader is notified of all changes of a topic,
    // or of none.
    private bool ShouldNotifyOutsider(Caller post, string topic)
    {
        var concernsReader = post.EnterpriseId is null || change.Ids.Any(post.Sees);
        return topic switch
        {
            LiveTopics.Turns => post.May(Permission.ReadCases),
            LiveTopics.Inbox => post.Granted is not null
                || !IsOnlyAbout([.. FirmTopics, .. OfficeTopics])
                || (concernsReader && subjectTopics.Any(each => FirmTopics.Contains(each))),
            _ => concernsReader || !FirmTopics.Contains(topic),
        };
    }

    // What belongs to the city also concerns its counties.
    private bool IsInArea(Caller post) =>
        areas.Any(area =>
            area.StartsWith(post.Division, StringComparison.Ordinal) || post.Division.StartsWith(DivisionScope.Prefix(area), StringComparison.Ordinal)
        ) || change.Turns.Any(turn => turn.Division.StartsWith(post.Division, StringComparison.Ordinal));

    private bool IsOnlyAbout(string[] some) => subjectTopics.Length > 0 && subjectTopics.All(each => some.Contains(each));
}
