namespace Qingjian.Registry.Disclosures;

/// <summary>登记已披露: the enterprise says so itself, or the bureau that has seen it.</summary>
internal static class KeepDisclosures
{
    /// <param name="Year">Year of the report.</param>
    /// <param name="Items">Codes of the parts.</param>
    /// <param name="PublishedOn">Beijing day.</param>
    /// <param name="Address">Where anybody can read it.</param>
    /// <param name="EnterpriseId">Needed from the bureau; an enterprise speaks for itself.</param>
    internal sealed record Request(
        [SignerLabel("年度")] int Year,
        IReadOnlyList<string> Items,
        [SignerLabel("披露日期")] DateOnly PublishedOn,
        [SignerLabel("网址")] string Address,
        string? EnterpriseId = null
    );

    [Signals("disclosures")]
    public static async Task<Refusal?> Handle(Request request, RegistryDb db, DisclosureLaw law, CancellationToken ct)
    {
        var id = db.Caller.ResolveEnterprise(request.EnterpriseId);
        if (await db.Enterprises.AsNoTracking().SingleOrDefaultAsync(e => e.Id == id, ct) is not { } source)
            return Refusal.OfField("disclosure-source", "enterpriseId", "请选择管辖范围内的企业。");
        if (source.CheckNotMerged() is { } merged)
            return merged;
        var yearItems = law.GetTable(request.Year).Items;
        if (request.Items.Count == 0 || request.Items.Any(item => yearItems.All(each => each.Code != item)))
            return Refusal.OfField("disclosure-items", "items", "请选择已经披露的内容。");
        if (request.PublishedOn > db.Today)
            return Refusal.OfField("disclosure-day", "publishedOn", "披露日期不能晚于今天。");
        if (
            !Uri.TryCreate(request.Address.Trim(), UriKind.Absolute, out var address)
            || address.Scheme is not ("http" or "https")
            || request.Address.Length > 500
        )
            return Refusal.OfField("disclosure-address", "address", "请填写公众可以打开的完整网址，以http://或者https://开头。");
        var existingRows = await db
            .Disclosures.Where(d => d.EnterpriseId == source.Id && d.Year == request.Year && request.Items.Contains(d.Item))
            .ToListAsync(ct);
        foreach (var item in request.Items.Distinct())
        {
            var row = existingRows.Find(d => d.Item == item);
            if (row is null)
                db.Add(
                    row = new()
                    {
                        Id = NewId.Make(),
                        EnterpriseId = source.Id,
                        Division = source.Division,
                        Year = request.Year,
                        Item = item,
                        Address = "",
                        By = "",
                    }
                );
            (row.PublishedOn, row.Address, row.By, row.At) = (request.PublishedOn, address.AbsoluteUri, db.Caller.Name, db.Now);
        }
        var names = string.Join('、', yearItems.Where(item => request.Items.Contains(item.Code)).Select(item => item.Name));
        await db.Commit(new AuditRecord("source.disclose", "source", source.Id, $"披露{request.Year}年度环境信息：{names}"), ct);
        return null;
    }
}
