using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>What the legal desk sent back goes to it again.</summary>
internal sealed class ResubmitDetention(CaseOffice office) : ByHandler<DetentionTransfer, ResubmitDetention.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("直接负责的主管人员和其他直接责任人员", Most = 1000)] string Persons,
        [Asks("补正情况", Most = 2000)] string Text
    ) : IAsk;

    protected override Task<Refusal?> Do(DetentionTransfer track, Request request, CaseWork work)
    {
        (track.Persons, track.LegalOpinion) = (request.Persons.Trim(), null);
        work.Say(work.Act.Title, request.Text);
        return TransferGuards.Done;
    }
}
