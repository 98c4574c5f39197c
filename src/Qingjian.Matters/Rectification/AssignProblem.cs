namespace Qingjian.Matters.Rectification;

/// <summary>交办: who mends it, how, and by when. Without a unit or a demand each problem gets its own, so that many are handed out at once.</summary>
[Issues("PROBLEM")]
internal sealed class AssignProblem(IUnits units, IOfficers officers) : ActOn<Problem, AssignProblem.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("整改期限", DaysAhead = 1825, Code = "problem-due")] DateOnly MendBy,
        [Asks<Problem>(Optional = true, Hint = "不填的，每个问题各自写为：针对“（问题的内容）”的问题，按期完成整改，并提交整改前后的照片。")]
            string? Demand = null,
        [Asks<Problem>(Optional = true, Hint = "不选的，交给有问题的企业；不是企业的，交给所在区县的分局")] string? Owner = null
    ) : IAsk;

    public override async Task<Refusal?> Do(Problem thing, Request ask, Work work)
    {
        var owner = Typed.Text(ask.Owner) is { Length: > 0 } named ? named : await Usual(thing, work.Cancellation);
        if (owner is null)
            return Refusal.OfField("problem-owner", "owner", "这个区县没有登记分局，请选择责任单位。");
        var book = await units.Book(work.Cancellation);
        if (owner != thing.Target && book.Unknown("owner", owner, thing.Division, work) is { } unknown)
            return unknown;
        thing.HandTo(owner, book.Find(owner, thing.Division));
        var demand = string.IsNullOrWhiteSpace(ask.Demand) ? ProblemPapers.DraftDemand(thing.Matter, thing.Target) : ask.Demand.Trim();
        (thing.Demand, thing.MendBy, thing.AssignedIn) = (demand, ask.MendBy, work.Caller.DivisionCode);
        work.Say($"交办{thing.Owner}，{ask.MendBy:yyyy-MM-dd}前整改");
        return await work.Issue("PROBLEM", ProblemPapers.Facts(thing, ("整改要求", thing.Demand), ("整改期限", PaperWords.Of(ask.MendBy))));
    }

    private async Task<string?> Usual(Problem thing, CancellationToken ct) =>
        thing.EnterpriseId is not null ? thing.Target : (await officers.OrganisationFor(thing.Division, OrganisationKind.Branch, ct))?.Name;
}
