using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers;

/// <summary>Checks that several actions of this feature share.</summary>
internal static class TransferGuards
{
    public static readonly Task<Refusal?> Done = Task.FromResult<Refusal?>(null);

    public static readonly Rule<CaseWork> Handler = new("not-handler", "由本案的承办人办理", "", it => !it.ByHandler, "该步骤由本案的承办人办理。")
    {
        OfCaller = true,
    };

    /// <summary>Refuses a handler of the case, because nobody may approve his own case.</summary>
    public static readonly Rule<CaseWork> NotHandler = new(
        "same-person",
        "审核、审批的人不是本案的承办人",
        "",
        it => it.ByHandler,
        "本案的承办人不得审核、审批自己提出的事项，请由其他人员办理。"
    )
    {
        OfCaller = true,
    };
}
