namespace Qingjian.Registry.Disclosures;

/// <summary>登记已披露: the enterprise says so itself, or the bureau that has seen it.</summary>
internal static class KeepDisclosures
{
    /// <param name="EnterpriseId">Needed from the bureau; an enterprise speaks for itself.</param>
    internal sealed record Request(
        [SignerLabel("年度")] int Year,
        [FormField("已披露的内容", Code = "disclosure-items")] IReadOnlyList<string> Items,
        [FormField("披露日期", NotFuture = true, Code = "disclosure-day")] DateOnly PublishedOn,
        [FormField("公开网址", MaxLength = 500, Code = "disclosure-address", Hint = "公众可以直接打开的网页或文件", Example = "以 http 开头的网址")]
            string Address,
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
        if (request.Items.Any(item => yearItems.All(each => each.Code != item)))
            return Refusal.OfField("disclosure-items", "items", "请选择已经披露的内容。");
        if (FormFields.Validate(request, db.Today) is { } invalid)
            return invalid;
        if (!Uri.TryCreate(request.Address.Trim(), UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
            return Refusal.OfField("disclosure-address", "address", "请填写公众可以打开的完整网址，以http://或https://开头。");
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
        foreach (var item in yearItems)
            db.NameForSigner(item.Code, item.Name);
        var names = string.Join('、', yearItems.Where(item => request.Items.Contains(item.Code)).Select(item => item.Name));
        await db.Commit(new AuditRecord("source.disclose", "source", source.Id, $"披露{request.Year}年度环境信息：{names}"), ct);
        return null;
    }
}
