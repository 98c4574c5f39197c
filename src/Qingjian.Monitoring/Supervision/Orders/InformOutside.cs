using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Notifies subscribers outside this installation.</summary>
internal static class InformOutside
{
    /// <summary>Only the kind, level and number are sent, no details of the matter.</summary>
    public static UnitOfWork Inform(this UnitOfWork work, string kind, SupervisionOrder order, params IReadOnlyList<string> to) =>
        work.Publish(new OutsideNotice(kind, order.Colour, order.Number, order.Division, order.EnterpriseId, to) { Path = $"/orders/{order.Id}" });
}
