namespace Qingjian.Matters.Mobile.Phones;

/// <summary>The phones of an area.</summary>
internal static class ListPhones
{
    internal sealed record Row(string Id, string Division, string PersonName, string Name, PhoneState State, DateTimeOffset EnrolledAt);

    public static readonly ListDefinition<Phone, Row> Definition = new("执法手机", Permission.HandleTasks, phone => phone.EnrolledAt)
    {
        ["personName"] = new("使用人"),
        ["name"] = new("手机"),
        ["state"] = new("状态"),
        ["enrolledAt"] = new("登记时间"),
    };
}
