using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Forms;

/// <summary>One edition of a form that a bureau has added. The bureaus below and above it use it too, so it has an area and no division.</summary>
internal sealed class OwnForm
{
    public required string Id { get; init; }
    public required string Name { get; init; }
    public int Edition { get; init; }

    /// <summary>Division code of that bureau.</summary>
    public required string Area { get; init; }
    public required UpwardForm Form { get; init; }
}

/// <summary>The forms of <c>law/upward-forms</c>. A later file takes the place of the forms that it names.</summary>
internal sealed class ShippedForms(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> table = new(storage.Value, "upward-forms");

    public IEnumerable<UpwardForm> On(DateOnly day) =>
        table.All.Where(file => file.From <= day).OrderByDescending(file => file.From).SelectMany(file => file.Body.Forms).DistinctBy(form => form.Name);

    private sealed record Body(IReadOnlyList<UpwardForm> Forms);
}

/// <summary>The forms in which the caller can report today, each in its last edition.</summary>
internal sealed class UpwardForms(ExchangeDb db, ShippedForms shipped, IEnumerable<IReportable> reportable, IPartnerRows partners)
{
    public IEnumerable<IReportable> Subjects => reportable;

    public IReportable? FindReportable(string subject) => reportable.FirstOrDefault(rows => rows.Subject == subject);

    public IReportable? FindReportable(UpwardForm form) => form.Partner is { } partner ? partners.GetReportable(partner) : FindReportable(form.Subject);

    /// <summary>The form in which clues and their results go to a partner. Each partner has its own form, and so its own parcel sequence, which restarts when
    /// its name or code is corrected.</summary>
    public UpwardForm BuildPartnerForm(Partner partner)
    {
        var rows = partners.GetReportable(partner);
        var columns = rows.Fields.Select(field => new UpwardColumn(field, Field: field)).ToList();
        return new($"线索移送和反馈（致{partner.Area}{partner.Name}）", rows.Subject, "两地系统之间的交换格式", columns[0].Name, columns) { Partner = partner };
    }

    /// <summary>A form in which a batch can be made: that of a partner, or one of <see cref="ListAll"/>.</summary>
    public async Task<UpwardForm?> FindForBatch(string name, CancellationToken ct)
    {
        var division = db.Caller.DivisionCode;
        var senders = await db.Senders.AsNoTracking().Where(one => one.Division == division).ToListAsync(ct);
        return senders.Select(one => one.AsPartner()).OfType<Partner>().Select(BuildPartnerForm).FirstOrDefault(form => form.Name == name)
            ?? await FindByName(name, ct);
    }

    public async Task<IReadOnlyList<UpwardForm>> ListAll(CancellationToken ct)
    {
        var ownForms = await db.OwnForms.AsNoTracking().OrderBy(one => one.Name).ThenByDescending(one => one.Edition).ToListAsync(ct);
        return
        [
            .. ownForms
                .Where(one => IsRelatedArea(DivisionScope.Prefix(one.Area)))
                .Select(one => one.Form)
                .Concat(shipped.On(db.Today))
                .DistinctBy(form => form.Name),
        ];
    }

    public async Task<UpwardForm?> FindByName(string name, CancellationToken ct) => (await ListAll(ct)).FirstOrDefault(form => form.Name == name);

    /// <summary>Finds a form regardless of area, because a city may use one county's form for all counties.</summary>
    public async Task<UpwardForm?> FindInAnyArea(string name, CancellationToken ct) =>
        (await db.OwnForms.AsNoTracking().Where(one => one.Name == name).OrderByDescending(one => one.Edition).FirstOrDefaultAsync(ct))?.Form
        ?? shipped.On(db.Today).FirstOrDefault(form => form.Name == name);

    /// <summary>Whether the bureau of an area is the caller's, or one above or below it.</summary>
    public bool IsRelatedArea(string area) =>
        area.StartsWith(db.Caller.Division, StringComparison.Ordinal) || db.Caller.Division.StartsWith(area, StringComparison.Ordinal);
}
