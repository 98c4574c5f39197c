using System.Linq.Expressions;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>What must be renewed, such as a permit. Where several origins describe the same subject, only the entry that counts can be due.</summary>
internal sealed class Renewals(RegistryDb db, EntryLaw law)
{
    /// <summary>How many days before the deadline the reminder begins.</summary>
    public const int NoticeDays = 90;

    private DateOnly Today => db.Today;

    /// <summary>Matches entries whose renewal deadline is within 90 days.</summary>
    public Expression<Func<Entry, bool>> IsDueSoon() => IsDueBetween(Today, Today.AddDays(NoticeDays));

    /// <summary>Matches entries whose renewal deadline has passed.</summary>
    public Expression<Func<Entry, bool>> IsOverdue() => IsDueBetween(DateOnly.MinValue, Today.AddDays(-1));

    private Expression<Func<Entry, bool>> IsDueBetween(DateOnly first, DateOnly last)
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
        var (isEnterprise, isOffice) = (db.Caller.EnterpriseId is not null, db.Caller.May(Permission.EditSources));
        if (box != InboxBox.Todo || !isEnterprise && !isOffice)
            return InboxSlice.Empty;
        var settled = await ListSettledIds(ct);
        var open = db.Entries.AsNoTracking().Where(e => !EF.Parameter(settled).Contains(e.Id));
        var late = open.Where(renewals.IsOverdue());
        var due = isEnterprise ? late.Concat(open.Where(renewals.IsDueSoon())) : late;
        var rows = await due.OrderBy(e => e.RenewBy).Take(max).ToListAsync(ct);
        var ids = rows.ConvertAll(e => e.EnterpriseId);
        var names = await db.Enterprises.Where(e => ids.Contains(e.Id)).ToDictionaryAsync(e => e.Id, e => e.Name, ct);
        return new(
            rows.ConvertAll(e => new InboxItem(
                Kind,
                e.Id,
                $"{names[e.EnterpriseId!]} {law.Now.Find(e.Kind)?.Name} {e.Name}",
                isEnterprise ? "申请延续" : "督促延续",
                law.Now.Find(e.Kind)?.Name ?? "档案",
                BeijingTime.StartOf(e.RenewBy!.Value.AddDays(isEnterprise ? -Renewals.NoticeDays : 1)),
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

    private async Task<List<string>> ListSettledIds(CancellationToken ct)
    {
        var settled = await permits.ListSettled(ct);
        if (settled.Count == 0)
            return [];
        var (firms, soon) = (settled.Select(each => each.EnterpriseId).ToList(), db.Today.AddDays(Renewals.NoticeDays));
        var permitEntries = await db
            .Entries.AsNoTracking()
            .Where(e => e.Kind == "permit" && e.RenewBy <= soon && EF.Parameter(firms).Contains(e.EnterpriseId!))
            .ToListAsync(ct);
        return [.. permitEntries.Where(e => settled.Contains((e.EnterpriseId!, e.RenewBy!.Value.Year))).Select(e => e.Id)];
    }
}
