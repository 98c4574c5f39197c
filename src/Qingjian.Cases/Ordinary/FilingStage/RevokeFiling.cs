using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Rounds;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>The four conditions of filing (办法30 art 19), each as it can turn out not to be met.</summary>
internal enum FailedCondition
{
    [Label("没有证据证明有违法行为")]
    NoViolation,

    [Label("依法不应当也不可以给予行政处罚")]
    NotPunishable,

    [Label("不属于本机关管辖")]
    NoJurisdiction,

    [Label("已经超过追责期限")]
    TimeBarred,
}

/// <summary>撤销立案 (DOC14, 办法30 art 20): new facts show that the conditions of filing are not met.</summary>
[Issues(PaperCode.FilingRevocation)]
internal sealed class RevokeFiling(CaseServices services, ICrimeHints hints) : CaseAction<RevokeFiling.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("不符合的立案条件", Hint = "如四项条件均仍具备，不能撤销立案；如情节轻微，应当决定不予处罚")] FailedCondition? Failed,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason
    ) : IRequest, IHasReason
    {
        [FormField("新情况的证明材料", Optional = true, Hint = "如已经告知过拟作处罚，必须上传")]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    private const string Article = "生态环境行政处罚办法第二十条";

    protected override CaseRoleKind? Role => CaseRoleKind.FilingApprover;

    protected override Rule<CaseWork>[] Rules => [CaseRules.RequireNoOpenHint(hints)];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "ground-contradicted",
                "以超过追责期限为由的，案卷记载的日期确已超过",
                "行政处罚法第三十六条",
                it => it.Request.Failed == FailedCondition.TimeBarred && it.Case.Violations().Any(one => it.Work.Law.CheckLimitation(one) is null),
                "按案卷记载的行为终了日和发现日，本案未超过追责期限。如日期有误，请承办人先重新“认定违法事实”。"
            )
            {
                Field = "failed",
            },
            new(
                "ground-unproven",
                "告知过拟作处罚的，有新情况的证明",
                Article,
                it => it.Request.FileIds is not [_, ..] && it.Case.ListRoundsOfParty().Exists(round => round.Notice is not null),
                "本案经审查认定违法，并已告知拟作的处罚。撤销立案须有新情况，请上传证明材料；如情节轻微，应当决定不予处罚。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (await work.EnterFiles(request.FileIds) is { } why)
            return why;
        var (caseFile, reason) = (work.Case, request.Reason.Trim());
        var finding = $"{Passages.WithFullStop(reason)}本案{request.Failed!.Value.InChinese()}，不符合立案条件";
        await work.Issue(PaperCode.FilingRevocation, _ => FilingApproval.BuildRevocation(caseFile, finding, work.Caller.Name, work.Today));
        await work.Clocks.EndAll(caseFile.Id, work.Today, "撤销立案", work.Cancellation);
        await work.PublishMatterEnded($"案件{caseFile.Number}撤销立案：{reason}");
        return await work.SettleTasksAtEnd("撤销立案") ?? await CaseProblems.ReleaseFromCase(work);
    }
}
