using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Telling those outside the house who subscribed.</summary>
internal static class InformOutside
{
    /// <summary>Kind, level and number go out, nothing of the matter.</summary>
    public static UnitOfWork Inform(this UnitOfWork work, string kind, SupervisionOrder order, params IReadOnlyList<string> to) =>
        work.Publish(new OutsideNotice(kind, order.Colour, order.Number, order.Division, order.EnterpriseId, to) { Path = $"/orders/{order.Id}" });
}
