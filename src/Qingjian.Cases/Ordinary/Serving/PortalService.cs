using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>网上送达: electronic service to the party's portal (办法30 art 60), where the program itself records what arrived and when.</summary>
internal static class PortalService
{
    /// <summary>The address includes the party's name, so that consent does not pass to a party that replaces it in the case.</summary>
    public static string AddressOf(Case caseFile) => $"{caseFile.Party.NameDebtors()}在本系统企业端的账号";

    /// <summary>The current address confirmation, if it consents to service through the portal.</summary>
    public static async Task<ServiceAddress?> FindConsent(MattersDb db, Case caseFile, CancellationToken ct) =>
        await ServiceAddress.FindLatestSigned(db, caseFile.Id, ct) is { } last && last.Electronic == AddressOf(caseFile) ? last : null;

    /// <summary>Letters of transfer are served too, but on another authority.</summary>
    public static bool GoesToParty(this Paper paper) =>
        paper is { ForParty: true, Code: not (PaperCode.DetentionTransfer or PaperCode.CrimeTransfer or PaperCode.ReferralLetter) };

    /// <summary>Whether the case has a firm as its party and an agency with a seal.</summary>
    public static async Task<bool> IsAvailable(CaseWork work) =>
        work.Case.EnterpriseId is not null && await work.Db.HasOfficialSeal(work.Case.Agency.Name, work.Case.Division, work.Cancellation);

    /// <summary>Refuses if papers cannot be delivered to the party online.</summary>
    public static async Task<Refusal?> CheckReachable(CaseWork work) =>
        !await IsAvailable(work) ? Refusal.Of("no-portal", "网上送达须本机关已启用电子印章，并且当事人是已建档的企业。请改用其他方式。")
        : !await work.Officials.HasAccount(work.Case.EnterpriseId!, work.Cancellation)
            ? Refusal.Of("no-party-account", "当事人没有可用的企业账号。请安全管理员在“企业账号”中开通，或改用其他方式。")
        : null;

    /// <summary>Describes a problem with the stamp of a paper that is still to be served; null if there is none.</summary>
    public static async Task<string?> FindStampWarning(MattersDb db, Paper paper, CancellationToken ct) =>
        !paper.GoesToParty() || paper is not { Service: null, CancelledReason: null } ? null
        : !(await db.FindStamped([paper.Id], ct)).TryGetValue(paper.Id, out var stamped) ? (await db.CheckStampedInTime(paper, db.Today, ct))?.Message
        : stamped.SealName.EndsWith(AgencySeals.TrialMark, StringComparison.Ordinal)
            ? $"《{paper.Title}》加盖的是自签名的试用证书，仅供练习。正式办案请打印盖章后用其他方式送达。"
        : stamped.SealName.EndsWith(AgencySeals.SelfMadeMark, StringComparison.Ordinal)
            ? $"《{paper.Title}》加盖的是自制印章，不是制章单位制发的，效力可能受到质疑。建议打印盖章后用其他方式送达。"
        : null;

    /// <summary>Returns the record of a portal service made now, or the refusal that prevents it.</summary>
    public static async Task<Outcome<Service>> Deliver(CaseWork work, Paper paper)
    {
        if (!paper.GoesToParty())
            return Refusal.Of("not-for-party", $"《{paper.Title}》的受文对象为其他机关，不能送达企业端。");
        if (paper.IsServedDirectlyFirst())
            return Refusal.Of("not-tried-directly", $"《{paper.Title}》应当直接送达（{WaysOfService.DirectArticle}）。请在文书旁点击“其他方式送达”。");
        if (await FindConsent(work.Db, work.Case, work.Cancellation) is not { } consent)
            return Refusal.Of("no-confirmation", "当事人未同意网上送达（《行政处罚法》第六十一条第二款）。请先“请当事人网上确认送达方式”，或改用其他方式。");
        if ((await CheckReachable(work) ?? await work.Db.CheckStampedInTime(paper, work.Today, work.Cancellation)) is { } why)
            return why;
        if (!(await work.Db.FindStamped([paper.Id], work.Cancellation)).TryGetValue(paper.Id, out var stamped))
            return Refusal.Of("paper-unstamped", $"《{paper.Title}》未加盖电子印章，不能网上送达。请改用其他方式。");
        return new Service(
            ServiceMethod.Electronic,
            consent.Receiver,
            ReceiverRelation: null,
            work.Today,
            [work.Caller.Name],
            Witness: null,
            RefusalReason: null,
            ProofFileId: null,
            "",
            work.Now,
            work.Caller.Name
        )
        {
            Place = "本系统企业端",
            Through = consent.Electronic,
            Portal = new(stamped.SealName, stamped.PdfSha256, stamped.OfdSha256),
        };
    }

    /// <summary>A paper that was cancelled or served may need its stamp no more.</summary>
    public static async Task NotifyStamping(this CaseWork work, Paper paper)
    {
        if (await work.Db.HasOfficialSeal(work.Case.Agency.Name, work.Case.Division, work.Cancellation))
            work.Audit.Publish(new StampingChanged(paper.OwnerId));
    }
}
