using Qingjian.Judgement.Causes;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>当事人 as an officer enters it. Kind and name are enough to file; what papers need besides may follow until the notice.</summary>
/// <param name="Form">Its kind, which is never guessed.</param>
/// <param name="Name">名称 or 姓名; of a 个体工商户 his 字号, empty where he has none.</param>
internal sealed record PartyInput(PartyForm? Form, string? Name)
{
    /// <summary>统一社会信用代码; a 自然人 has none.</summary>
    public string? CreditCode { get; init; }

    /// <summary>法定代表人, 负责人 or 经营者.</summary>
    public string? Representative { get; init; }

    /// <summary>Number of the identity document of a 自然人, or of the 经营者.</summary>
    public string? IdNumber { get; init; }

    /// <summary>住所, 经营场所 or 住址.</summary>
    public string? Address { get; init; }
    public string? Phone { get; init; }

    /// <summary>The party, or every fault by its field.</summary>
    /// <param name="known">The party as the register or the case has it. A code or telephone number taken from there is not validated again.</param>
    /// <param name="prefix">What the names of the fields begin with.</param>
    public Outcome<Party> Read(Party? known, string prefix = "party.")
    {
        if (Form is not { } form)
            return Refusal.OfField("party-form", $"{prefix}form", "请选择当事人类别：法人、其他组织、个体工商户或自然人。听证门槛和文书写法均据此确定。");
        List<Refusal> faults = [];
        var party = ParseParty(faults, form == PartyForm.NaturalPerson, known, prefix);
        if (party.Kind == PartyKind.Person && IsBusinessName(party.Name))
            faults.Add($"{prefix}name", $"“{party.Name}”可能不是自然人的姓名。如没有营业执照，请填写实际经营者的姓名；如有营业执照，请按执照选择类别。");
        return faults.Join() is { } refusal ? refusal : party;
    }

    private Party ParseParty(List<Refusal> faults, bool person, Party? known, string prefix)
    {
        var (words, trader) = (PartyWords.Of(Form), Form == PartyForm.IndividualBusiness);
        // The labels depend on the kind of the party.
        var head = new FormFieldAttribute(words.Representative) { MaxLength = 50, Optional = !trader || !string.IsNullOrWhiteSpace(Name) };
        var representative = person ? null : FormFields.ReadText(head, $"{prefix}representative", Representative, faults);
        var name = FormFields.ReadText(new(words.Name) { MaxLength = 100, Optional = trader }, $"{prefix}name", Name, faults);
        var number = person || trader ? ParseIdNumber(faults, $"{prefix}idNumber", IdNumber, known?.IdNumber()) : null;
        return new Party(
            person ? PartyKind.Person : PartyKind.Organisation,
            name.Length > 0 ? name : representative ?? "",
            person ? number : Code(faults, $"{prefix}creditCode", known),
            representative,
            FormFields.ReadText(new(words.Address) { Optional = true }, $"{prefix}address", Address, faults),
            Phone == known?.Phone ? Phone : FormFields.ReadText(new("联系电话") { Phone = true, Optional = true }, $"{prefix}phone", Phone, faults)
        )
        {
            Form = Form,
            OperatorNumber = trader ? number : null,
        };
    }

    private static bool IsBusinessName(string name) =>
        name.EndsWith("公司", StringComparison.Ordinal)
        || name.EndsWith("合作社", StringComparison.Ordinal)
        || (name.Length > 4 && "厂场店站部坊".Contains(name[^1], StringComparison.Ordinal));

    private static string? ParseIdNumber(List<Refusal> faults, string field, string? typed, string? known)
    {
        var number = CodeText.Normalise(typed, out _);
        if (number.Length > 0 && number != known && (number.Length > 30 || IdentityNumber.IsMistyped(number)))
            faults.Add(field, "身份证号码校验未通过，请对照证件核对。");
        return number.Length > 0 ? number : null;
    }

    private string? Code(List<Refusal> faults, string field, Party? known)
    {
        var code = CodeText.Normalise(CreditCode, out _);
        var needsCheck = code != known?.CreditCode || IdentityNumber.IsValid(code);
        if (code.Length > 0 && needsCheck && !Vocabulary.CreditCode.Read(code).Try(out _, out var why))
            faults.Add(
                field,
                IdentityNumber.IsValid(code) ? "所填为身份证号码，不是统一社会信用代码。如当事人是个人，请将类别选为“自然人”。" : why.Message + "。"
            );
        return code.Length > 0 ? code : null;
    }
}
