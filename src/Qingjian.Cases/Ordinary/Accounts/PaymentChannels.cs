using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Ordinary.Accounts;

/// <summary>The ways in which money may come in. The bureau and its officers collect none, except on site on a recorded ground (处罚法 arts 67, 69).</summary>
internal static partial class PaymentChannels
{
    public const string OnSite = "当场收缴";

    /// <summary>Tests a payment against the execution, which does not hold that payment yet.</summary>
    public static readonly Rule<(Execution Execution, Payment Payment)>[] Rules =
    [
        new(
            "payment-channel",
            "罚款不由本机关或执法人员自行收缴",
            "行政处罚法第六十七条第二款",
            it => it.Payment.Channel is not ("" or OnSite) && (NamesBureau.IsMatch(it.Payment.Channel) || !NamesLawfulWay.IsMatch(it.Payment.Channel)),
            "本机关和执法人员不得自行收缴罚款。缴款方式请填写银行、电子支付、法院执行或拍卖抵缴；如依法当场收缴，请填写“当场收缴”。"
        )
        {
            Field = "channel",
        },
        new(
            "cash-unrecorded",
            "当场收缴的，已经登记收缴的事由和数额",
            "行政处罚法第六十九条",
            it => it.Payment.Channel == OnSite && it.Payment.Sum() > SumUnbookedCash(it.Execution),
            "本案没有登记该笔当场收缴的事由。请先在“办理其他法定事项”中办理“当场收缴罚款”，入账数额不得超过收缴数额。"
        )
        {
            Field = "channel",
        },
    ];

    [GeneratedRegex("承办|执法|经办|本局|我局|本机关|分局|环境局|环保局|大队|支队|中队|局长|队长|个人|当场|现场|上门")]
    private static partial Regex NamesBureau { get; }

    [GeneratedRegex("银行|农商|信用社|柜|电子|网|转账|汇|支付|微信|扫码|银联|POS|非税|财政|国库|法院|拍卖", RegexOptions.IgnoreCase)]
    private static partial Regex NamesLawfulWay { get; }

    /// <summary>The channel of a row in a bank's list. A word such as 现金 there means cash at the bank.</summary>
    public static string NameBankChannel(string? listed) =>
        listed is null ? "银行"
        : listed == OnSite || NamesLawfulWay.IsMatch(listed) ? listed
        : $"银行（{listed}）";

    private static Money SumUnbookedCash(Execution execution) =>
        execution.Marks.Where(mark => mark.Effect == StepEffect.CollectOnSite).Sum(mark => mark.Amount)
        - execution.Payments.Where(payment => payment.Channel == OnSite).Sum(payment => payment.Sum());
}
