using Qingjian.Judgement.Causes;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>What forms and papers call the particulars of a kind of party.</summary>
internal sealed record PartyWords(string Name, string Representative, string Address)
{
    /// <param name="form">Null for an organisation whose kind nobody entered.</param>
    public static PartyWords Of(PartyForm? form) =>
        form switch
        {
            PartyForm.LegalPerson => new("名称", "法定代表人", "住所"),
            PartyForm.OtherOrganisation => new("名称", "负责人", "住所"),
            PartyForm.IndividualBusiness => new("字号", "经营者", "经营场所"),
            PartyForm.NaturalPerson => new("姓名", "", "住址"),
            _ => new("名称", "法定代表人（负责人）", "地址"),
        };
}
