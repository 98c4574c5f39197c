using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers;

/// <summary>Checks that several actions of this feature share.</summary>
internal static class TransferGuards
{
    public static readonly Task<Refusal?> Done = Task.FromResult<Refusal?>(null);

    public static Refusal? CheckIsHandler(this CaseWork work) => work.ByHandler ? null : Refusal.OfCaller("not-handler", "这一步由本案的承办人办理。");

    /// <summary>Refuses a handler of the case, because nobody may approve his own case.</summary>
    public static Refusal? CheckNotHandler(this CaseWork work) =>
        work.ByHandler ? Refusal.OfCaller("same-person", "本案的承办人不得审核、审批自己提出的事项，请由其他人员办理。") : null;

    /// <summary>Appends the governing article to a refusal's message.</summary>
    public static Refusal? CiteArticle(this Refusal? why, string article) =>
        why is null ? null : why with { Message = $"{why.Message.TrimEnd('。')}（{article}）。" };
}
