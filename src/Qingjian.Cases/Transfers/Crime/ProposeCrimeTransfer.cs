using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Transfers.Demands;
using Qingjian.Cases.Transfers.Hints;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>The task group of two or more has checked the facts and reports in writing (移送规定 art 5).</summary>
internal sealed class ProposeCrimeTransfer(CaseServices services, HintsOfCase hints) : CaseAction<ProposeCrimeTransfer.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField<CrimeTransfer>(Example = "例如：污染环境罪", From = TransferFact.Charge)] string Charge,
        [FormField<CrimeTransfer>(
            Example = "例如：《刑法》第三百三十八条、经法释〔2026〕4号修正的法释〔2023〕7号第一条第二项",
            From = TransferFact.ChargeBasis
        )]
            string Basis,
        [FormField<CrimeTransfer>(Hint = "涉嫌犯罪的事实；案卷中的违法事实和证据会自动写入调查报告", From = TransferFact.ChangedResults)] string Facts,
        [FormField<CrimeTransfer>(From = TransferFact.Persons)] string Suspects,
        [FormField("专案组其他成员", Picker = Picker.Colleagues, Optional = true, Hint = "两名承办人已是专案组成员")] string? Others
    ) : IRequest;

    /// <summary>A case that is over goes to the police only when the procuratorate demands it, or a corrected result reaches a threshold.</summary>
    public static readonly CaseState[] DemandOnlyStates = [CaseState.NotFiled, CaseState.FilingRevoked, CaseState.Closed];

    protected override bool AfterArchive => true;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "case-state",
                "案件已经终结的，有检察院建议移送的意见，或更正后的监测结果达到入罪标准",
                TransferDemand.Article,
                async it =>
                    DemandOnlyStates.Contains(it.Case.State)
                    && await TransferDemand.FindOpen(it) is null
                    && !await hints.IsReachedAfterClosing(it.Case, it.Cancellation),
                "案件已经终结；如检察院建议移送，请先登记检察意见。"
            )
            {
                Hides = true,
            },
            .. CaseRules.Officers.Select(rule => rule with { Article = $"{TransferLaw.CrimeTransferRules}第五条" }),
            new(
                "transfer-open",
                "尚未移送涉嫌犯罪",
                "",
                async it => (await it.SubProcedures()).Any(procedure => procedure is CrimeTransfer earlier && earlier.IsStanding()),
                "本案已有涉嫌犯罪移送，请在该移送中继续办理。"
            ),
            new(
                "no-evidence",
                "有合法证据证明有涉嫌犯罪的事实",
                $"{TransferLaw.LinkageMeasures}第五条",
                async it => (await it.LoadEvidence()).Count == 0,
                "须有合法证据证明有涉嫌犯罪的事实。请先登记证据。"
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var procedure = new CrimeTransfer
        {
            Sender = work.Case.Agency.Name,
            Facts = request.Facts.Trim(),
            Charge = request.Charge.Trim(),
            Basis = request.Basis.Trim(),
            Suspects = request.Suspects.Trim(),
            Team = CaseText.OfficerNames(work.Case) + (string.IsNullOrWhiteSpace(request.Others) ? "" : $"、{request.Others.Trim()}"),
            ReachedHints = [.. (await hints.LoadHints(work.Case, work.Cancellation)).Hints.Where(hint => hint.Reached).Select(hint => hint.Code)],
        };
        if (await TransferDemand.FindOpen(work) is { } demand)
            demand.TransferId = procedure.Id;
        work.Case.SetCrimeHint(null);
        work.Create(procedure, "propose", $"提请移送涉嫌{procedure.Charge}");
        work.AddHistory($"提请移送涉嫌{procedure.Charge}");
        return await work.RunAction<CrimeTransfer, ReportCrime, EmptyRequest>(procedure, new(procedure.Version));
    }
}
