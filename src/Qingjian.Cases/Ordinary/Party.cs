namespace Qingjian.Cases.Ordinary;

/// <summary>当事人 as the registry knew it when the case was proposed.</summary>
internal sealed record Party(PartyKind Kind, string Name, string? CreditCode, string? LegalRepresentative, string Address, string? Phone)
{
    /// <summary>Name with code and representative, as papers begin.</summary>
    public string Described =>
        Kind == PartyKind.Organisation
            ? $"{Name}（统一社会信用代码：{CreditCode ?? "无"}；法定代表人（负责人）：{LegalRepresentative ?? "未登记"}；地址：{Address}）"
            : $"{Name}（身份证件号码：{CreditCode ?? "未登记"}；住址：{Address}）";
}

internal enum PartyKind
{
    Organisation,
    Person,
}
