using Qingjian.Registry.Contract;
using Qingjian.Registry.Entries;
using Qingjian.Registry.Law;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Supply;

/// <summary>The endpoints through which another platform sends and reads entries with its key. Sending an entry twice changes nothing, and one invalid entry
/// does not block the others.</summary>
internal static class TakeSupply
{
    /// <summary>The most entries in one call.</summary>
    private const int MaxEntries = 500;

    public static void Map(RouteGroupBuilder supply)
    {
        supply
            .MapPost("/entries", ReceiveEntries)
            .Open()
            .TakesMoreFrom(async http => await FindSupplier(http, http.RequestServices.GetRequiredService<RegistryDb>(), http.RequestAborted) is not null)
            .WithSummary("接入平台凭其密钥报送档案条目");
        supply.MapGet("/sources/{creditCode}", Read).Open().WithSummary("接入平台凭其密钥按信用代码查企业");
        supply.MapGet("/kinds", KeepSuppliers.ListOptions).Requires(Permission.ManageSettings).WithSummary("接入平台可以报送的条目种类");
    }

    private static async Task<Outcome<List<StableEntryResult>>> ReceiveEntries(
        IReadOnlyList<StableEntryRequest> sent,
        HttpContext http,
        CallerContext caller,
        RegistryDb db,
        EntryLaw law,
        IThirdParties bodies,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (!(await Authenticate(http, caller, db, ct)).Try(out var supplier, out var refusal))
            return refusal.WithStatus(StatusCodes.Status401Unauthorized);
        if (sent.Count is 0 or > MaxEntries)
            return Refusal.Of("supply-size", $"每次发送1至{MaxEntries}条，现为{sent.Count}条。");
        if (sent.Any(one => one is null))
            return Refusal.Of("supply-empty", "列表中有空的条目，请删去后再发送。");
        var table = law.Now;
        List<string> codes = [.. sent.Select(one => Plants.NormaliseCode(one.CreditCode)).Distinct()];
        var owners = (await db.Enterprises.AsNoTracking().Where(e => codes.Contains(e.CreditCode!)).ToListAsync(ct)).ToLookup(e => e.CreditCode!);
        List<string> ids = [.. owners.SelectMany(plants => plants).Select(e => e.Id)];
        var storedEntries = (await db.Entries.Where(e => ids.Contains(e.EnterpriseId!) && e.Origin == supplier.Origin).ToListAsync(ct)).ToDictionary(e =>
            (e.EnterpriseId, e.Kind, e.Name)
        );
        var bars = await bodies.LoadBars(ct);
        List<StableEntryResult> results = [];
        List<AuditRecord> audits = [];
        foreach (var one in sent)
        {
            var code = Plants.NormaliseCode(one.CreditCode);
            List<Refusal> faults = [];
            if (!supplier.Kinds.Contains(one.Kind) || table.Find(one.Kind) is not { } kind)
                faults.Add("kind", $"“{supplier.Name}”不能提供{one.Kind}。");
            else if (!owners.Contains(code))
                faults.Add("creditCode", $"未登记信用代码为{code}的污染源，或不在接入范围内。");
            else if (!Plants.Pick<Enterprise>([.. owners[code]], one.Plant, one.PermitNo).Try(out var owner, out var ambiguity))
                faults.Add("permitNo", ambiguity.Message);
            else
            {
                var form = new EntryForm(one.Kind, one.Answers, supplier.Origin, one.From, one.Until);
                if (table.CheckKindApplies(kind, owner.Kind) is { } kindFault)
                    faults.Add("kind", kindFault);
                var incoming = EntryActions.CreateEntry(owner.Id, owner.Division, kind, form, form.Read(kind, faults, bars), db.Caller);
                if (faults.Count == 0)
                {
                    results.Add(new(code, one.Kind, incoming.Name, AddOrUpdate(incoming, one, kind), Why: null));
                    continue;
                }
            }
            results.Add(new(code, one.Kind, Name: null, "refused", faults.GroupByField()));
        }
        var (added, changed) = (results.Count(one => one.Outcome == "added"), results.Count(one => one.Outcome == "changed"));
        (supplier.LastAt, supplier.Brought) = (db.Now, supplier.Brought + added + changed);
        var refused = results.Count(one => one.Outcome == "refused");
        audits.Add(new AuditRecord("supplier.bring", "supplier", supplier.Id, $"{supplier.Name}：新增{added}条，更改{changed}条，退回{refused}条"));
        await db.CommitAll(audits, ct);
        if (added + changed > 0)
            live.Raise("sources");
        return results;

        // A field that is not sent keeps its value; a field that is sent empty is cleared.
        string AddOrUpdate(Entry incoming, StableEntryRequest one, EntryKind kind)
        {
            if (!storedEntries.TryGetValue((incoming.EnterpriseId, incoming.Kind, incoming.Name), out var row))
            {
                storedEntries[(incoming.EnterpriseId, incoming.Kind, incoming.Name)] = incoming;
                db.Add(incoming);
                audits.Add(EntryActions.BuildAudit(kind, incoming, "登记"));
                return "added";
            }
            var mergedAnswers = row.Answers.Where(answer => !one.Answers.ContainsKey(answer.Key)).Concat(incoming.Answers).ToDictionary();
            var (from, until) = (incoming.From ?? row.From, incoming.Until ?? row.Until);
            if (row.Answers.Count == mergedAnswers.Count && !row.Answers.Except(mergedAnswers).Any() && (row.From, row.Until) == (from, until))
                return "same";
            audits.Add(EntryActions.BuildChangeAudit(kind, row, mergedAnswers, "更改"));
            (row.Answers, row.From, row.Until, row.RenewBy, row.By) = (
                mergedAnswers,
                from,
                until,
                EntryForm.CalculateRenewBy(kind, mergedAnswers),
                incoming.By
            );
            return "changed";
        }
    }

    private static async Task<Outcome<StableSourceEntries>> Read(
        string creditCode,
        string? permitNo,
        string? plant,
        HttpContext http,
        CallerContext caller,
        RegistryDb db,
        EntryLaw law,
        CancellationToken ct
    )
    {
        if (!(await Authenticate(http, caller, db, ct)).Try(out var supplier, out var refusal))
            return refusal.WithStatus(StatusCodes.Status401Unauthorized);
        var code = Plants.NormaliseCode(creditCode);
        if (await db.Enterprises.AsNoTracking().Where(e => e.CreditCode == code).ToListAsync(ct) is not [_, ..] plants)
            return Refusal.NotFound;
        if (!Plants.Pick(plants, plant, permitNo).Try(out var source, out var ambiguity))
            return ambiguity;
        var kinds = supplier.Kinds;
        var entries = await db.Entries.AsNoTracking().Where(e => e.EnterpriseId == source.Id && kinds.Contains(e.Kind)).OrderBy(e => e.Kind).ToListAsync(ct);
        return new StableSourceEntries(
            source.Name,
            code,
            source.Division,
            source.Address,
            source.State.ToString().ToLowerInvariant(),
            [
                .. entries.Select(e => new StableEntry(
                    e.Kind,
                    e.Name,
                    law.Now.Find(e.Kind) is { } kind ? ReadEntries.MaskPhones(e.Answers, kind) : e.Answers,
                    e.Origin,
                    e.From,
                    e.Until
                )),
            ]
        );
    }

    // Authenticates the platform by its key and makes it the caller, limited to its own area.
    private static async Task<Outcome<Supplier>> Authenticate(HttpContext http, CallerContext caller, RegistryDb db, CancellationToken ct)
    {
        if (await FindSupplier(http, db, ct) is { } supplier)
        {
            caller.Current = Caller.Nobody with
            {
                PersonId = $"supplier-{supplier.Id}",
                Name = supplier.Name,
                PostTitle = "接入平台",
                Division = DivisionScope.Prefix(supplier.Division),
                EnterpriseId = null,
                Address = caller.Current.Address,
            };
            return supplier;
        }
        return Refusal.Of("supply-key", "密钥无效或已经停用。请在请求头中写明Authorization: Bearer和平台的密钥，或向系统管理员申请新的密钥。");
    }

    private static async Task<Supplier?> FindSupplier(HttpContext http, RegistryDb db, CancellationToken ct)
    {
        if (Sessions.ReadSecret(http.Request) is not { } key)
            return null;
        var (hash, now) = (Sessions.HashOf(key), db.Now);
        return await db.Suppliers.IgnoreQueryFilters().SingleOrDefaultAsync(s => s.KeyHash == hash && s.EndsAt > now, ct);
    }
}
