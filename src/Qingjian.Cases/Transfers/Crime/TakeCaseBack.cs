using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>接收退回: the agency has no objection and deals with the case itself (衔接办法 art 17).</summary>
internal sealed class TakeCaseBack(CaseServices services) : ByHandler<CrimeTransfer, ReasonRequest>(services)
{
    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ReasonRequest request, CaseWork work)
    {
        await work.EndClock("crime_reconsider", "不申请复议");
        if (work.Case.State == CaseState.Closed)
            work.AddHistory("接收退回；原案已结案，应予处罚的须登记线索重新立案");
        return null;
    }
}
