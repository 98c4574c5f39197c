using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Qualifying;

/// <summary>登记资格 that was earned outside this program.</summary>
internal static class EnterQualification
{
    internal sealed record Request(
        [FormField("人员")] string PersonId,
        [FormField("类别")] QualificationKind Kind,
        [FormField("等级")] Tier Tier,
        [FormField("培训或证书名称", MaxLength = 100)] string Title,
        [FormField("证书编号", MaxLength = 60)] string Number,
        [FormField("发证单位", Picker = Picker.Unit, MaxLength = 100)] string Issuer,
        [FormField("取得日期")] DateOnly ValidFrom,
        [FormField("有效期止", Optional = true, Hint = "如长期有效，无需填写；岗位培训的期限按规定计算，也不填。")] DateOnly? ValidUntil = null,
        [FormField("装备", Optional = true, Hint = "类别为装备操作时选择。")] string? DeviceKind = null
    );

    internal sealed record Entered(string Id);

    /// <summary>A qualification decides who is dispatched, so nobody may enter or withdraw their own.</summary>
    public static readonly Refusal OwnQualification = Refusal.Of("own-qualification", "本人的资格不能由本人登记或撤销，请其他管理人员办理。");

    [Signals("people", "inbox")]
    public static async Task<Outcome<Entered>> Handle(
        Request request,
        StaffDb db,
        IPersonnel personnel,
        QualificationTerms terms,
        EquipmentLaw law,
        CancellationToken ct
    )
    {
        var today = db.Today;
        if ((FormFields.Validate(request) ?? ValidateRequest(request, today, law.Now)) is { } fault)
            return fault;
        if (await personnel.Find(request.PersonId, ct) is not { } person)
            return Refusal.OfField("qualification-person", "personId", "请选择管辖范围内的人员。");
        if (db.Caller.Is(person.Id))
            return OwnQualification;
        var row = new Qualification
        {
            Id = NewId.Make(),
            Division = person.Division,
            PersonId = person.Id,
            PersonName = person.Name,
            Kind = request.Kind,
            Tier = request.Tier,
            DeviceKind = request.Kind == QualificationKind.Device ? request.DeviceKind : null,
            Title = UserInput.Line(request.Title),
            Number = UserInput.ToHalfWidth(request.Number),
            Issuer = UserInput.Line(request.Issuer),
            ValidFrom = request.ValidFrom,
            ValidUntil = request.ValidUntil,
        };
        await db.ClaimUnique(["qualification", person.Id], ct);
        var existing = (await terms.LoadHeld([person.Id], today, ct))[person.Id].Select(held => held.Row);
        if (existing.Any(q => q.WithdrawnFor is null && (q.Number, q.Kind, q.DeviceKind, q.ValidFrom) == (row.Number, row.Kind, row.DeviceKind, row.ValidFrom)))
            return Refusal.OfField("qualification-twice", "number", $"{person.Name}的该证书已经登记。如登记有误，请先撤销。");
        db.Qualifications.Add(row);
        await db.Commit(new AuditRecord("qualification.enter", "person", person.Id, $"登记{person.Name}的{row.Kind.InChinese()}资格：{row.Title}"), ct);
        return new Entered(row.Id);
    }

    private static Refusal? ValidateRequest(Request request, DateOnly today, EquipmentStandard standard) =>
        request switch
        {
            _ when request.ValidFrom > today => Refusal.OfField("qualification-days", "validFrom", "取得日期不能晚于今天。"),
            _ when request.ValidUntil < request.ValidFrom => Refusal.OfField("qualification-days", "validUntil", "有效期止早于取得日期，请改正。"),
            { Kind: QualificationKind.PostTraining, ValidUntil: not null } => Refusal.OfField(
                "qualification-days",
                "validUntil",
                "岗位培训的期限按规定计算，请勿填写有效期止。"
            ),
            { Kind: QualificationKind.Device } when standard.Find(request.DeviceKind ?? "") is null => Refusal.OfField(
                "qualification-device",
                "deviceKind",
                "请选择该项资格可以操作的装备。"
            ),
            { Kind: not QualificationKind.Device, DeviceKind.Length: > 0 } => Refusal.OfField(
                "qualification-device",
                "deviceKind",
                "选择装备时，类别请选择“装备操作”。"
            ),
            _ => null,
        };
}
