using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Events;

/// <summary>未完成的后台处理: events on which a handler failed. They are delivered again automatically; the operator may have one delivered at once.</summary>
internal static class PendingEvents
{
    /// <param name="Id">Number of the event.</param>
    /// <param name="Undone">What does not happen until the event is handled.</param>
    /// <param name="Fact">Stored name of the event, for support.</param>
    /// <param name="Since">When the event occurred.</param>
    /// <param name="Attempts">How often delivery was tried.</param>
    /// <param name="NextAt">When delivery is tried again.</param>
    /// <param name="Fault">What went wrong the last time.</param>
    internal sealed record Row(long Id, string Undone, string Fact, DateTimeOffset Since, int Attempts, DateTimeOffset? NextAt, string? Fault);

    private static readonly ListDefinition<OutboxRow, Row> Definition = new(
        "未完成的后台处理",
        Permission.ManageSettings,
        ("fact.export", "list", "facts"),
        Rows
    )
    {
        ToRows = ShowAll,
        Topic = "facts",
        SearchTexts = [row => row.Fault, row => row.Listener, row => row.Type],
        At = row => row.At,
        Sort = "since",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["since"] = row => row.Position,
            ["attempts"] = row => row.Attempts,
            ["nextAt"] = row => row.NextAt,
        },
        ["undone"] = new("未完成的处理", 29),
        ["since"] = new("发生时间"),
        ["attempts"] = new("已试（次）"),
        ["fault"] = new("最近一次失败原因", 46),
        ["nextAt"] = new("下次处理") { EmptyText = "即将处理" },
        ["fact"] = new("事项代号", 40) { Hidden = true },
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var messages = app.MapGroup("/api/facts").WithTags("facts");
        Definition.Map(messages);
        messages.MapPost("/{id:long}/retry", Retry).Requires(Permission.ManageSettings).WithSummary("立即重试一项后台处理");
    }

    [Signals("facts")]
    private static async Task<Refusal?> Retry(long id, PlatformDb db, IEnumerable<Subscription> subscriptions, CancellationToken ct)
    {
        if (await db.Outbox.SingleOrDefaultAsync(row => row.Position == id, ct) is not { } message)
            return Refusal.NotFound;
        if (message.ToldAt is not null)
            return Refusal.Of("fact-done", "该项处理已经完成，无需重试。");
        message.NextAt = db.Now;
        await db.Commit(new AuditRecord("fact.retry", "fact", $"{id}", $"立即重试：{ToRow(message, MapHandlerTitles(subscriptions)).Undone}"), ct);
        return null;
    }

    private static IQueryable<OutboxRow> Rows(PlatformDb db) => db.Outbox.AsNoTracking().Where(row => row.ToldAt == null && row.Attempts > 0);

    private static Task<List<Row>> ShowAll(List<OutboxRow> rows, IEnumerable<Subscription> subscriptions)
    {
        var titles = MapHandlerTitles(subscriptions);
        return Task.FromResult(rows.ConvertAll(row => ToRow(row, titles)));
    }

    private static Dictionary<string, string> MapHandlerTitles(IEnumerable<Subscription> subscriptions) =>
        subscriptions.Select(each => each.HandlerType).Distinct().ToDictionary(StoredNameAttribute.Of, StoredNameAttribute.TitleOf);

    private static Row ToRow(OutboxRow row, Dictionary<string, string> titles) =>
        new(
            row.Position,
            row.Listener is { } names ? string.Join('、', names.Split(' ').Select(name => titles.GetValueOrDefault(name, name))) : "无法识别的事项",
            row.Type,
            row.At,
            row.Attempts,
            row.NextAt,
            row.Fault
        );
}
