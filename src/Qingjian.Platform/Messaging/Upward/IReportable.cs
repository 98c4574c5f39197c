using System.Text.Json.Serialization;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Messaging.Upward;

/// <summary>A kind of matter that can leave in the form of an upper platform. Register with <c>AddScoped&lt;IReportable, …&gt;()</c>.</summary>
public interface IReportable
{
    /// <summary>Chinese word for the kind, e.g. 案件. Forms name it, so it never changes.</summary>
    string Subject { get; }

    /// <summary>Chinese names of what a column can be filled from. Forms name them: add new ones, never rename one.</summary>
    IEnumerable<string> Fields { get; }

    /// <summary>Those of its fields that are days, after which a system from above may want the matter. The usual one is first.</summary>
    IEnumerable<string> Days => [];

    /// <summary>The matters that the caller may see, in a steady order.</summary>
    /// <param name="since">First Beijing day of those that happen on a day; null for all.</param>
    /// <param name="only">Ids of those that are wanted; null for all.</param>
    /// <param name="ct">Cancels.</param>
    IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, CancellationToken ct);
}

/// <summary>What a reported row is about.</summary>
/// <param name="Id">Object id.</param>
/// <param name="Division">Its division code.</param>
/// <param name="Title">Its number, or the name of a source. It names no party: an inbox goes on showing it when a case is sealed later.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="Mends">Duty of whoever can mend it.</param>
/// <param name="People">Ids of the only persons who can; empty for all who hold the duty.</param>
public sealed record ReportedMatter(string Id, string Division, string Title, string Path, Permission Mends, IReadOnlyList<string> People)
{
    /// <summary>What goes along in a parcel for a partner; null for every other row.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AttachedFile>? Files { get; init; }
}

/// <summary>A matter as it stands now.</summary>
/// <param name="Matter">Which.</param>
/// <param name="Party">Whom it is about; empty where its title says so.</param>
/// <param name="Value">One of <see cref="IReportable.Fields"/>: text, number, <see cref="DateOnly"/>, bool, <see cref="PersonalField"/>, or null
/// where nothing is known.</param>
public sealed record MatterFields(ReportedMatter Matter, string Party, Func<string, object?> Value)
{
    /// <summary>The last instant that the other system has set itself, such as the term of a hotline's order.</summary>
    public DateTimeOffset? OuterDueAt { get; init; }
}

/// <summary>An identity number, a home or a private telephone. It is in no file, and a person who copies it leaves a record.</summary>
public sealed record PersonalField(string? Text);

/// <summary>Counts working days for a project that does not know the law files.</summary>
public interface IWorkingDays
{
    /// <summary>The last of so many working days after a day.</summary>
    DateOnly After(DateOnly day, int count);
}
