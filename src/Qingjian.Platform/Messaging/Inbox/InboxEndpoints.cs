using Microsoft.AspNetCore.Mvc;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The inbox of the current post: stored inbox entries and further sources together, earliest due first.</summary>
internal static class InboxEndpoints
{
    public const int MaxOnWorkbench = 600;

    public static void Map(IEndpointRouteBuilder app)
    {
        var inbox = app.MapGroup("/api/inbox").WithTags("inbox");
        inbox.MapGet("/", List).Requires(Permission.SignedIn).WithSummary("列出待办、已办和督办");
        inbox.MapGet("/counts", CountAll).Requires(Permission.SignedIn).WithSummary("待办各栏的数量");
        inbox.MapGet("/open", CountOpen).Requires(Permission.SignedIn).WithSummary("还没有办完的各栏的数量");
        inbox.MapGet("/kinds", ListKinds).Requires(Permission.SignedIn).WithSummary("待办一栏中各类事项的数量");
        var workbench = app.MapGroup("/api/workbench").WithTags("我的待办");
        workbench.MapGet("/box", ShowBox).Requires(Permission.SignedIn).WithSummary("我的待办的一栏，不分页");
        workbench.MapGet("/uncounted", ListUncounted.Handle).Requires(Permission.SignedIn).WithSummary("未到办理时间和等待他人的事项");
        workbench.MapGet("/signing", ListSigning.Handle).Requires(Permission.ReadCases).WithSummary("等本人签批的事项，各附一段据以决定的摘要");
        workbench.MapGet("/team", ShowTeam).Requires(Permission.ReadCases).WithSummary("辖区内在办的信访、线索、任务、问题和案件");
    }

    private static async Task<Ok<Page<InboxItem>>> List(
        WholeInbox inbox,
        CancellationToken ct,
        [FromQuery(Name = "box")] EnumParameter<InboxBox>? named = null,
        string? kind = null,
        int page = 1,
        int size = 20
    )
    {
        size = Math.Clamp(size, 1, 200);
        page = Math.Clamp(page, 1, WholeInbox.DeepestRow / size);
        var first = await inbox.Read(named?.Value ?? InboxBox.Todo, kind, page * size, ct);
        return TypedResults.Ok(new Page<InboxItem>([.. first.Items.Skip((page - 1) * size)], first.Total, page, size));
    }

    private static async Task<Ok<List<InboxKind>>> ListKinds(
        WholeInbox inbox,
        CancellationToken ct,
        [FromQuery(Name = "box")] EnumParameter<InboxBox>? named = null
    ) => TypedResults.Ok(await inbox.CountByKind(named?.Value ?? InboxBox.Todo, ct));

    private static async Task<Ok<InboxSlice>> ShowBox(
        WholeInbox inbox,
        CancellationToken ct,
        [FromQuery(Name = "box")] EnumParameter<InboxBox>? named = null,
        string? kind = null,
        int size = MaxOnWorkbench
    ) => TypedResults.Ok(await inbox.Read(named?.Value ?? InboxBox.Todo, kind, Math.Clamp(size, 1, WholeInbox.DeepestRow), ct));

    private static async Task<Ok<InboxSlice>> ShowTeam(StoredInbox turns, CancellationToken ct, string? step = null) =>
        TypedResults.Ok(await turns.ListTeamWork(step, MaxOnWorkbench, ct));

    // The notification bell of every page calls this, so it leaves out handled items: those span years and are counted only when the user opens them.
    private static async Task<Ok<OpenCounts>> CountOpen(WholeInbox inbox, CancellationToken ct)
    {
        var (open, ofOthers) = await inbox.CountByBox(ct);
        return TypedResults.Ok(
            new OpenCounts(
                open[InboxBox.Todo],
                open[InboxBox.Urged],
                open[InboxBox.Returned],
                open[InboxBox.Forwarded],
                open[InboxBox.Extended],
                open[InboxBox.Copied],
                open[InboxBox.Overdue],
                ofOthers
            )
        );
    }

    private static async Task<Ok<InboxCounts>> CountAll(WholeInbox inbox, CancellationToken ct, bool whole = false)
    {
        var (open, _) = await inbox.CountByBox(ct);
        return TypedResults.Ok(
            new InboxCounts(
                open[InboxBox.Todo],
                await CountLines(InboxBox.Done),
                open[InboxBox.Urged],
                open[InboxBox.Returned],
                open[InboxBox.Forwarded],
                open[InboxBox.Extended],
                open[InboxBox.Copied],
                whole ? await CountLines(InboxBox.Started) : null,
                whole ? await CountLines(InboxBox.Waiting) : null,
                whole ? open[InboxBox.Overdue] : null
            )
        );

        async Task<int> CountLines(InboxBox box) => (await inbox.Read(box, kind: null, 0, ct)).Total;
    }

    /// <summary>Lines in each box that holds open work.</summary>
    /// <param name="OfOthers">The number of 待办 lines that usually fall to another post.</param>
    internal sealed record OpenCounts(int Todo, int Urged, int Returned, int Forwarded, int Extended, int Copied, int Overdue, int OfOthers)
    {
        /// <summary>The caller's own work, which is the number that every page shows as 待办.</summary>
        public int Own => Todo - OfOthers;
    }

    /// <summary>Lines per box.</summary>
    internal sealed record InboxCounts(
        int Todo,
        int Done,
        int Urged,
        int Returned,
        int Forwarded,
        int Extended,
        int Copied,
        int? Started,
        int? Waiting,
        int? Overdue
    );
}
