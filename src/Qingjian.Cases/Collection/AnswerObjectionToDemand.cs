using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Collection;

/// <summary>复核催告后的陈述申辩 (强制法 art 36). It changes no amount: an accepted objection is resolved by recording a payment or by a head's correction.</summary>
internal sealed class AnswerObjectionToDemand(CaseServices services) : CaseAction<AnswerObjectionToDemand.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("复核意见", MaxLength = 2000, Hint = "当事人可以看到，并写入强制执行申请书")] string Reason,
        [FormField("事实、理由成立，予以采纳", Optional = true, Hint = "采纳不改变应缴数额；漏登的缴款请补登，决定有误的报负责人变更或者撤销")]
            bool Accepted = false
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "no-objection",
                "有等待复核的陈述申辩",
                "行政强制法第三十六条",
                it => it.Case.Execution?.Objections is not [.., { AnsweredOn: null }],
                "没有等待复核的陈述申辩。"
            ),
        ];

    protected override Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var execution = work.Case.Execution!;
        var answered = execution.Objections[^1] with { AnsweredOn = work.Today, Accepted = request.Accepted, Answer = request.Reason.Trim() };
        work.Case.Execution = execution with { Objections = [.. execution.Objections.SkipLast(1), answered] };
        work.AddHistory($"复核催告后的陈述申辩：{(request.Accepted ? "予以采纳" : "不予采纳")}");
        return Task.FromResult<Refusal?>(null);
    }
}
