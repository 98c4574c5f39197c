using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Something that those who subscribed are to be told of outside the house. Tell it with the act that made it true
/// (<c>act.Tell(new OutsideNotice(…))</c>): then neither is without the other. It carries no content of the matter: whoever is told signs in and
/// reads.</summary>
/// <param name="Kind">Code of a <see cref="MessageKind"/>, e.g. <c>order.issued</c>.</param>
/// <param name="Level">blue, yellow, orange, red; empty where the matter has none.</param>
/// <param name="Number">Number of the order, report or shift, as printed.</param>
/// <param name="Division">Division code of the matter: who sees that area is told.</param>
/// <param name="EnterpriseId">The enterprise it is about; null when about none.</param>
/// <param name="To">Levels that are told: enterprise, county, city, province, ministry. Work groups of the area are always told.</param>
[StoredName("Qingjian.Platform.Messages.OutsideNotice")]
public sealed record OutsideNotice(string Kind, string Level, string Number, string Division, string? EnterpriseId, IReadOnlyList<string> To)
{
    /// <summary>Page of the matter, e.g. <c>/orders/…</c>: whoever is told in person gets a link to it.</summary>
    public string? Path { get; init; }

    /// <summary>Work groups are not told: it is a matter of the enterprise alone.</summary>
    public bool InPerson { get; init; }

    /// <summary>The only post that is told, whatever its level; its mail bears the link too. Null for all who subscribed.</summary>
    public string? PostId { get; init; }

    /// <summary>Scheme and host that this post uses, for the link where the house has no public address.</summary>
    public string? Site { get; init; }
}

/// <summary>A kind of outside message that a room of the house tells.</summary>
/// <param name="Code">Stable code.</param>
/// <param name="Name">Chinese.</param>
public sealed record MessageKind(string Code, string Name)
{
    /// <summary>The duty of those who may choose it; null for everybody.</summary>
    internal Permission? Only { get; init; }

    /// <summary>Its name in at most <see cref="MessageText.Short"/> characters, for text services that allow a variable no more.</summary>
    internal string ShortName { get; init; } = Name[..Math.Min(Name.Length, MessageText.Short)];

    /// <summary>The kind of the alarms about the installation itself, which leave also while the clock is held.</summary>
    internal const string SystemAlarm = "system.alarm";

    /// <summary>What the number of a notice ends in when its matter is over. A short variable has no room for it, so the short name says it.</summary>
    internal const string Ended = "已解除";

    /// <summary>The short name of such a notice; null for a kind that has none.</summary>
    internal string? ShortNameWhenEnded { get; init; }

    internal string ShortNameOf(OutsideNotice notice) => notice.Number.EndsWith(Ended, StringComparison.Ordinal) ? ShortNameWhenEnded ?? ShortName : ShortName;

    internal static MessageKind Among(IEnumerable<MessageKind> kinds, string code) => kinds.FirstOrDefault(kind => kind.Code == code) ?? new(code, "提醒");

    internal bool IsFor(Caller caller) => Only is not { } permission || caller.May(permission);
}

/// <summary>Registration of kinds, in the module that tells them.</summary>
public static class MessageKinds
{
    /// <summary>Makes a kind known, so that posts can subscribe to it and its words can be edited. A name of more than six characters needs a
    /// short one.</summary>
    public static IServiceCollection AddMessageKind(this IServiceCollection services, string code, string name, string? shortName = null) =>
        services.AddSingleton(shortName is null ? new MessageKind(code, name) : new(code, name) { ShortName = shortName });
}
