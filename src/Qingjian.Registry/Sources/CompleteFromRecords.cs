namespace Qingjian.Registry.Sources;

/// <summary>按笔录补全: accepts, for many files at once, the offers of details that a file lacks. Nothing is overwritten.</summary>
internal static class CompleteFromRecords
{
    private const int MaxSources = 200;

    /// <summary>The offered details that a file lacks; null for a detail that is not offered.</summary>
    /// <param name="Record">Where the details were stated.</param>
    internal sealed record Offer(string Record, string? Address, string? LegalRepresentative);

    /// <param name="Ids">Ids of the sources.</param>
    internal sealed record Request(IReadOnlyList<string> Ids);

    /// <param name="Completed">How many files were changed.</param>
    internal sealed record Answer(int Completed);

    public static void Map(RouteGroupBuilder sources) =>
        sources.MapPost("/incomplete/from-records", Handle).Requires(Permission.KeepSources).WithSummary("按已封存的检查笔录补全地址和法定代表人");

    /// <summary>Finds the offers of missing details, by source id.</summary>
    public static async Task<Dictionary<string, Offer>> FindOffers(IReadOnlyList<string> sourceIds, RegistryDb db, CancellationToken ct) =>
        (await LoadMissingDetails(sourceIds, db, ct)).ToDictionary(
            offers => offers.Key,
            offers => new Offer(
                string.Join('、', offers.Select(offer => offer.Origin).Distinct()),
                offers.FirstOrDefault(offer => offer.Detail == OfferedDetail.Address)?.Offered,
                offers.FirstOrDefault(offer => offer.Detail == OfferedDetail.LegalRepresentative)?.Offered
            )
        );

    private static async Task<ILookup<string, SourceOffer>> LoadMissingDetails(IReadOnlyList<string> sourceIds, RegistryDb db, CancellationToken ct) =>
        (await SourceOffer.QueryOpen(db).Where(offer => sourceIds.Contains(offer.SourceId) && offer.Former == "").ToListAsync(ct)).ToLookup(offer =>
            offer.SourceId
        );

    [Signals("sources")]
    private static async Task<Outcome<Answer>> Handle(Request request, RegistryDb db, CancellationToken ct)
    {
        if (request.Ids.Count is 0 or > MaxSources)
            return Refusal.OfField("ids", "ids", $"一次请选择 1 到 {MaxSources} 家企业。");
        var offersBySource = await LoadMissingDetails(request.Ids, db, ct);
        if (offersBySource.Count == 0)
            return Refusal.Of("nothing-recorded", "所选企业的笔录中没有档案缺少的地址或法定代表人，可能已经补全。请刷新列表。");
        foreach (var offers in offersBySource)
            await SourceOffer.AcceptOffers(await db.Enterprises.SingleAsync(source => source.Id == offers.Key, ct), [.. offers], db, ct);
        return new Answer(offersBySource.Count);
    }
}
