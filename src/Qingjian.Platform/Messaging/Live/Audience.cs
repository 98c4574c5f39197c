using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>Who is notified of one change, and who is told which entities it touched. In doubt a user is notified, but not told which entities.</summary>
/// <param name="topics">All topics that were raised with the change.</param>
/// <param name="entities">The entities that the change refers to.</param>
internal sealed class Audience(IReadOnlyList<string> topics, Change change, IReadOnlyList<ChangedEntity> entities)
{
    // A firm sees all its own entities of these topics.
    private static readonly string[] OfFirm = ["orders", "marks", "reminders"];

    // These topics reach the inbox of somebody outside the bureau only through an inbox entry.
    private static readonly string[] OfOffice = ["clues", "tasks", "complaints", "inspections", "countersignatures"];

    // Pages show entities of these topics only within their area. Other topics, such as courses and checklists, are read across counties, and go to all.
    private static readonly string[] Local = [.. OfFirm, .. OfOffice, "cases", "problems"];

    // Permissions of those to whom an IInboxSource shows rows derived from other people's entities of the local topics.
    private static readonly Permission[] Overseeing = [Permission.DispatchTasks, Permission.TriageClues, Permission.DecideCases, Permission.ConfirmRules, Permission.ReviewData];

    private static readonly (string Topic, string Type, Permission Reads)[] Named =
    [
        ("clues", "clue", Permission.ReadClues),
        ("tasks", "task", Permission.ReadClues),
        ("cases", "case", Permission.ReadCases),
        ("orders", "order", Permission.ReadOrders),
    ];

    private readonly string[] about = [.. topics.Except([LiveTopics.Inbox, LiveTopics.Turns])];
    private readonly string[] areas = [.. change.Areas.Union(entities.Select(entity => entity.Division))];
    private readonly HashSet<string?> handlers = [.. entities.SelectMany(entity => entity.Handlers)];
    private readonly List<ChangedEntity> named = [.. entities.Where(entity => Named.Any(kind => kind.Type == entity.Type))];

    public bool Hears(Caller post, string topic)
    {
        if (topic is not (LiveTopics.Inbox or LiveTopics.Turns) && !Local.Contains(topic))
            return true;
        if (change.Turns.Any(turn => turn.Fits(post)) || post.IsAmong(handlers))
            return true;
        if (!IsOfficial(post))
            return HearsOutside(post, topic);
        if (change.Ids.Contains(post.PersonId) || change.Ids.Contains(post.DivisionCode))
            return true;
        return Reaches(post) && (topic != LiveTopics.Inbox || !IsOnlyAbout(Local) || Overseeing.Any(post.May));
    }

    /// <summary>The ids of the entities and of their firms; null unless the reader may read every one of them.</summary>
    public IEnumerable<string>? IdsFor(Caller reader, string topic) =>
        named.Count > 0
        && !change.Removes
        && !entities.Any(entity => entity.IsSecret)
        && IsOfficial(reader)
        && Named.Any(kind => kind.Topic == topic)
        && Named.All(kind => reader.May(kind.Reads))
        && named.TrueForAll(entity => entity.Division.StartsWith(reader.Division, StringComparison.Ordinal))
            ? named.SelectMany(entity => new[] { entity.Id, entity.EnterpriseId }).OfType<string>()
            : null;

    private static bool IsOfficial(Caller post) => post is { EnterpriseId: null, IsOutside: false, Granted: null } && post.May(Permission.ReadClues);

    // A signal that came only when the matter concerns a firm would reveal a clue or a case to it. So an outside reader is notified of all changes of a topic,
    // or of none.
    private bool HearsOutside(Caller post, string topic)
    {
        var own = post.EnterpriseId is null || change.Ids.Any(post.Sees);
        return topic switch
        {
            LiveTopics.Turns => post.May(Permission.ReadCases),
            LiveTopics.Inbox => post.Granted is not null || !IsOnlyAbout([.. OfFirm, .. OfOffice]) || (own && about.Any(each => OfFirm.Contains(each))),
            _ => own || !OfFirm.Contains(topic),
        };
    }

    // What belongs to the city also concerns its counties.
    private bool Reaches(Caller post) =>
        areas.Any(area =>
            area.StartsWith(post.Division, StringComparison.Ordinal) || post.Division.StartsWith(DivisionScope.Prefix(area), StringComparison.Ordinal)
        ) || change.Turns.Any(turn => turn.Division.StartsWith(post.Division, StringComparison.Ordinal));

    private bool IsOnlyAbout(string[] some) => about.Length > 0 && about.All(each => some.Contains(each));
}
