using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>The legal desk's opinion on the ground of a seizure.</summary>
/// <param name="Founded">The evidence proves the ground.</param>
internal sealed record GroundReview(bool Founded, string Opinion, string ByName, DateOnly On)
{
    public string Describe() => $"{ByName}于{PaperWords.Of(On)}审核，认为所报情形{(Founded ? "成立" : "不成立")}：{Passages.WithFullStop(Opinion)}";
}

/// <summary>法制审核 of a seizure whose ground the violations of the case do not show by themselves.</summary>
internal sealed class ReviewSeizure(CaseServices services, SeizureLaw law) : SubProcedureAction<Seizure, ReviewSeizure.Request>(services)
{
    internal sealed record Request(
        [FormField("审核意见", MaxLength = 2000)] string Reason,
        long Version,
        [FormField("证据能够证明所报情形", Optional = true)] bool Founded = false
    ) : IRequest, IHasReason;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            new(
                "review-not-owed",
                "所报情形须经法制审核，且尚未审核",
                "",
                it => it.Procedure.Review is not null || !IsOwed(it, law),
                "该查封、扣押无需法制审核，或已经审核。"
            )
            {
                Hides = true,
            },
            new("same-person", "审核人不是本案的承办人", "", it => it.Work.ByHandler, "本案的承办人不得审核自己提出的事项。请由其他人员办理。")
            {
                OfCaller = true,
            },
        ];

    /// <summary>Builds the rule that a ground on which the file is silent has been reviewed.</summary>
    public static Rule<ProcedureWork<Seizure>> RequireReview(SeizureLaw law) =>
        new(
            "ground-unreviewed",
            "案由本身不属于所选情形，或在调查中止期间提请的，已经法制审核",
            "行政强制法第十六条",
            it => it.Procedure.Review is null && IsOwed(it, law),
            "本案的案由本身不属于所选情形，或调查已经中止，须先经法制审核。请法制审核人员在本页审核。"
        );

    // Whether the file was silent on the ground when the seizure was proposed, or is silent now.
    private static bool IsOwed(ProcedureWork<Seizure> it, SeizureLaw law) =>
        it.Procedure.NeedsReview || (it.Procedure.GroundId is { } id && law.On(it.Today).Compare(id, it.Case) == SeizureGroundFit.Silent);

    protected override Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        procedure.Review = new(request.Founded, request.Reason.Trim(), work.Caller.Name, work.Today);
        work.AddHistory($"法制审核：所报情形{(request.Founded ? "成立" : "不成立")}");
        return Task.FromResult<Refusal?>(null);
    }
}
