namespace Qingjian.Matters.Mobile.Phones;

/// <summary>登记手机: the one thing that needs the network before a phone can work without it.</summary>
internal static class EnrolPhone
{
    /// <param name="PublicKey">ECDSA P-256, SubjectPublicKeyInfo in base64.</param>
    internal sealed record Request([FormField("手机名称", MaxLength = 60)] string Name, [FormField("公钥", MaxLength = 200)] string PublicKey);

    /// <param name="SealingKey">With this key the phone wraps the key of each notebook for the installation.</param>
    /// <param name="ReceiptKey">With this key the phone verifies receipts.</param>
    internal sealed record Enrolled(string Id, string PersonId, string PersonName, string SealingKey, string ReceiptKey);

    public static void Map(RouteGroupBuilder phones) => phones.MapPost("/", Handle).Requires(Permission.RegisterClues).WithSummary("登记执法手机");

    private static async Task<Outcome<Enrolled>> Handle(Request request, MattersDb db, InstallationKeys keys, Workflow<Phone> workflow, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.Inspect) && !db.Caller.SeesOnlyOwnReports)
            return Refusal.Of("phone-not-needed", "仅执法人员和网格员需登记手机。您的岗位联网使用即可。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        using var key = Phone.TryImportKey(request.PublicKey);
        if (key is null)
            return Refusal.OfField("phone-key", "publicKey", "手机生成的密钥无法识别，请换用系统自带的浏览器再登记。");
        var installation = await keys.Get(ct);
        var phone = new Phone
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            PersonId = db.Caller.PersonId,
            PersonName = db.Caller.Name,
            Name = request.Name.Trim(),
            PublicKey = request.PublicKey,
            EnrolledAt = db.Now,
        };
        await workflow.Commit(phone, workflow.BeginCreate(phone, "enrol", "登记手机", ct).AddEvidenceDetail(new { phone.PublicKey }));
        return new Enrolled(phone.Id, phone.PersonId, phone.PersonName, installation.ForSealing, installation.ForChecking);
    }
}
