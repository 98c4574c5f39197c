namespace Qingjian.Platform.Messaging.Messages;

/// <summary>What becomes of a message that a text service refused.</summary>
internal enum RefusalSort
{
    /// <summary>Tried again later.</summary>
    Passing,

    /// <summary>Refused each time until somebody fixes the cause.</summary>
    Final,

    /// <summary>Messages were sent too fast, so the channel pauses.</summary>
    Rate,
}

/// <summary>The refusal codes of a text service, each with its Chinese text and its category. An unlisted code is looked up by the part before its last
/// dot.</summary>
internal sealed class ServiceRefusals(IReadOnlyDictionary<string, (string Says, RefusalSort Sort)> known)
{
    private static readonly TimeSpan RatePause = TimeSpan.FromMinutes(1);

    /// <param name="answer">Has the refusal in <c>Code</c> and <c>Message</c>, as both services write it.</param>
    public DeliveryResult ToResult(JsonElement answer) => ToResult(answer.GetProperty("Code").GetString() ?? "", $"{answer.GetProperty("Message")}");

    public DeliveryResult ToResult(string code, string message)
    {
        for (var name = code; name.Length > 0; name = name[..Math.Max(0, name.LastIndexOf('.'))])
            if (known.TryGetValue(name, out var refusal))
                return new($"{refusal.Says}（{code}）", refusal.Sort == RefusalSort.Rate ? RatePause : null, refusal.Sort == RefusalSort.Final);
        return new($"对方未接收：{message}（{code}）", Over: true);
    }
}
