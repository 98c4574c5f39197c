namespace Qingjian.Ambient.Sites;

/// <summary>Receives a site's values from another system. Either all are accepted or none. An impossible value is stored but does not count.</summary>
internal static class SendValues
{
    private const int MaxRows = DaySpan.MaxHourlyDays * 24;

    [Signals(Site.Topic)]
    public static async Task<Outcome<StableSiteValuesResult>> Handle(
        string id,
        StableSiteValuesRequest request,
        AmbientDb db,
        ValueGate gate,
        SiteLaw law,
        CancellationToken ct
    )
    {
        if (await db.Sites.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } site)
            return Refusal.NotFound;
        var network = law.GetNetwork(site.Kind);
        if (
            (
                ValidateRequest(request, network)
                ?? request.Rows.Select(row => gate.CheckAccepts(site, request.Period, row.At)).FirstOrDefault(bar => bar is not null)
            ) is
            { } fault
        )
            return fault;
        var arrivals = request.Rows.Select(row => (row.At, Entry: ToEntry(row))).ToList();
        if (site.CheckMayCorrect(db.Caller) is { } levelRefusal && await gate.WouldReplace(site, request.Period, arrivals, ct))
            return levelRefusal;
        await gate.Admit(site, request.Period, arrivals, ct);
        await db.Commit(new AuditRecord("site.values", "site", id, $"接收{site.Name}的{request.Rows.Count}条数据"), ct);
        var impossible =
            from each in arrivals
            from pair in each.Entry.Values
            where pair.Value.Flaw is not null
            select new StableImpossibleValue(each.At, pair.Key);
        return new StableSiteValuesResult([.. impossible]);

        ValueEntry ToEntry(StableSiteValues row) =>
            new(ValueWay.Interface, db.Caller.Name, db.Now, "", row.Values.ToDictionary(pair => pair.Key, pair => network.Find(pair.Key)!.Read(pair.Value)!));
    }

    private static Refusal? ValidateRequest(StableSiteValuesRequest request, SiteLaw.Network network)
    {
        if (request.Rows is not { Count: > 0 and <= MaxRows } rows)
            return Refusal.OfField("site-rows", "rows", $"每次请发送1至{MaxRows}条数据。");
        if (!Enum.IsDefined(request.Period))
            return Refusal.OfField("site-period", "period", "数据类型应为hour或sample。");
        if (rows.Any(row => row?.Values is not { Count: > 0 }))
            return Refusal.OfField("site-empty-row", "rows", "有一条数据没有数值，请删除该条数据。");
        return rows.SelectMany(row => row.Values.Keys).Except(network.Factors.Select(factor => factor.Code)).FirstOrDefault() is { } code
            ? Refusal.OfField("site-factor", "rows", $"该类点位没有因子{code}，请核对编码。")
            : null;
    }
}
