namespace Qingjian.Staff.Experts;

/// <summary>Validates and applies the details of an expert, on enrolment and on changes.</summary>
internal sealed class ExpertForm(StaffDb db, TalentLaw law, IOfficers officers)
{
    /// <param name="Name">Given, with <paramref name="Unit"/>, only for an outside expert; a colleague's come from the staff roll.</param>
    internal sealed record Facts(
        [FormField("类别")] IReadOnlyList<ExpertRole> Roles,
        [FormField("专业领域")] IReadOnlyList<ExpertField> Fields,
        [FormField("姓名", Optional = true, MaxLength = 30)] string? Name = null,
        [FormField("单位", Optional = true, MaxLength = 60)] string? Unit = null,
        [FormField("职称或职务", Optional = true, MaxLength = 40)] string? JobTitle = null,
        [FormField("办公电话", Optional = true, MaxLength = 30, Phone = true, Hint = "辖区内的同事均可查看，请勿填私人号码。")] string? OfficePhone = null,
        [FormField("梯队", Optional = true, Example = "不列入")] string? Grade = null,
        [FormField("专长", Optional = true, MaxLength = 1000)] string? About = null
    );

    public async Task<Refusal?> Fill(Expert expert, Facts? facts, CancellationToken ct)
    {
        facts ??= new([], []);
        if (FormFields.Validate(facts) is { } fault)
            return fault;
        var person = expert.PersonId is { } id ? await officers.FindPerson(id, ct) : null;
        var (name, unit) = (person?.Name ?? UserInput.Line(facts.Name), person?.Organisation.ShortName ?? UserInput.Line(facts.Unit));
        var grade = string.IsNullOrEmpty(facts.Grade) ? null : facts.Grade;
        if (name.Length == 0 || unit.Length == 0)
            return Refusal.OfField("expert-who", name.Length == 0 ? "name" : "unit", "请选择一位同事，或填写外聘人员的姓名和单位。");
        if (grade is not null && (person is null || law.NameOf(grade) is null))
            return Refusal.OfField("expert-grade", "grade", "梯队请从列表中选择；外聘人员不列入梯队。");
        if (grade != expert.Grade && db.Caller.Is(expert.PersonId))
            return Refusal.OfField("expert-own-grade", "grade", "不能评定本人的梯队，请其他负责人办理。");
        // One person in two pools of a city would count twice on its ladder.
        var city = expert.Division[..4];
        var others = db.Set<Expert>().IgnoreQueryFilters().Where(each => each.Id != expert.Id && each.Division.StartsWith(city));
        if (
            await others.AnyAsync(each => each.Division == expert.Division && each.Name == name && each.Unit == unit, ct)
            || (grade is not null && await others.AnyAsync(each => each.PersonId == expert.PersonId && each.Grade != null, ct))
        )
            return Refusal.Of("expert-known", $"{name}已经在库，或已列入本市的梯队。请打开原有的记录修改；已出库的可以重新入库。");
        (expert.Name, expert.Unit, expert.Grade, expert.About) = (name, unit, grade, UserInput.Text(facts.About));
        (expert.JobTitle, expert.OfficePhone) = (UserInput.Line(facts.JobTitle), UserInput.ToHalfWidth(facts.OfficePhone ?? ""));
        (expert.Roles, expert.Fields) = ([.. facts.Roles.Distinct().Order()], [.. facts.Fields.Distinct().Order()]);
        return null;
    }
}
