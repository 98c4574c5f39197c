using Qingjian.Registry.Contract;
using Qingjian.Registry.Listings;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Merging;

/// <summary>合并: two files of one enterprise become one. Everything in the duplicate file is moved, in all modules and in one commit; the empty file stays,
/// closed, and names the file that replaced it.</summary>
internal static class MergeSources
{
    /// <param name="IntoId">The file that stays.</param>
    /// <param name="Reason">How it is known that both files are of one enterprise.</param>
    /// <param name="SamePlant">Confirms that both files are of one plant, although the same company has a permit for each.</param>
    internal sealed record Request(string IntoId, [FormField("合并理由", MaxLength = 500)] string Reason, bool SamePlant = false);

    [Signals("sources")]
    public static async Task<Refusal?> Handle(string id, [Validated] Request request, RegistryDb db, StationSnapshot stations, MoveSource move, WatchListings lists, CancellationToken ct)
    {
        if (await db.Enterprises.SingleOrDefaultAsync(e => e.Id == id, ct) is not { } doubled)
            return Refusal.NotFound;
        if (id == request.IntoId || await db.Enterprises.SingleOrDefaultAsync(e => e.Id == request.IntoId, ct) is not { } kept)
            return Refusal.OfField("merge-into", "intoId", "请选择管辖范围内的另一家企业。");
        if (doubled.MergedInto is not null || kept.MergedInto is not null)
            return Refusal.OfField("merge-merged", "intoId", "已经合并过的档案不能再合并。");
        if (!request.SamePlant && kept is { CreditCode: not null, PermitNo: not null } && doubled.CreditCode == kept.CreditCode && doubled.PermitNo is not null)
            return Refusal
                .OfField("merge-plants", "samePlant", "两份档案各有排污许可证，是同一单位的两个厂区，一般不应合并；确实是同一个厂区的，请勾选确认。");
        var codes = await db.Outlets.Where(o => o.EnterpriseId == id).Select(o => o.Code).ToListAsync(ct);
        if (await db.Outlets.Where(o => o.EnterpriseId == kept.Id && codes.Contains(o.Code)).Select(o => o.Code).FirstOrDefaultAsync(ct) is { } code)
            return Refusal.OfField("merge-outlet", "intoId", $"两份档案都有排放口{code}，请先改为不同的编号，再合并。");

        FillGaps(doubled, kept);
        var creditCode = kept.CreditCode ?? doubled.CreditCode;
        if ((await SisterPlants.Of(creditCode, db, ct)).Exists(e => e.Id != id && e.Id != kept.Id && Plants.AreOne(e, kept)))
            return Refusal.OfField("merge-third", "intoId", "合并后会与同一信用代码的另一个厂区重复，请先核对各厂区的名称、地址和排污许可证编号。");
        await Parts(doubled, kept, db, ct);
        (doubled.State, doubled.MergedInto, doubled.CreditCode) = (EnterpriseState.Closed, kept.Id, null);
        // Labels are not handed over: their conditions assign them again.
        await db.HandOver(
            id,
            kept.Id,
            ["registry_outlet", "registry_entry", "registry_listing", "registry_credit_rating", "registry_disclosure", "registry_labelled"],
            ct
        );
        await Years(id, kept, db, ct);
        await move.Run(doubled.Division, kept, ct);
        // A plant may be registered only once, so the duplicate file gives up its credit code first.
        if (creditCode is not null)
            await db.Enterprises.Where(e => e.Id == id).ExecuteUpdateAsync(set => set.SetProperty(e => e.CreditCode, (string?)null), ct);
        (kept.CreditCode, kept.CreditCodeUnknown) = (creditCode, creditCode is null && kept.CreditCodeUnknown);
        var audit = new AuditRecord("source.merge", "source", kept.Id, $"并入“{doubled.Name}”的档案") { Reason = request.Reason.Trim() };
        await db.Commit(audit.Publish(new SourceChanged(kept.Id, null, null)).Publish(new SourcesMerged(kept.Id)), ct);
        await lists.Look(db.Listings.Where(l => l.EnterpriseId == kept.Id), ct);
        await stations.RefreshOf(kept.Id, ct);
        return null;
    }

    // Copies to the surviving file the values that only the duplicate has.
    private static void FillGaps(Enterprise doubled, Enterprise kept)
    {
        kept.AlsoFoundBy += $" {doubled.SearchText}";
        kept.PermitNo ??= doubled.PermitNo;
        if (kept.CreditCode is null || kept.CreditCode == doubled.CreditCode)
            kept.LegalName = Or(kept.LegalName, doubled.LegalName);
        kept.Address = Or(kept.Address, doubled.Address);
        kept.LegalRepresentative = Or(kept.LegalRepresentative, doubled.LegalRepresentative);
        kept.Note = Or(kept.Note, doubled.Note);
        kept.Tags = [.. kept.Tags.Union(doubled.Tags)];
        // The contact's name and telephone are copied together, so that a name never gets another person's number.
        if (kept.ContactPhone.Length == 0 && (kept.ContactName.Length == 0 || kept.ContactName == doubled.ContactName))
            (kept.ContactName, kept.ContactPhone) = (doubled.ContactName, doubled.ContactPhone);
        // A coordinate was checked against the border of its own county, so it is copied only within that county.
        if (kept.Longitude is null && doubled.Longitude is not null && kept.Division[..6] == doubled.Division[..6])
            (kept.Longitude, kept.Latitude, kept.Datum) = (doubled.Longitude, doubled.Latitude, doubled.Datum);

        static string Or(string own, string other) => own.Length > 0 ? own : other;
    }

    // Rows that keep a history are moved through the context, so that both files can be read as they stood before. Where both files have the same entry, the
    // surviving file wins.
    private static async Task Parts(Enterprise doubled, Enterprise kept, RegistryDb db, CancellationToken ct)
    {
        foreach (var outlet in await db.Outlets.Where(o => o.EnterpriseId == doubled.Id).ToListAsync(ct))
        {
            outlet.Division = kept.Division;
            db.Entry(outlet).Property(o => o.EnterpriseId).CurrentValue = kept.Id;
        }
        foreach (var monitor in await db.Monitors.Where(m => m.EnterpriseId == doubled.Id).ToListAsync(ct))
            monitor.Division = kept.Division;
        foreach (var listing in await db.Listings.Where(l => l.EnterpriseId == doubled.Id).ToListAsync(ct))
        {
            listing.Division = kept.Division;
            db.Entry(listing).Property(l => l.EnterpriseId).CurrentValue = kept.Id;
        }
        var said = (await db.Entries.AsNoTracking().Where(e => e.EnterpriseId == kept.Id).ToListAsync(ct)).ToDictionary(
            e => (e.Kind, e.Name, e.Origin),
            e => e.Answers
        );
        foreach (var entry in await db.Entries.Where(e => e.EnterpriseId == doubled.Id).ToListAsync(ct))
        {
            if (said.TryGetValue((entry.Kind, entry.Name, entry.Origin), out var own) && own.Count == entry.Answers.Count && !own.Except(entry.Answers).Any())
            {
                db.Remove(entry);
                continue;
            }
            // Two different entries with one name, such as two boilers with one code, are both kept until somebody corrects them.
            while (!said.TryAdd((entry.Kind, entry.Name, entry.Origin), entry.Answers))
                entry.Name += "（并入）";
            entry.Division = kept.Division;
            db.Entry(entry).Property(e => e.EnterpriseId).CurrentValue = kept.Id;
        }
    }

    // Moves ratings and disclosures. There is one rating a year and one day for each item of a yearly report; on a conflict the surviving file wins.
    private static async Task Years(string doubled, Enterprise kept, RegistryDb db, CancellationToken ct)
    {
        await db
            .Ratings.Where(r => r.EnterpriseId == doubled && !db.Ratings.Any(own => own.EnterpriseId == kept.Id && own.Year == r.Year))
            .ExecuteUpdateAsync(set => set.SetProperty(r => r.EnterpriseId, kept.Id).SetProperty(r => r.Division, kept.Division), ct);
        await db
            .Disclosures.Where(d =>
                d.EnterpriseId == doubled && !db.Disclosures.Any(own => own.EnterpriseId == kept.Id && own.Year == d.Year && own.Item == d.Item)
            )
            .ExecuteUpdateAsync(set => set.SetProperty(d => d.EnterpriseId, kept.Id).SetProperty(d => d.Division, kept.Division), ct);
    }
}
