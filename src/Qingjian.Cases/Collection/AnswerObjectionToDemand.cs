using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Collection;

/// <summary>复核催告后的陈述申辩 (强制法 art 36). It changes no amount. An adopted objection bars enforcement until an amount has changed, or until the bureau has
/// explained why none changes, which it can do in a second answer.</summary>
internal sealed class AnswerObjectionToDemand(CaseServices services, EnforcementTimes times) : CaseAction<AnswerObjectionToDemand.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("复核意见", MaxLength = 2000, Hint = "当事人可以看到，并写入强制执行申请书")] string Reason,
        [FormField("事实、理由成立，予以采纳", Optional = true, Hint = "采纳后请补登漏登的缴款；如决定有误，请报负责人变更或撤销")] bool Accepted = false,
        [FormField("采纳后应缴数额不变的理由", Optional = true, Hint = "仅在采纳的申辩不影响数额时填写")] string? WhyUnchanged = null
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [new("no-objection", "有等待复核的陈述申辩", "行政强制法第三十六条", async it => await FindObjection(it) is null, "没有等待复核的陈述申辩。")];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "objection-adopted",
                "已经采纳的申辩不改为不予采纳",
                "行政强制法第三十六条",
                async it => await FindObjection(it.Work) is { Accepted: true } && !it.Request.Accepted,
                "该申辩已经采纳，不能改为不予采纳。如不影响数额，请选择采纳并填写理由。"
            )
            {
                Field = "accepted",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (execution, objection) = (work.Case.Execution!, (await FindObjection(work))!);
        var whyUnchanged = request.Accepted ? UserInput.Optional(request.WhyUnchanged) : null;
        var answered = objection with
        {
            AnsweredOn = work.Today,
            Accepted = request.Accepted,
            Answer = whyUnchanged is null ? request.Reason.Trim() : $"{WithFullStop(request.Reason)}应缴数额不变的理由：{whyUnchanged}",
            Disputed = whyUnchanged is null ? objection.Disputed : null,
        };
        work.Case.Execution = execution with { Objections = [.. execution.Objections.Select(each => ReferenceEquals(each, objection) ? answered : each)] };
        work.AddHistory($"复核催告后的陈述申辩：{(request.Accepted ? "予以采纳" : "不予采纳")}", answered.Answer);
        return null;
    }

    private async Task<Objection?> FindObjection(CaseWork work) =>
        work.Case.Execution?.Objections is [.., { AnsweredOn: null } open] ? open : await times.FindUnfollowedObjection(work);
}
