using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers;

/// <summary>What several acts of this wing ask alike.</summary>
internal static class TransferGuards
{
    public static readonly Task<Refusal?> Done = Task.FromResult<Refusal?>(null);

    public static Refusal? NotHandler(this CaseWork work) => work.ByHandler ? null : Refusal.OfCaller("not-handler", "这一步由本案的承办人办理。");

    /// <summary>Nobody approves what he handles.</summary>
    public static Refusal? OwnCase(this CaseWork work) =>
        work.ByHandler ? Refusal.OfCaller("same-person", "本案的承办人不得审核、审批自己提出的事项，请由其他人员办理。") : null;

    /// <summary>The same refusal, with the article that asks for it.</summary>
    public static Refusal? Under(this Refusal? why, string article) =>
        why is null ? null : why with { Message = $"{why.Message.TrimEnd('。')}（{article}）。" };
}
