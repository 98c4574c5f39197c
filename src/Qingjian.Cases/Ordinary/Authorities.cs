namespace Qingjian.Cases.Ordinary;

/// <summary>Recognises by its name an authority to which the law sends a paper.</summary>
internal static partial class Authorities
{
    /// <summary>The rule for the recipient of a transfer or report that only the police may receive.</summary>
    public static readonly Rule<string> ToPolice = new(
        "wrong-recipient",
        "送交的是公安机关或海警机构",
        "生态环境行政处罚办法第十七条",
        name => !PolicePattern.IsMatch(name),
        "须送交公安机关或海警机构。请填写其全称。"
    )
    {
        Field = "police",
    };

    public static readonly Rule<string> ToProcuratorate = new(
        "wrong-recipient",
        "抄送的是人民检察院",
        "环境保护行政执法与刑事司法衔接工作办法第六条",
        name => !name.Contains("检察院", StringComparison.Ordinal),
        "移送材料须抄送人民检察院。请填写其全称。"
    )
    {
        Field = "procuratorate",
    };

    [GeneratedRegex("公安|派出所|海警")]
    private static partial Regex PolicePattern { get; }

    public static bool IsCourt(string name) => name.Contains("法院", StringComparison.Ordinal);
}
