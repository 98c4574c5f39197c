using Qingjian.Registry.Contract;
using Qingjian.Registry.Listings;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Merging;

/// <summary>合并: two files of one enterprise become one. Everything in the duplicate file is moved, in all modules and in one commit; the empty file stays,
/// closed, and names the file that replaced it.</summary>
internal static class MergeSources
{
    internal sealed record Request(
        [FormField("留下的档案")] string IntoId,
        [FormField("合并理由", MaxLength = 500, Example = "例如：营业执照显示为同一家，2024年更名")] string Reason,
        [FormField("已经核对，确实是同一个厂区", Optional = true, Hint = "两份档案登记为同一单位的不同厂区。")] bool SamePlant = false
    );

    [Signals("sources")]
    public static async Task<Refusal?> Handle(
        string id,
        [Validated] Request request,
        RegistryDb db,
        StationSnapshot stations,
        MoveSource move,
        WatchListings lists,
        CancellationToken ct
    )
    {
        if (await db.Enterprises.SingleOrDefaultAsync(e => e.Id == id, ct) is not { } duplicate)
            return Refusal.NotFound;
        if (id == request.IntoId || await db.Enterprises.SingleOrDefaultAsync(e => e.Id == request.IntoId, ct) is not { } survivor)
            return Refusal.OfField("merge-into", "intoId", "请选择管辖范围内的另一家企业。");
        if (duplicate.MergedInto is not null || survivor.MergedInto is not null)
            return Refusal.OfField("merge-merged", "intoId", "已经合并过的档案不能再合并。");
        if (
            !request.SamePlant
            && survivor is { CreditCode: not null, PermitNo: not null }
            && duplicate.CreditCode == survivor.CreditCode
            && duplicate.PermitNo is not null
        )
            return Refusal.OfField("merge-plants", "samePlant", "两份档案各有排污许可证，是同一单位的两个厂区，一般不应合并；如确为同一个厂区，请勾选确认。");
        var codes = await db.Outlets.Where(o => o.EnterpriseId == id).Select(o => o.Code).ToListAsync(ct);
        if (await db.Outlets.Where(o => o.EnterpriseId == survivor.Id && codes.Contains(o.Code)).Select(o => o.Code).FirstOrDefaultAsync(ct) is { } code)
            return Refusal.OfField("merge-outlet", "intoId", $"两份档案都有排放口{code}，请先改为不同的编号，再合并。");

        FillGaps(duplicate, survivor);
        var creditCode = survivor.CreditCode ?? duplicate.CreditCode;
        if ((await SisterPlants.LoadByCreditCode(creditCode, db, ct)).Exists(e => e.Id != id && e.Id != survivor.Id && Plants.AreSamePlant(e, survivor)))
            return Refusal.OfField("merge-third", "intoId", "合并后会与同一信用代码的另一个厂区重复，请先核对各厂区的名称、地址和排污许可证编号。");
        await MoveParts(duplicate, survivor, db, ct);
        (duplicate.State, duplicate.MergedInto, duplicate.CreditCode) = (EnterpriseState.Closed, survivor.Id, null);
        // Labels are not handed over: their conditions assign them again.
        await db.TransferEnterprise(
            id,
            survivor.Id,
            ["registry_outlet", "registry_entry", "registry_listing", "registry_credit_rating", "registry_disclosure", "registry_labelled"],
            ct
        );
        await MoveYearlyRecords(id, survivor, db, ct);
        await move.Run(duplicate.Division, survivor, ct);
        // A plant may be registered only once, so the duplicate file gives up its credit code first.
        if (creditCode is not null)
            await db.Enterprises.Where(e => e.Id == id).ExecuteUpdateAsync(set => set.SetProperty(e => e.CreditCode, (string?)null), ct);
        (survivor.CreditCode, survivor.CreditCodeUnknown) = (creditCode, creditCode is null && survivor.CreditCodeUnknown);
        var audit = new AuditRecord("source.merge", "source", survivor.Id, $"并入“{duplicate.Name}”的档案") { Reason = request.Reason.Trim() };
        await db.Commit(audit.Publish(new SourceChanged(survivor.Id, OutletId: null, MonitorId: null)).Publish(new SourcesMerged(survivor.Id)), ct);
        await lists.ExpelIneligible(db.Listings.Where(l => l.EnterpriseId == survivor.Id), ct);
        await stations.RefreshOf(survivor.Id, ct);
        return null;
    }

    // Copies to the surviving file the values that only the duplicate has.
    private static void FillGaps(Enterprise duplicate, Enterprise survivor)
    {
        survivor.AlsoFoundBy += $" {duplicate.SearchText}";
        survivor.PermitNo ??= duplicate.PermitNo;
        if (survivor.CreditCode is null || survivor.CreditCode == duplicate.CreditCode)
            survivor.LegalName = FirstNonEmpty(survivor.LegalName, duplicate.LegalName);
        survivor.Address = FirstNonEmpty(survivor.Address, duplicate.Address);
        survivor.LegalRepresentative = FirstNonEmpty(survivor.LegalRepresentative, duplicate.LegalRepresentative);
        survivor.Note = FirstNonEmpty(survivor.Note, duplicate.Note);
        survivor.Tags = [.. survivor.Tags.Union(duplicate.Tags)];
        // The contact's name and telephone are copied together, so that a name never gets another person's number.
        if (survivor.ContactPhone.Length == 0 && (survivor.ContactName.Length == 0 || survivor.ContactName == duplicate.ContactName))
            (survivor.ContactName, survivor.ContactPhone) = (duplicate.ContactName, duplicate.ContactPhone);
        // A coordinate was checked against the border of its own county, so it is copied only within that county.
        if (survivor.Longitude is null && duplicate.Longitude is not null && survivor.Division[..6] == duplicate.Division[..6])
            (survivor.Longitude, survivor.Latitude, survivor.Datum) = (duplicate.Longitude, duplicate.Latitude, duplicate.Datum);

        static string FirstNonEmpty(string own, string other) => own.Length > 0 ? own : other;
    }

    // Rows that keep a history are moved through the context, so that both files can be read as they stood before. Where both files have the same entry, the
    // surviving file wins.
    private static async Task MoveParts(Enterprise duplicate, Enterprise survivor, RegistryDb db, CancellationToken ct)
    {
        foreach (var outlet in await db.Outlets.Where(o => o.EnterpriseId == duplicate.Id).ToListAsync(ct))
        {
            outlet.Division = survivor.Division;
            db.Entry(outlet).Property(o => o.EnterpriseId).CurrentValue = survivor.Id;
        }
        foreach (var monitor in await db.Monitors.Where(m => m.EnterpriseId == duplicate.Id).ToListAsync(ct))
            monitor.Division = survivor.Division;
        foreach (var listing in await db.Listings.Where(l => l.EnterpriseId == duplicate.Id).ToListAsync(ct))
        {
            listing.Division = survivor.Division;
            db.Entry(listing).Property(l => l.EnterpriseId).CurrentValue = survivor.Id;
        }
        var answersByKey = (await db.Entries.AsNoTracking().Where(e => e.EnterpriseId == survivor.Id).ToListAsync(ct)).ToDictionary(
            e => (e.Kind, e.Name, e.Origin),
            e => e.Answers
        );
        foreach (var entry in await db.Entries.Where(e => e.EnterpriseId == duplicate.Id).ToListAsync(ct))
        {
            if (
                answersByKey.TryGetValue((entry.Kind, entry.Name, entry.Origin), out var storedAnswers)
                && storedAnswers.Count == entry.Answers.Count
                && !storedAnswers.Except(entry.Answers).Any()
            )
            {
                db.Remove(entry);
                continue;
            }
            // Two different entries with one name, such as two boilers with one code, are both kept until somebody corrects them.
            while (!answersByKey.TryAdd((entry.Kind, entry.Name, entry.Origin), entry.Answers))
                entry.Name += "（并入）";
            entry.Division = survivor.Division;
            db.Entry(entry).Property(e => e.EnterpriseId).CurrentValue = survivor.Id;
        }
    }

    // Moves ratings and disclosures. There is one rating a year and one day for each item of a yearly report; on a conflict the surviving file wins.
    private static async Task MoveYearlyRecords(string duplicate, Enterprise survivor, RegistryDb db, CancellationToken ct)
    {
        await db
            .Ratings.Where(r => r.EnterpriseId == duplicate && !db.Ratings.Any(own => own.EnterpriseId == survivor.Id && own.Year == r.Year))
            .ExecuteUpdateAsync(set => set.SetProperty(r => r.EnterpriseId, survivor.Id).SetProperty(r => r.Division, survivor.Division), ct);
        await db
            .Disclosures.Where(d =>
                d.EnterpriseId == duplicate && !db.Disclosures.Any(own => own.EnterpriseId == survivor.Id && own.Year == d.Year && own.Item == d.Item)
            )
            .ExecuteUpdateAsync(set => set.SetProperty(d => d.EnterpriseId, survivor.Id).SetProperty(d => d.Division, survivor.Division), ct);
    }
}
