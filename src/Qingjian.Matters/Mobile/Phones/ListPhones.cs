using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;

namespace Qingjian.Matters.Mobile.Phones;

/// <summary>The phones of an area.</summary>
internal static class ListPhones
{
    internal sealed record Row(
        string Id,
        string Division,
        [Shows("使用人")] string PersonName,
        [Shows("手机")] string Name,
        [Shows("状态")] PhoneState State,
        [Shows("登记时间")] DateTimeOffset EnrolledAt
    );

    public static readonly Register<Phone, Row> Register = new("执法手机", Duty.HandleTasks, phone => phone.EnrolledAt);
}
