using Qingjian.Registry.Contract;

namespace Qingjian.Registry.ThirdParties;

/// <summary>查看联系方式 of a service body: whoever views the whole number gives a reason, which the audit log records.</summary>
internal static class ShowContact
{
    public static async Task<Outcome<Contact>> Handle(string id, ContactAsked asked, RegistryDb db, CancellationToken ct)
    {
        if (await db.ThirdParties.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct) is not { } body)
            return Refusal.NotFound;
        if (FormFields.Validate(asked) is { } fault)
            return fault;
        await db.Commit(new AuditRecord("third-party.contact", "third-party", id, $"查看{body.Name}的联系方式") { Reason = asked.Reason.Trim() }, ct);
        return new Contact(body.Person, body.Phone);
    }
}
