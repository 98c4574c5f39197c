using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>按笔录补全: address and legal representative go from a sealed inspection record into a file that lacks them. Nothing is overwritten.</summary>
internal static class CompleteFromRecords
{
    private const int MaxSources = 200;

    /// <summary>The details that one record has and the file lacks; null for a detail that is not offered.</summary>
    /// <param name="Record">Number of the record.</param>
    internal sealed record Offer(string Record, string? Address, string? LegalRepresentative);

    /// <param name="Ids">Ids of the sources.</param>
    internal sealed record Request(IReadOnlyList<string> Ids);

    /// <param name="Completed">How many files were changed.</param>
    internal sealed record Answer(int Completed);

    public static void Map(RouteGroupBuilder sources) =>
        sources.MapPost("/incomplete/from-records", Handle).Requires(Permission.KeepSources).WithSummary("按已封存的检查笔录补全地址和法定代表人");

    /// <summary>The offers by source id, each from the source's latest record that has a missing detail.</summary>
    public static async Task<Dictionary<string, Offer>> FindOffers(IEnumerable<Enterprise> sources, IRecordedParties records, CancellationToken ct)
    {
        var lacking = sources.Where(source => source.Address.Length == 0 || source.LegalRepresentative.Length == 0).ToDictionary(source => source.Id);
        Dictionary<string, Offer> offers = [];
        foreach (var party in await records.ListParties([.. lacking.Keys], ct))
        {
            var source = lacking[party.EnterpriseId];
            // Skips a record with another credit code: the officers found a different company there.
            if (
                source.CreditCode is { } code
                && UserInput.Line(party.CreditCode) is { Length: > 0 } recordedCode
                && !recordedCode.Equals(code, StringComparison.OrdinalIgnoreCase)
            )
                continue;
            var offer = new Offer(
                party.Number,
                PickMissingValue(source.Address, party.Address, nameof(source.Address)),
                PickMissingValue(source.LegalRepresentative, party.LegalRepresentative, nameof(source.LegalRepresentative))
            );
            if (offer is not { Address: null, LegalRepresentative: null })
                offers.TryAdd(source.Id, offer);
        }
        return offers;
    }

    private static string? PickMissingValue(string storedValue, string recordedValue, string property)
    {
        List<Refusal> faults = [];
        var value = FormFields.ReadText<Enterprise>(property, recordedValue, faults);
        return storedValue.Length == 0 && faults.Count == 0 && value is not ("" or "无" or "不详" or "未登记" or "/") ? value : null;
    }

    [Signals("sources")]
    private static async Task<Outcome<Answer>> Handle(Request request, RegistryDb db, IRecordedParties records, CancellationToken ct)
    {
        if (request.Ids.Count is 0 or > MaxSources)
            return Refusal.OfField("ids", "ids", $"一次请选 1 到 {MaxSources} 家企业。");
        var sources = await db.Enterprises.Where(source => request.Ids.Contains(source.Id) && source.MergedInto == null).ToListAsync(ct);
        var offers = await FindOffers(sources, records, ct);
        if (offers.Count == 0)
            return Refusal.Of("nothing-recorded", "所选企业的笔录里没有档案缺少的地址或者法定代表人，可能已经补全。请刷新列表。");
        foreach (var source in sources.Where(source => offers.ContainsKey(source.Id)))
        {
            var offer = offers[source.Id];
            (source.Address, source.LegalRepresentative) = (offer.Address ?? source.Address, offer.LegalRepresentative ?? source.LegalRepresentative);
            var audit = new AuditRecord("source.edit", "source", source.Id, $"按笔录{offer.Record}补全企业{source.Name}");
            await db.Commit(audit.Publish(new SourceChanged(source.Id, null, null)), ct);
        }
        return new Answer(offers.Count);
    }
}
