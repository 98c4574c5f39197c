using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Entries;

/// <summary>登记、更改、删除档案条目.</summary>
internal static class EntryActions
{
    /// <param name="Reason">Why the entry was never correct.</param>
    /// <param name="Version">The version shown.</param>
    internal sealed record Removal([FormField("理由", MaxLength = 500)] string Reason, long Version);

    public static void Map(RouteGroupBuilder sources, RouteGroupBuilder entries)
    {
        sources.MapPost("/{id}/entries", Register).Requires(Permission.EditSources).WithSummary("新增企业的档案条目");
        entries.MapPut("/{id}", Edit).Requires(Permission.EditSources).WithSummary("修改档案条目");
        entries.MapPost("/{id}/remove", Remove).Requires(Permission.EditSources).WithSummary("删除档案条目");
        // An enterprise enters its own statements; entries from other origins are kept beside them.
        sources.MapPost("/{id}/entries/own", Register).Requires(Permission.AnswerOrders).WithSummary("企业新增本企业的档案条目");
        entries.MapPut("/{id}/own", Edit).Requires(Permission.AnswerOrders).WithSummary("企业修改本企业的档案条目");
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Register(
        string id,
        EntryForm request,
        RegistryDb db,
        EntryLaw law,
        FileStore files,
        IThirdParties bodies,
        CancellationToken ct
    )
    {
        if (await db.Enterprises.AsNoTracking().SingleOrDefaultAsync(e => e.Id == id, ct) is not { } owner)
            return Refusal.NotFound;
        if (owner.CheckNotMerged() is { } merged)
            return merged;
        if (law.Now.Find(request.Kind) is not { } kind)
            return Refusal.OfField("entry-kind", "kind", "未找到该档案条目，请从列表中选择。");
        List<Refusal> faults = [];
        var answers = request.Read(kind, faults, await bodies.LoadBars(ct));
        var made = CreateEntry(owner.Id, owner.Division, kind, request, answers, db.Caller);
        if (law.Now.CheckKindApplies(kind, owner.Kind) is { } kindFault)
            faults.Add("kind", kindFault);
        if (law.Now.Origins.All(origin => origin.Code != made.Origin))
            faults.Add("origin", "请从列表中选择来源。");
        if (await db.Entries.AnyAsync(e => e.EnterpriseId == id && e.Kind == kind.Code && e.Name == made.Name && e.Origin == made.Origin, ct))
            faults.Add(kind.NamedBy.Split(' ')[0], $"{law.Now.OriginName(made.Origin)}的{kind.Name}“{made.Name}”已在档案中，请直接修改。");
        if ((await files.Find(made.Files, ct)).Count < made.Files.Count)
            faults.Add("files", "部分附件未上传完成，请重新上传。");
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entries.Add(made);
        await db.Commit(BuildAudit(kind, made, "登记"), ct);
        return new Saved(made.Id, made.Version, []);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Edit(
        string id,
        EntryForm request,
        RegistryDb db,
        EntryLaw law,
        FileStore files,
        IThirdParties bodies,
        CancellationToken ct
    )
    {
        if (await db.Entries.SingleOrDefaultAsync(e => e.Id == id, ct) is not { } row || law.Now.Find(row.Kind) is not { } kind)
            return Refusal.NotFound;
        if (db.Caller.EnterpriseId is not null && row.Origin != "enterprise")
            return Refusal.Of("entry-of-others", "该条目不是本单位登记的，不能更改；如有不同，请另行登记，两条记录将并列显示。");
        List<Refusal> faults = [];
        var answers = request.UnmaskPhones(row, kind).Read(kind, faults, await bodies.LoadBars(ct));
        db.ExpectVersion(row, request.Version);
        var audit = BuildChangeAudit(kind, row, answers, "更改");
        ApplyForm(row, kind, request, answers, db.Caller);
        if (
            await db
                .Entries.AsNoTracking()
                .AnyAsync(e => e.Id != id && e.EnterpriseId == row.EnterpriseId && e.Kind == row.Kind && e.Name == row.Name && e.Origin == row.Origin, ct)
        )
            faults.Add(kind.NamedBy.Split(' ')[0], $"{kind.Name}“{row.Name}”已在档案中。");
        if ((await files.Find(row.Files, ct)).Count < row.Files.Count)
            faults.Add("files", "部分附件未上传完成，请重新上传。");
        if (faults.Join() is { } refusal)
            return refusal;
        await db.Commit(audit, ct);
        return new Saved(id, row.Version, []);
    }

    [Signals("sources")]
    private static async Task<Refusal?> Remove(string id, Removal request, RegistryDb db, EntryLaw law, CancellationToken ct)
    {
        if (await db.Entries.SingleOrDefaultAsync(e => e.Id == id, ct) is not { } row || law.Now.Find(row.Kind) is not { } kind)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } fault)
            return fault;
        db.ExpectVersion(row, request.Version);
        db.Entries.Remove(row);
        await db.Commit(BuildAudit(kind, row, "删除") with { Reason = request.Reason.Trim() }, ct);
        return null;
    }

    /// <summary>Creates an entry from a checked form. An enterprise's entry has the enterprise as its origin; an office chooses the origin.</summary>
    internal static Entry CreateEntry(
        string sourceId,
        string division,
        EntryKind kind,
        EntryForm form,
        IReadOnlyDictionary<string, string> answers,
        Caller caller
    )
    {
        var entry = new Entry
        {
            Id = NewId.Make(),
            EnterpriseId = sourceId,
            Division = division,
            Kind = kind.Code,
            Name = "",
            Origin = caller.EnterpriseId is not null ? "enterprise" : form.Origin ?? "bureau",
            Answers = answers,
            By = "",
        };
        ApplyForm(entry, kind, form, answers, caller);
        return entry;
    }

    internal static void ApplyForm(Entry row, EntryKind kind, EntryForm form, IReadOnlyDictionary<string, string> answers, Caller caller)
    {
        (row.Name, row.Answers, row.RenewBy) = (kind.NameOf(answers), answers, EntryForm.CalculateRenewBy(kind, answers));
        (row.From, row.Until, row.Note, row.By) = (form.From, form.Until, UserInput.Text(form.Note), caller.Name);
        row.Files = form.Files ?? row.Files;
    }

    /// <summary>Builds the audit record of an edit with its changes; call it before the row takes the new answers.</summary>
    internal static AuditRecord BuildChangeAudit(EntryKind kind, Entry entry, IReadOnlyDictionary<string, string> answers, string verb)
    {
        var audit = BuildAudit(kind, entry, verb);
        return kind.DescribeChanges(entry.Answers, answers) is { Length: > 0 } changes ? audit with { Title = $"{audit.Title}：{changes}" } : audit;
    }

    internal static AuditRecord BuildAudit(EntryKind kind, Entry entry, string verb) =>
        new("source.entry", "source", entry.EnterpriseId!, $"{verb}{kind.Name}{(kind.Single ? "" : $"“{entry.Name}”")}");
}
