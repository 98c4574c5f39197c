namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The result of handing one message to a receiver.</summary>
/// <param name="Fault">Null if the message was accepted, otherwise the reason in Chinese; never contains a secret.</param>
/// <param name="Pause">The receiver's rate limit was hit and it accepts nothing for this long; this does not count as an attempt.</param>
/// <param name="Over">The message is not retried automatically: it may have been accepted, or the answer would be the same each time.</param>
/// <param name="Reference">Identifies the message in the receiver's later reports; null if there is no reference.</param>
internal sealed record DeliveryResult(string? Fault, TimeSpan? Pause = null, bool Over = false, string? Reference = null)
{
    public static readonly DeliveryResult Accepted = new((string?)null);
}
