using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Weighing;

/// <summary>批准偏离: a head lets the confirmed fine stand although the table gives another. Several are answered in their order.</summary>
internal sealed class ApproveDeviation(CaseOffice office) : ActOnCase<Reasoned>(office)
{
    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Deviating() is not null);

    protected override Task<Refusal?> Not(CaseWork work) => Task.FromResult(NotHis(work));

    protected override Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        var one = work.Case.Deviating()!;
        var weighed = one.Assessment!;
        work.Case.Put(one with { Assessment = weighed with { Approval = new(request.Reason.Trim(), work.Caller.Name, work.Now) } });
        work.Say(work.Case.About(one.Number, $"批准偏离裁量表：建议 {new Money(weighed.Suggested ?? 0)} 元，确认 {new Money(weighed.Confirmed)} 元"));
        return Task.FromResult<Refusal?>(null);
    }

    /// <summary>Why the caller cannot answer a deviation now.</summary>
    public static Refusal? NotHis(CaseWork work) =>
        work.Case.Deviating() is not null
            ? CaseSeparation.Check(work.Case.Roles, work.Caller, CaseRoleKind.Decider)
            : Refusal.Of("no-deviation", "本案没有等待批准的偏离，请刷新后再看。");
}
