using System.Linq.Expressions;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>What must be renewed, such as a permit. Where several origins describe the same subject, only the entry that counts can be due.</summary>
internal sealed class Renewals(RegistryDb db, EntryLaw law)
{
    /// <summary>How many days before the deadline the reminder begins.</summary>
    public const int Ahead = 90;

    private DateOnly Today => db.Today;

    /// <summary>Matches entries whose renewal deadline is within 90 days.</summary>
    public Expression<Func<Entry, bool>> Soon() => Between(Today, Today.AddDays(Ahead));

    /// <summary>Matches entries whose renewal deadline has passed.</summary>
    public Expression<Func<Entry, bool>> Late() => Between(DateOnly.MinValue, Today.AddDays(-1));

    private Expression<Func<Entry, bool>> Between(DateOnly first, DateOnly last)
    {
        var (today, outranked) = (Today, law.Now.Outranked);
        return e =>
            e.RenewBy != null
            && e.RenewBy >= first
            && e.RenewBy <= last
            && (e.Until == null || e.Until >= today)
            && !db.Entries.Any(other =>
                // Without the first half the database would also compare two nulls, and use no index.
                other.EnterpriseId != null
                && other.EnterpriseId == e.EnterpriseId
                && other.Kind == e.Kind
                && other.Name == e.Name
                && outranked.Contains(e.Kind + " " + e.Origin + " " + other.Origin)
            );
    }
}

/// <summary>Notifies the enterprise before the deadline, and both the enterprise and the bureau once it has passed.</summary>
internal sealed class RenewalInbox(RegistryDb db, EntryLaw law, Renewals renewals, IPermitRenewals permits) : IInboxSource
{
    private const string Kind = "续期";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var (own, office) = (db.Caller.EnterpriseId is not null, db.Caller.May(Permission.EditSources));
        if (box != InboxBox.Todo || !own && !office)
            return InboxSlice.Empty;
        var settled = await Settled(ct);
        var open = db.Entries.AsNoTracking().Where(e => !EF.Parameter(settled).Contains(e.Id));
        var late = open.Where(renewals.Late());
        var due = own ? late.Concat(open.Where(renewals.Soon())) : late;
        var rows = await due.OrderBy(e => e.RenewBy).Take(max).ToListAsync(ct);
        var ids = rows.ConvertAll(e => e.EnterpriseId);
        var names = await db.Enterprises.Where(e => ids.Contains(e.Id)).ToDictionaryAsync(e => e.Id, e => e.Name, ct);
        return new(
            rows.ConvertAll(e => new InboxItem(
                Kind,
                e.Id,
                $"{names[e.EnterpriseId!]} {law.Now.Find(e.Kind)?.Name} {e.Name}",
                own ? "申请延续" : "督促延续",
                law.Now.Find(e.Kind)?.Name ?? "档案",
                BeijingTime.StartOf(e.RenewBy!.Value.AddDays(own ? -Renewals.Ahead : 1)),
                BeijingTime.EndOf(e.RenewBy.Value),
                e.RenewBy < db.Today ? "已过续期期限" : "应续期",
                $"/sources/{e.EnterpriseId}?part=entries"
            )
            {
                EnterpriseId = e.EnterpriseId,
            }),
            await due.CountAsync(ct)
        );
    }

    private async Task<List<string>> Settled(CancellationToken ct)
    {
        var settled = await permits.Settled(ct);
        if (settled.Count == 0)
            return [];
        var (firms, soon) = (settled.Select(each => each.EnterpriseId).ToList(), db.Today.AddDays(Renewals.Ahead));
        var held = await db
            .Entries.AsNoTracking()
            .Where(e => e.Kind == "permit" && e.RenewBy <= soon && EF.Parameter(firms).Contains(e.EnterpriseId!))
            .ToListAsync(ct);
        return [.. held.Where(e => settled.Contains((e.EnterpriseId!, e.RenewBy!.Value.Year))).Select(e => e.Id)];
    }
}
