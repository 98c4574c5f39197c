using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Exchange.Parcels;

/// <summary>登记发送方: registers a sender whose parcels a bureau accepts. Registering the same area again replaces its keys.</summary>
internal static class KnowSender
{
    internal sealed record Request(
        [FormField("单位名称", MaxLength = 100)] string Name,
        [FormField("区划代码", MaxLength = 12, Hint = "显示在对方的“交换包”页面上", Example = "例如：611002")] string Area,
        [FormField("公钥", MaxLength = 4000, Hint = "请通过公文等其他途径取得，请勿使用随交换包提供的公钥")] string Keys
    );

    /// <summary>登记协作单位: registers a bureau of another city or province as a sender.</summary>
    internal sealed record PartnerRequest(
        [FormField("单位名称", MaxLength = 100, Picker = Picker.Unit, Hint = "移送线索时选该单位")] string Name,
        [FormField("区划代码", MaxLength = 12, Hint = "显示在对方的“交换包”页面上", Example = "例如：510100")] string Area,
        [FormField("公钥", MaxLength = 4000, Hint = "请通过公文等其他途径取得，请勿使用随交换包提供的公钥")] string Keys
    );

    internal sealed record Sender(string Id, string Area, string Name, string Keys, DateTimeOffset KnownAt)
    {
        /// <summary>For a partner: the form of its batches, and how many rows wait for the next batch. Null for a lower-level installation.</summary>
        public string? Form { get; init; }
        public int Waiting { get; init; }

        /// <summary>The partner's unsent batch; null if there is none.</summary>
        public string? BatchId { get; init; }
    }

    /// <param name="Area">The division code that the caller's own parcels carry.</param>
    /// <param name="Keys">The public keys that a receiver must register, one per line.</param>
    internal sealed record View(string Area, string Keys, IReadOnlyList<Sender> Senders);

    public static async Task<Ok<View>> ListSenders(ExchangeDb db, Attestations attestations, PartnerInbox partners, CancellationToken ct)
    {
        var (senders, division) = (new List<Sender>(), db.Caller.DivisionCode);
        foreach (var one in await CallersSenders(db).AsNoTracking().OrderBy(one => one.SenderDivision).ToListAsync(ct))
        {
            var sender = new Sender(one.Id, one.SenderDivision, one.Name, one.PublicKeys, one.KnownAt);
            if (one.AsPartner() is { } partner)
            {
                var (form, waiting, openBatchId) = await partners.LoadBacklog(partner, ct);
                sender = sender with { Form = form, Waiting = waiting, BatchId = openBatchId };
            }
            senders.Add(sender);
        }
        return TypedResults.Ok(new View(division, attestations.Keys, senders));
    }

    public static async Task<Refusal?> Handle([Validated] Request request, ExchangeDb db, IDivisions divisions, CancellationToken ct)
    {
        var area = UserInput.ToHalfWidth(request.Area);
        if (divisions.Find(area) is null || !area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("sender-area", "area", "请填写管辖范围内的区划代码。外地的单位，请点击“登记协作单位”。");
        return await SaveSender(area, UserInput.Line(request.Name), request.Keys, db, ct);
    }

    public static async Task<Refusal?> RegisterPartner([Validated] PartnerRequest request, ExchangeDb db, Attestations attestations, CancellationToken ct)
    {
        var (area, name) = (UserInput.ToHalfWidth(request.Area), UserInput.Line(request.Name));
        if (area.Length != 6 || !area.All(char.IsAsciiDigit) || area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("sender-area", "area", "请填写对方的6位区划代码，该区划不应在本局的管辖范围内。");
        if (Attestations.FilterUsableKeys(request.Keys) is { Length: > 0 } keys && keys == attestations.Keys)
            return Refusal.OfField("sender-keys", "keys", "所填为本系统的公钥，请填写对方的公钥。同一系统中的单位之间直接移送，无需交换包。");
        if (await CallersSenders(db).AnyAsync(one => one.Name == name && one.SenderDivision != area, ct))
            return Refusal.OfField("sender-name", "name", "该单位已经用另一个区划代码登记过。如代码有误，请先移除原记录。");
        return await SaveSender(area, name, request.Keys, db, ct);
    }

    private static async Task<Refusal?> SaveSender(string area, string name, string typedKeys, ExchangeDb db, CancellationToken ct)
    {
        var keys = Attestations.FilterUsableKeys(typedKeys);
        if (keys.Length == 0)
            return Refusal.OfField("sender-keys", "keys", "公钥不完整。请完整复制对方“交换包”页面上显示的整行内容。");
        var sender = await CallersSenders(db).SingleOrDefaultAsync(one => one.SenderDivision == area, ct);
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
        await db.Commit(new AuditRecord("parcel-sender.know", "parcel-sender", sender.Id, $"登记发送方{name}").AddEvidence("config", new { area, keys }), ct);
        return null;
    }

    public static async Task<Refusal?> RemoveSender(string id, ExchangeDb db, CancellationToken ct)
    {
        if (await CallersSenders(db).SingleOrDefaultAsync(one => one.Id == id, ct) is not { } sender)
            return Refusal.NotFound;
        db.Remove(sender);
        await db.Commit(new AuditRecord("parcel-sender.forget", "parcel-sender", id, $"移除发送方{sender.Name}"), ct);
        return null;
    }

    private static IQueryable<KnownSender> CallersSenders(ExchangeDb db)
    {
        var division = db.Caller.DivisionCode;
        return db.Senders.Where(one => one.Division == division);
    }
}
