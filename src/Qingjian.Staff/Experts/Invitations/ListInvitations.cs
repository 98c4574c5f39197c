using System.Linq.Expressions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>Who was asked about what: of all experts, or the log of one.</summary>
internal static class ListInvitations
{
    internal sealed record Row(
        string Id,
        string Matter,
        string ExpertName,
        string ExpertUnit,
        string InviterName,
        DateTimeOffset InvitedAt,
        DateTimeOffset DueAt,
        DateTimeOffset? GivenAt,
        InvitationState State
    );

    private static readonly Expression<Func<ExpertInvitation, Row>> View = i => new Row(
        i.Id,
        i.Matter,
        i.ExpertName,
        i.ExpertUnit,
        i.InviterName,
        i.InvitedAt,
        i.DueAt,
        i.GivenAt,
        i.State
    );

    private static readonly Orders<ExpertInvitation> Orders = new("-invitedAt")
    {
        ["invitedAt"] = i => i.InvitedAt,
        ["dueAt"] = i => i.DueAt,
        ["expertName"] = i => i.ExpertName,
    };
    private static readonly Tabs<ExpertInvitation, InvitationState> Tabs = new(i => i.State);

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["matter"] = new("案件或任务", row => row.Matter, 50),
        ["expertName"] = new("专家", row => row.ExpertName, 12),
        ["expertUnit"] = new("单位", row => row.ExpertUnit, 24),
        ["state"] = new("状态", row => row.State.InChinese(), 10),
        ["inviterName"] = new("邀请人", row => row.InviterName, 12),
        ["invitedAt"] = new("邀请时间", row => row.InvitedAt, 20),
        ["dueAt"] = new("希望答复", row => row.DueAt, 20),
        ["givenAt"] = new("出意见", row => row.GivenAt, 20),
    };

    public static async Task<Ok<Page<Row>>> Handle([AsParameters] ListQuery query, string? expertId, StaffDb db, CancellationToken stop) =>
        TypedResults.Ok(await Found(query, expertId, db).ToPage(query, Orders, Tabs, View, stop));

    public static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        string? expertId,
        [AsParameters] SheetRequest sheet,
        StaffDb db,
        CancellationToken stop
    )
    {
        var rows = await Found(query, expertId, db).ToAll(query, Orders, Tabs, View, stop);
        var act = new Act("expert-invitation.export", "expert-invitation", "list", $"导出专家咨询 {rows.Count} 条");
        return await sheet.Answer("专家咨询", query, Columns, rows, act, stop);
    }

    private static IQueryable<ExpertInvitation> Found(ListQuery query, string? expertId, StaffDb db) =>
        db.Set<ExpertInvitation>()
            .Saying(query, i => i.Matter, i => i.ExpertName, i => i.InviterName, i => i.Question)
            .In(query.Division)
            .Between(query, i => i.InvitedAt)
            .Being(i => i.ExpertId, expertId);
}
