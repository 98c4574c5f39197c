namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>开始调查: two officers whose certificates are valid that day declare that they have no reason for recusal (办法30 arts 6, 10; 处罚法 art 42).</summary>
internal sealed class BeginInvestigation(CaseServices services) : CaseAction<BeginInvestigation.Request>(services)
{
    /// <param name="NoConflict">Neither officer has a reason to withdraw.</param>
    internal sealed record Request([FormField("两名承办人均无应当回避的情形")] bool NoConflict, long Version) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "withdrawal",
                "两名承办人确认没有应当回避的情形",
                "生态环境行政处罚办法第六条",
                it => !it.Request.NoConflict,
                "请确认两名办案人员均无应当回避的情形；如有应当回避情形，请由负责人更换人员。"
            )
            {
                Field = "noConflict",
            },
        ];
}
