namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>One signature for the filing of a firm and those of its responsible persons. Each case passes its own guards and has its own record.</summary>
internal static class WithLinked
{
    /// <summary>Runs an action on each linked case whose filing waits for it; the first refusal stops all.</summary>
    public static async Task<Refusal?> RunOnEach<TAction, TRequest>(CaseWork work, Func<Case, bool> isWaiting, Func<Case, TRequest> buildRequest)
        where TAction : EntityAction<Case, TRequest>
    {
        var id = work.Case.Id;
        var filings = await work.Db.Set<Case>().Where(each => each.FirmCaseId == id && each.State == CaseState.Filing).ToListAsync(work.Cancellation);
        foreach (var other in filings.Where(isWaiting).OrderBy(each => work.Case.Linked.FindIndex(linked => linked.Id == each.Id)))
            if (await work.RunAction<Case, TAction, TRequest>(other, buildRequest(other)) is { } why)
                return why with { Message = $"对{other.Party.Name}的立案：{why.Message}如不一并办理，请取消勾选。" };
        return null;
    }
}
