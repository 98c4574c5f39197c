using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.People;

/// <summary>登记、修改、暂扣、吊销执法证.</summary>
internal static class CertificateActions
{
    /// <summary>A certificate as entered. Suspension and revocation need the reason.</summary>
    internal sealed record Form(
        [FormField<Certificate>] string Number,
        [FormField<Certificate>(Optional = true)] string Issuer,
        [FormField("有效区域")] string Area,
        [FormField("有效期起", Hint = "按证件填写；如不详，从今天起算。")] DateOnly ValidFrom,
        [FormField("有效期止", Hint = "当日仍有效。")] DateOnly ValidTo,
        [FormField("暂扣起日", Optional = true)] DateOnly? SuspendedFrom,
        [FormField("暂扣止日", Optional = true)] DateOnly? SuspendedTo,
        [FormField("吊销日期", Optional = true)] DateOnly? RevokedOn,
        [FormField("原因", Optional = true, Hint = "暂扣或吊销时填写。")] string? Reason,
        long Version
    );

    public static void Map(RouteGroupBuilder people)
    {
        people.MapPost("/{id}/certificates", Register).Requires(Permission.ManagePeople).WithSummary("登记执法证件");
        people.MapPut("/{id}/certificates/{certificateId}", Edit).Requires(Permission.ManagePeople).WithSummary("修改执法证件");
    }

    [Signals("people")]
    private static async Task<Outcome<Saved>> Register([ById<RegistryDb>] Person person, Form form, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var certificate = new Certificate
        {
            Id = NewId.Make(),
            PersonId = person.Id,
            Number = "",
            Issuer = "",
            Area = "",
        };
        List<Refusal> faults = [];
        await ApplyForm(form, certificate, db, divisions, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Certificates.Add(certificate);
        await db.Commit(
            new AuditRecord("certificate.register", "person", person.Id, $"登记{person.Name}的执法证{certificate.Number}").AddEvidence(
                "config",
                new
                {
                    certificate.Number,
                    certificate.ValidFrom,
                    certificate.ValidTo,
                }
            ),
            ct
        );
        return new Saved(certificate.Id, certificate.Version, []);
    }

    [Signals("people")]
    private static async Task<Outcome<Saved>> Edit(string id, string certificateId, Form form, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        if (await db.Certificates.SingleOrDefaultAsync(c => c.Id == certificateId && c.PersonId == id, ct) is not { } certificate)
            return Refusal.NotFound;
        List<Refusal> faults = [];
        var isNewlyStopped =
            (form.SuspendedFrom, form.RevokedOn) != (certificate.SuspendedFrom, certificate.RevokedOn) && (form.SuspendedFrom ?? form.RevokedOn) is not null;
        if (isNewlyStopped && string.IsNullOrWhiteSpace(form.Reason))
            faults.Add("reason", "暂扣或吊销执法证请填写原因。");
        await ApplyForm(form, certificate, db, divisions, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(certificate).Property(c => c.Version).OriginalValue = form.Version;
        db.Entry(certificate).State = EntityState.Modified;
        var actionName =
            form.RevokedOn is not null && isNewlyStopped ? "吊销"
            : form.SuspendedFrom is not null && isNewlyStopped ? "暂扣"
            : "修改";
        await db.Commit(new AuditRecord("certificate.edit", "person", id, $"{actionName}执法证{certificate.Number}") { Reason = form.Reason?.Trim() }, ct);
        return new Saved(certificateId, certificate.Version, []);
    }

    private static async Task ApplyForm(Form form, Certificate row, RegistryDb db, Divisions divisions, List<Refusal> faults, CancellationToken ct)
    {
        form = FormFields.ReadRequest(form, faults);
        row.Number = CodeText.Normalise(form.Number, out _);
        row.Issuer = form.Issuer;
        row.Area = CodeText.Normalise(form.Area, out _);
        if (form.Area.Length > 0 && divisions.Find(row.Area) is null)
            faults.Add("area", "请选择证件有效的区域。");
        if (form.ValidTo < form.ValidFrom)
            faults.Add("validTo", "有效期止日早于起日。");
        if (form.SuspendedTo is { } to && (form.SuspendedFrom is not { } from || to < from))
            faults.Add("suspendedTo", "暂扣止日应在暂扣起日之后。");
        (row.ValidFrom, row.ValidTo, row.SuspendedFrom, row.SuspendedTo, row.RevokedOn) = (
            form.ValidFrom,
            form.ValidTo,
            form.SuspendedFrom,
            form.SuspendedTo,
            form.RevokedOn
        );
        if (await db.Certificates.IgnoreQueryFilters().AnyAsync(c => c.Number == row.Number && c.Id != row.Id, ct))
            faults.Add("number", $"证号{row.Number}已经登记，请核对。");
    }
}
