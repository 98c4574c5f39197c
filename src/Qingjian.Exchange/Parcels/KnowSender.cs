using Qingjian.Platform.EvidenceLog;

namespace Qingjian.Exchange.Parcels;

/// <summary>登记发送方: whose parcels a bureau takes. Said again of the same area, the new keys take the place of the old.</summary>
internal static class KnowSender
{
    internal sealed record Request(
        [Asks("单位名称", Most = 100)] string Name,
        [Asks("区划代码", Most = 12, Hint = "显示在对方的“交换包”页面上", Example = "例如：611002")] string Area,
        [Asks("公钥", Most = 4000, Hint = "请通过公文等其他途径取得，不要用随交换包带来的")] string Keys
    );

    internal sealed record Sender(string Id, string Area, string Name, string Keys, DateTimeOffset KnownAt);

    /// <param name="Area">Division code that the caller's own parcels bear.</param>
    /// <param name="Keys">What their receiver has to know, one key a line.</param>
    internal sealed record View(string Area, string Keys, IReadOnlyList<Sender> Senders);

    public static async Task<Ok<View>> All(ExchangeDb db, Attestations attestations, CancellationToken stop) =>
        TypedResults.Ok(
            new View(
                db.Caller.DivisionCode,
                attestations.Keys,
                await Own(db)
                    .OrderBy(one => one.SenderDivision)
                    .Select(one => new Sender(one.Id, one.SenderDivision, one.Name, one.PublicKeys, one.KnownAt))
                    .ToListAsync(stop)
            )
        );

    public static async Task<Results<NoContent, ProblemHttpResult>> Handle(Request request, ExchangeDb db, IDivisions divisions, CancellationToken stop)
    {
        if (AskedFields.Fault(request) is { } fault)
            return fault.ToProblem();
        var (area, name, keys) = (Typed.Narrow(request.Area), Typed.Line(request.Name), Attestations.Checkable(request.Keys));
        if (divisions.Find(area) is null || !area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("sender-area", "area", "请填写管辖范围内的区划代码。").ToProblem();
        if (keys.Length == 0)
            return Refusal.OfField("sender-keys", "keys", "这不是完整的公钥。请照对方“交换包”页面上显示的整行复制。").ToProblem();
        var sender = await Own(db).SingleOrDefaultAsync(one => one.SenderDivision == area, stop);
        if (sender is null)
            db.Add(
                sender = new KnownSender
                {
                    Id = NewId.Make(),
                    Division = db.Caller.DivisionCode,
                    SenderDivision = area,
                    Name = name,
                    PublicKeys = keys,
                }
            );
        (sender.Name, sender.PublicKeys, sender.KnownAt) = (name, keys, db.Now);
        await db.Commit(new Act("parcel-sender.know", "parcel-sender", sender.Id, $"登记发送方{name}").Enter("config", new { area, keys }), stop);
        return TypedResults.NoContent();
    }

    public static async Task<Results<NoContent, ProblemHttpResult>> Forget(string id, ExchangeDb db, CancellationToken stop)
    {
        if (await Own(db).SingleOrDefaultAsync(one => one.Id == id, stop) is not { } sender)
            return Problems.NotFound();
        db.Remove(sender);
        await db.Commit(new Act("parcel-sender.forget", "parcel-sender", id, $"移除发送方{sender.Name}"), stop);
        return TypedResults.NoContent();
    }

    private static IQueryable<KnownSender> Own(ExchangeDb db)
    {
        var division = db.Caller.DivisionCode;
        return db.Senders.Where(one => one.Division == division);
    }
}
