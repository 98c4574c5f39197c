namespace Qingjian.Matters.Calls;

/// <summary>视频连线: an officer sends picture and sound to the command centre, and hears whoever answers. The call is accessed only through its task.</summary>
internal sealed class VideoCall : IVersioned
{
    public static readonly TimeSpan RingsFor = TimeSpan.FromSeconds(60);

    public required string Id { get; init; }
    public required string TaskId { get; init; }
    public required string PersonId { get; init; }
    public required string PersonName { get; init; }
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>When the officer last called; he may call again while nobody has answered.</summary>
    public DateTimeOffset RungAt { get; set; }

    /// <summary>Metres between the phone and the fence of the plant when he called, 0 inside it. Null if unknown, and once the call has ended.</summary>
    public int? BeyondFence { get; set; }
    public string? AnswererId { get; set; }
    public string? AnswererName { get; set; }

    /// <summary>Since when nothing has been seen to arrive from the phone.</summary>
    public DateTimeOffset? SilentSince { get; set; }
    public DateTimeOffset? EndedAt { get; private set; }

    /// <summary>Why it ended, in Chinese.</summary>
    public string? Ending { get; private set; }
    public long Version { get; set; }

    /// <summary>The media server's path of what the phone sends. It is recorded.</summary>
    public static string FieldPath(string id) => $"call-{id}-field";

    /// <summary>The path of the command centre's audio, which is not recorded.</summary>
    public static string DeskPath(string id) => $"call-{id}-desk";

    public bool IsRinging(DateTimeOffset now) => EndedAt is null && AnswererId is null && now - RungAt < RingsFor;

    public Refusal? CheckNotEnded() => EndedAt is null ? null : Refusal.Of("call-ended", $"连线已经结束：{Ending}。");

    public Refusal? CheckParticipant(Caller caller) =>
        caller.Is(PersonId) || caller.Is(AnswererId) ? null : Refusal.Of("call-of-others", "本次连线只对发起人和接听人开放。");

    public void End(string why, DateTimeOffset at) => (EndedAt, Ending, BeyondFence) = (at, why, null);
}
