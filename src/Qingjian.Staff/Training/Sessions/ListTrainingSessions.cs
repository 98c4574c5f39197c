using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

internal static class ListTrainingSessions
{
    internal sealed record Row(
        string Id,
        string CourseId,
        string Title,
        TrainingManner Manner,
        string Place,
        DateTimeOffset StartsAt,
        DateTimeOffset EndsAt,
        int Seats,
        int Enrolled,
        string TrainerName,
        TrainingSessionState State
    );

    public static readonly ListDefinition<TrainingSession, Row> Definition = new("培训班", Permission.ReadPeople, s => s.StartsAt)
    {
        ["title"] = new("课程", 34),
        ["startsAt"] = new("开始时间"),
        ["state"] = new("状态"),
        ["trainerName"] = new("讲师"),
        ["manner"] = new("方式"),
        ["place"] = new("地点", 23),
        ["enrolled"] = new("已报名", 11),
        ["seats"] = new("名额", 11),
    };
}
