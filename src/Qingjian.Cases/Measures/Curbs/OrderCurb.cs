using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>责令限产停产 (限停办法 arts 5, 6, 11): only what the decision of the case imposed, after notice, hearing and discussion.</summary>
[Issues(PaperCode.ProductionLimit, PaperCode.ProductionStop)]
internal sealed partial class OrderCurb(CaseServices services, CurbGrounds grounds, CurbTrust trust) : CaseAction<OrderCurb.Request>(services)
{
    private const string Articles = "限制生产停产整治办法第十一条，生态环境行政处罚办法第八条、第四十六条、第五十二条";
    private const string UndecidedMessage = "是行政处罚，须先告知陈述申辩和听证权利、经集体讨论并写入处罚决定。请在调查报告中建议该处罚种类。";

    /// <param name="GroundId">One of <see cref="CurbGrounds"/>, which determines whether a limit or a stop is ordered.</param>
    /// <param name="Manner">改正方式.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Items">The ticked review items.</param>
    internal sealed record Request(
        [FormField("法定情形")] string GroundId,
        [FormField("改正方式", MaxLength = 2000, Hint = "限制生产的写明限产的比例或工序，写入决定书")] string Manner,
        long Version,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(PenaltyKinds.IsCurbDue(work.Case));

    protected override Rule<CaseWork>[] Rules =>
        [
            ResultChanges.NotHeld,
            CaseRules.AgainstFirm,
            new("curb-not-decided", "已经作出处罚决定", Articles, it => it.Case.Decision is null ? $"限制生产、停产整治{UndecidedMessage}" : null),
            CurbRules.NotStayed,
            trust.Confirmed,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-ground",
                "有法定情形",
                "限制生产停产整治办法第五条、第六条",
                it => FindGround(it.Work, it.Request) is null,
                "限制生产、停产整治须有法定情形，请从列表中选择。"
            )
            {
                Field = "groundId",
            },
            new("curb-not-decided", "处罚决定中有该种处罚", Articles, it =>
                DetermineKind(it.Work, it.Request) is var kind
                && !it.Case.Decision!.Penalty.HasKind(kind == CurbKind.Limit ? PenaltyKinds.Limit : PenaltyKinds.Stop)
                    ? kind.InChinese() + UndecidedMessage
                    : null
            ),
            new("curb-ordered", "尚未责令过", "", async it =>
                DetermineKind(it.Work, it.Request) is var kind
                && (await it.Work.SubProcedures()).OfType<Curb>().Any(other => other.Kind == kind && other.CarriesOutDecision())
                    ? $"本案已经责令{kind.InChinese()}。再次责令的，须另行告知并决定。"
                    : null
            ),
            new("ground-unfounded", "处罚决定认定的事实属于所选的情形", "限制生产停产整治办法第五条、第六条", async it =>
                await grounds.FindMissingFact(it.Case, FindGround(it.Work, it.Request)!, it.Work.Cancellation) is { } missing
                    ? $"{missing.Sentence}，不属于所选情形。请改选与处罚决定相符的情形；处罚依据本身规定限产、停产时，选择“法律、法规规定”一项。"
                    : null
            )
            {
                Field = "groundId",
            },
            new("curb-too-long", "改正方式所写的限产期限不超过法定期限", "限制生产停产整治办法第十五条", it =>
                DetermineKind(it.Work, it.Request) == CurbKind.Limit ? CheckTypedPeriod(it.Request.Manner, it.Work.Limits[Curb.Term].LimitOnPaper) : null
            )
            {
                Field = "manner",
            },
            new("curb-manner", "改正方式不超出所决定的处罚种类", "行政处罚法第四十四条、限制生产停产整治办法第十七条", it =>
                CheckManner(it.Request.Manner, DetermineKind(it.Work, it.Request))
            )
            {
                Field = "manner",
            },
        ];

    [GeneratedRegex("(?:切断|停供|停止供应?)[^，。；]{0,6}[水电气]|断[水电]|两断三清|(?:拆除|清除|搬离)[^，。；]{0,6}(?:生产设备|生产线|生产设施|原料|产品)")]
    private static partial Regex CoercionPattern { get; }

    [GeneratedRegex("经[^，。；]{0,10}(?:验收|批准|同意|核准)[^，。；]{0,6}(?:方可|才能|才可)")]
    private static partial Regex AcceptancePattern { get; }

    [GeneratedRegex("全(?:厂|部|面|线)(?:立即)?停|(?<=^|[，,。；])(?:立即)?(?:停止(?:一切|全部|所有)?生产|停产)")]
    private static partial Regex FullStopPattern { get; }

    private static string? CheckManner(string manner, CurbKind kind) =>
        CoercionPattern.Match(manner) is { Success: true } coercion
            ? $"{kind.InChinese()}不包括“{coercion.Value}”，本机关也无权采取该强制方式。请从改正方式中删去。"
        : AcceptancePattern.IsMatch(manner) ? "决定自整改完成情况备案之日起解除，不能以验收或批准为恢复生产的条件。请从改正方式中删去。"
        : kind == CurbKind.Limit && FullStopPattern.IsMatch(manner) ? "本案决定的是限制生产，不能责令全部停产。请填写限产的比例或工序。"
        : null;

    [GeneratedRegex(
        "(?:限制生产|限产|为期|(?<=^|[，,。；])期限)的?(?:期限|时间|期)?[为是：: ]*(?<period>(?:[0-9]{1,3}|[一二两三四五六七八九十百]{1,5}|半)(?:日|天|个月|年))"
    )]
    private static partial Regex TypedPeriodPattern { get; }

    private static string? CheckTypedPeriod(string manner, string term) =>
        TypedPeriodPattern
            .Matches(manner)
            .Select(match => match.Groups["period"].Value)
            .FirstOrDefault(period => PenaltyTerms.MeasurePeriod(period) > PenaltyTerms.MeasurePeriod(term))
            is { } longer
            ? $"限制生产的期限是{term}，不能写为{longer}。请删去改正方式中的期限；情况复杂的，可以在期满前延长。"
            : null;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, ground, kind) = (work.Case, FindGround(work, request)!, DetermineKind(work, request));
        var curb = new Curb
        {
            Kind = kind,
            AgencyName = caseFile.Agency.Name,
            Ground = ground.Text,
            Basis = ground.Article,
            Manner = request.Manner.Trim(),
        };
        work.Create(curb, "order", $"责令{curb.Word}");
        work.AddHistory($"责令{curb.Word}");
        return await work.RunAction<Curb, IssueCurb, Case>(curb, caseFile);
    }

    private MeasureGround? FindGround(CaseWork work, Request request) => grounds.ListAll(work.Case).Find(ground => ground.Id == request.GroundId);

    private CurbKind DetermineKind(CaseWork work, Request request) => FindGround(work, request)!.Measure == GroundFor.Limit ? CurbKind.Limit : CurbKind.Stop;
}
