namespace Qingjian.Registry.Contract;

/// <summary>A head with a second post is asked to approve what he handles himself. Another head has to where there is one. The only head of a small
/// bureau may; the time line then says that he did.</summary>
public static class OwnApproval
{
    /// <summary>The suffix of the history entry.</summary>
    public const string HistorySuffix = "（批准人是本件的经办人）";

    /// <summary>Why the caller may not approve an entity of a division that he handles himself; null when he may.</summary>
    public static async Task<Refusal?> CheckOwnApproval(this IPostHolders holders, Permission permission, string division, UnitOfWork work)
    {
        ArgumentNullException.ThrowIfNull(holders);
        ArgumentNullException.ThrowIfNull(work);
        return (await holders.ListHoldersIn(permission, division, work.Cancellation)).Any(person => !work.Caller.Is(person))
            ? Refusal.OfCaller("own-approval", "该事项由您登记或经办，不能自己批准，请由另一位局领导批准。")
            : null;
    }
}
