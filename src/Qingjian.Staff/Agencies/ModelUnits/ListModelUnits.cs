namespace Qingjian.Staff.Agencies.ModelUnits;

internal static class ListModelUnits
{
    internal sealed record Row(
        string Id,
        string Division,
        ModelUnitState State,
        string OrganisationName,
        string Statement,
        int PassPoints,
        int OwnPoints,
        int? Points,
        string? ReviewerName,
        DateTimeOffset AppliedAt,
        DateOnly? AcceptedOn,
        DateOnly? WithdrawnOn
    );

    public static readonly ListDefinition<ModelUnitReview, Row> Definition = new("示范单位", Permission.ReadPeople, r => r.AppliedAt)
    {
        ["organisationName"] = new("单位", 26),
        ["state"] = new("状态"),
        ["points"] = new("评审得分") { EmptyText = "未评审" },
        ["ownPoints"] = new("自评得分"),
        ["reviewerName"] = new("评审人") { EmptyText = "未评审" },
        ["appliedAt"] = new("申报时间"),
        ["acceptedOn"] = new("认定日期") { EmptyText = "未认定" },
        ["withdrawnOn"] = new("撤销日期"),
    };
}
