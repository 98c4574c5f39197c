namespace Qingjian.Staff.Training.Orders;

internal static class ListTrainingOrders
{
    internal sealed record Row(
        string Id,
        string Division,
        string Unit,
        string CourseId,
        string CourseTitle,
        int People,
        TrainingManner Manner,
        DateOnly WishedBy,
        string Note,
        string OrderedByName,
        DateTimeOffset OrderedAt,
        string? SessionId,
        TrainingOrderState State
    );

    public static readonly ListDefinition<TrainingOrder, Row> Definition = new("培训点单", Permission.ReadPeople, o => o.OrderedAt)
    {
        ["courseTitle"] = new("课程", 34),
        ["unit"] = new("点单单位", 20),
        ["people"] = new("人数"),
        ["manner"] = new("方式"),
        ["wishedBy"] = new("希望在此之前"),
        ["state"] = new("状态"),
        ["orderedAt"] = new("点单时间"),
    };
}
