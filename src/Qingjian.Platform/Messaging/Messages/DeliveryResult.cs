namespace Qingjian.Platform.Messaging.Messages;

/// <summary>What a receiver made of one message.</summary>
/// <param name="Fault">Null when it was taken, else a Chinese sentence why not; never holds a secret.</param>
/// <param name="Pause">The receiver was asked too often and takes nothing for so long: this was no attempt.</param>
/// <param name="Over">Not sent again by itself: it may have been taken, or the answer would be the same each time.</param>
/// <param name="Reference">What names the message in later reports of the receiver; null when nothing does.</param>
internal sealed record DeliveryResult(string? Fault, TimeSpan? Pause = null, bool Over = false, string? Reference = null)
{
    public static readonly DeliveryResult Taken = new((string?)null);
}
