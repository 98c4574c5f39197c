using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>The entries of one source, today or as they stood on a past day.</summary>
internal static class ReadEntries
{
    /// <param name="Bodies">Ids of the registered service bodies that answers name, by field.</param>
    /// <param name="Origin">Chinese name of where it comes from.</param>
    /// <param name="OriginCode">Its code.</param>
    /// <param name="Counts">Of several origins that describe the same subject, this one counts.</param>
    /// <param name="Differs">Fields in which this entry differs from the one that counts.</param>
    /// <param name="RenewBy">Last day for renewal; null where another origin counts.</param>
    /// <param name="Article">Article that lays the renewal down.</param>
    /// <param name="Since">When the installation learned of the entry.</param>
    internal sealed record View(
        string Id,
        string Kind,
        string Name,
        IReadOnlyDictionary<string, string> Answers,
        IReadOnlyDictionary<string, string> Bodies,
        string Origin,
        string OriginCode,
        bool Counts,
        IReadOnlyList<string> Differs,
        DateOnly? From,
        DateOnly? Until,
        DateOnly? RenewBy,
        string? Article,
        IReadOnlyList<FileView> Files,
        string Note,
        string By,
        DateTimeOffset Since,
        long Version
    );

    internal sealed record FileView(string Id, string Name);

    internal sealed record Asking([FormField("事由")] string Reason);

    public static void Map(RouteGroupBuilder sources, RouteGroupBuilder entries)
    {
        entries.MapGet("/kinds", (EntryLaw law) => TypedResults.Ok(law.Now)).Requires(Permission.ReadSources).WithSummary("档案条目的种类和栏目");
        entries.MapPost("/{id}/contact", Unmask).Requires(Permission.ReadSources).WithSummary("查看档案条目的完整联系方式");
        sources.MapGet("/{id}/entries", Handle).Requires(Permission.ReadSources).WithSummary("企业今天或以往某天的档案条目");
    }

    /// <param name="id">Source.</param>
    /// <param name="on">A past Beijing day: the entries valid on it, as the installation knew them at the end of that day.</param>
    internal static async Task<Outcome<List<View>>> Handle(
        string id,
        DateOnly? on,
        RegistryDb db,
        EntryLaw law,
        FileStore files,
        IThirdParties register,
        CancellationToken ct
    )
    {
        if (!await db.Enterprises.AnyAsync(e => e.Id == id, ct))
            return Refusal.NotFound;
        var table = law.Now;
        var rows = await db.AsOf(db.Entries.Where(e => e.EnterpriseId == id), [id], on is { } day ? BeijingTime.EndOf(day) : null, ct);
        if (on is { } then)
            rows.RemoveAll(row => !row.IsValidOn(then));
        var fileNames = (await files.FindNamed([.. rows.SelectMany(row => row.Files).Distinct()], ct)).ToDictionary(file => file.Id, file => file.Name);
        var bodies = await register.LoadIdsByName(ct);
        var views = new List<View>(rows.Count);
        foreach (var entities in rows.GroupBy(row => (row.Kind, row.Name)))
            if (table.Find(entities.Key.Kind) is { } kind)
            {
                var rankedEntries = entities.OrderBy(row => kind.RankOf(row.Origin)).ThenByDescending(row => row.Since).ToList();
                views.AddRange(rankedEntries.Select(row => Show(row, kind, rankedEntries[0])));
            }
        var order = table.Entries.Select((kind, at) => (kind.Code, at)).ToDictionary(each => each.Code, each => each.at);
        return views.OrderBy(view => order[view.Kind]).ThenBy(view => view.Name, StringComparer.Ordinal).ThenByDescending(view => view.Counts).ToList();

        View Show(Entry row, EntryKind kind, Entry countingEntry) =>
            new(
                row.Id,
                row.Kind,
                row.Name,
                MaskPhones(row.Answers, kind),
                kind.Fields.Where(field => field.Type == EntryFieldType.Agency)
                    .Select(field => (field.Code, Id: bodies.GetValueOrDefault(UserInput.NameKey(row.Answers.GetValueOrDefault(field.Code, "")))))
                    .Where(named => named.Id is not null)
                    .ToDictionary(named => named.Code, named => named.Id!),
                table.OriginName(row.Origin),
                row.Origin,
                row == countingEntry,
                [
                    .. row
                        .Answers.Where(answer => countingEntry.Answers.TryGetValue(answer.Key, out var other) && other != answer.Value)
                        .Select(answer => answer.Key),
                ],
                row.From,
                row.Until,
                row == countingEntry ? row.RenewBy : null,
                row == countingEntry && row.RenewBy is not null ? kind.Renew?.Article : null,
                [.. row.Files.Select(file => new FileView(file, fileNames.GetValueOrDefault(file, "附件")))],
                row.Note,
                row.By,
                row.Since,
                row.Version
            );
    }

    // Whoever views an unmasked number gives a reason, and the audit log stores it.
    private static async Task<Outcome<Dictionary<string, string>>> Unmask(string id, Asking request, RegistryDb db, EntryLaw law, CancellationToken ct)
    {
        if (await db.Entries.AsNoTracking().SingleOrDefaultAsync(e => e.Id == id, ct) is not { } row || law.Now.Find(row.Kind) is not { } kind)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        await db.Commit(
            new AuditRecord("source.contact", "source", row.EnterpriseId!, $"查看{kind.Name}“{row.Name}”的联系方式") { Reason = request.Reason.Trim() },
            ct
        );
        var phones = kind.Fields.Where(field => field.Type == EntryFieldType.Phone).Select(field => field.Code).ToHashSet();
        return row.Answers.Where(answer => phones.Contains(answer.Key)).ToDictionary();
    }

    /// <summary>The answers with telephone numbers hidden, as everywhere in lists.</summary>
    internal static IReadOnlyDictionary<string, string> MaskPhones(IReadOnlyDictionary<string, string> answers, EntryKind kind) =>
        kind.Fields.All(field => field.Type != EntryFieldType.Phone)
            ? answers
            : answers.ToDictionary(
                answer => answer.Key,
                answer =>
                    kind.Fields.First(field => field.Code == answer.Key).Type == EntryFieldType.Phone ? PersonalText.MaskPhone(answer.Value) : answer.Value
            );
}
