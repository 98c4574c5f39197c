using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>报请停业关闭 (DOC35G, 限停办法 art 8): only a government closes a plant.</summary>
[Issues(PaperCode.ClosingReferral)]
internal sealed class ReferForClosing(CaseServices services, MeasureLaw law, CurbFacts facts, CurbTrust trust)
    : SubProcedureAction<Curb, ReferForClosing.Request>(services)
{
    private const string Article = $"{CurbRules.Measures}第八条";

    /// <param name="GroundId">A ground of <c>law/measures</c>.</param>
    /// <param name="Government">The government that may approve.</param>
    /// <param name="Reason">The facts that meet the ground.</param>
    /// <param name="Version">Version shown.</param>
    /// <param name="Items">The ticked review items.</param>
    internal sealed record Request(
        [FormField("法定情形")] string GroundId,
        [FormField("有批准权的人民政府", Picker = Picker.Government)] string Government,
        [FormField("事实和理由", MaxLength = 2000)] string Reason,
        long Version,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<ProcedureWork<Curb>>[] Rules => OnCase(CurbRules.DecisionStands, ResultChanges.NotHeld, CurbRules.NotStayed, trust.Confirmed);

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new("no-ground", "有法定情形", Article, it => FindGround(it.Today, it.Request) is null, "报请停业、关闭须有法定情形，请从列表中选择。")
            {
                Field = "groundId",
            },
            new("ground-unfounded", "案卷与所选的情形相符", Article, async it =>
                await FindMissingFact(it) is { Contradicted: true } missing
                    ? $"{missing.Sentence}，不属于所选情形。请改选，或由承办人先登记后督察、跟踪检查。"
                    : null
            )
            {
                Field = "groundId",
            },
            new("ground-unreviewed", "案卷未记载所选情形的，已有证据并经法制审核", Article, async it =>
                it.Procedure.ReviewedGround != it.Request.GroundId && await FindMissingFact(it) is { } missing
                    ? $"{missing.Sentence}。请将证据交法制审核人员，由其在本页“审核停业关闭的情形”后再报请。"
                    : null
            )
            {
                Field = "groundId",
            },
            new(
                "wrong-recipient",
                "报请的是人民政府",
                "生态环境行政处罚办法第十七条",
                it => !Governments.IsGovernment(it.Request.Government.Trim()),
                "责令停业、关闭须报有批准权的人民政府，请核对名称。"
            )
            {
                Field = "government",
            },
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        var ground = FindGround(work.Today, request)!;
        await work.Issue(PaperCode.ClosingReferral, head => CurbPapers.BuildReferral(work.Case, procedure, ground, request, head));
        procedure.Government = request.Government.Trim();
        work.AddHistory($"报请{procedure.Government}责令停业、关闭");
        return null;
    }

    private MeasureGround? FindGround(DateOnly today, Request request) => law.On(today).Find(GroundFor.Closing, request.GroundId);

    private Task<MissingFact?> FindMissingFact(ProcedureRequest<Curb, Request> it) =>
        facts.FindMissing(it.Case, it.Request.GroundId, it.Procedure, it.Work.Cancellation);
}
