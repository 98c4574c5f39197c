namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>请当事人网上确认送达方式: invites the party to confirm online. From then on the party can see the case in its portal.</summary>
internal sealed class InviteToConfirm(CaseServices services) : CaseAction<EmptyRequest>(services)
{
    protected override async Task<bool> IsOffered(CaseWork work) =>
        await PortalService.IsAvailable(work) && await PortalService.FindConsent(work.Db, work.Case, work.Cancellation) is null;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("no-portal", "当事人有可以网上确认的企业账号", "", PortalService.CheckReachable),
            new(
                "already-invited",
                "没有等待答复的邀请",
                "",
                it => PortalInbox.UnansweredInvitations(it.Db).AnyAsync(step => step.ObjectId == it.Case.Id, it.Cancellation),
                "已经请当事人确认，正在等待答复。请电话提醒，或改用其他方式送达。"
            ),
        ];

    protected override Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        work.Case.ToldParty = true;
        return Task.FromResult<Refusal?>(null);
    }
}
