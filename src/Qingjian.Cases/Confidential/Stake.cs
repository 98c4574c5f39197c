using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Confidential;

/// <summary>A person with a stake in a case may not decide who sees it, whatever other posts they hold.</summary>
internal static class Stake
{
    /// <summary>The parts of a case that determine who has a stake in it.</summary>
    internal sealed record Ties(string? EnterpriseId, IReadOnlyList<CaseRole> Roles, RecusalRequest? Recusal);

    /// <summary>Ids of those who investigate it or did, were withdrawn from it, or have declared an interest in its party.</summary>
    public static async Task<HashSet<string>> ListHolderIds(Ties ties, MattersDb db, CancellationToken ct) =>
        [
            .. ties
                .Roles.Where(held => held.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator || held.IsRecused())
                .Select(held => held.PersonId),
            .. ties.Recusal is { Granted: true } recusal ? new[] { recusal.PersonId } : [],
            .. (await db.LoadRecusalReasons(ties.EnterpriseId, ct)).Keys,
        ];

    /// <summary>Checks that the caller may set or lift the seal, or change the team of a sealed case.</summary>
    public static async Task<Refusal?> CheckNoStake(this CaseWork work) =>
        work.Caller.IsAmong(await ListHolderIds(new(work.Case.EnterpriseId, work.Case.Roles, work.Case.Recusal), work.Db, work.Cancellation))
            ? Refusal.OfCaller("own-case", "您是本案的调查人员，或与本案有应当回避的情形，不能决定本案是否保密、由谁查看。请由其他局领导办理。")
            : null;
}
