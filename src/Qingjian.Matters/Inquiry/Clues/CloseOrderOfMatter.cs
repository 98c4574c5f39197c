using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>反馈督办结果: tells Monitoring what came of the order that a clue or case began with, so that the order is closed.</summary>
[StoredName("Qingjian.Matters.Clues.CloseOrderOfMatter", Title = "办结来源督办单")]
internal sealed class CloseOrderOfMatter(IOrders orders) : IHandle<MatterEnded>
{
    // A refusal is not an error: an order that was never upheld (or is already closed) stays in the state that Monitoring gave it.
    public Task HandleEvent(MatterEnded message, CancellationToken ct) =>
        orders.CloseOrder(message.OrderId, message.Result, message.Path, message.Established, ct);
}

/// <summary>The sentence with which the order of a clue is closed.</summary>
internal static class MatterEndings
{
    /// <summary>Announces that a clue ended without a case. If no order raised the clue, only the agency that transferred it, if any, is notified.</summary>
    public static UnitOfWork PublishClueEnded(this UnitOfWork work, Clue clue, string result, bool established = false) =>
        clue.OrderId is { } order
            ? work.Publish(new MatterEnded(order, $"线索{clue.Number}{result}", $"/clues/{clue.Id}", established))
            : work.NotifySender(clue, result);
}
