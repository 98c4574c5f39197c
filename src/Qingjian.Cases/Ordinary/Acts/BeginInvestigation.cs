namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>开始调查: two officers whose certificates hold that day declare that nothing asks them to withdraw (办法30 arts 6, 10; 处罚法 art 42).</summary>
internal sealed class BeginInvestigation(CaseOffice office) : ActOnCase<BeginInvestigation.Request>(office)
{
    /// <param name="NoConflict">Neither officer has a reason to withdraw.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(bool NoConflict, long Version) : IAsk;

    protected override Task<Refusal?> Not(CaseWork work) => work.Uncertified();

    protected override Task<Refusal?> Do(CaseWork work, Request request) =>
        Task.FromResult(
            request.NoConflict
                ? null
                : Refusal.OfField(
                    "withdrawal",
                    "noConflict",
                    "请确认两名办案人员均无须回避的情形；有应当回避情形的，请由负责人更换人员（生态环境行政处罚办法第六条）。"
                )
        );
}
