using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>What other projects ask about official seals.</summary>
public static class AgencySeals
{
    /// <summary>Follows the name of a seal that was applied with a self-signed certificate.</summary>
    public const string TrialMark = "（试用证书）";

    /// <summary>Follows the name of a seal that no seal-making system has issued.</summary>
    public const string SelfMadeMark = "（自制印章）";

    /// <summary>Whether papers in an agency's name are to be stamped in a division. A seal that is suspended counts.</summary>
    public static Task<bool> HasOfficialSeal(this ModuleDb db, string agency, string division, CancellationToken ct) =>
        db.QuerySeals(agency, division).AnyAsync(ct);

    /// <summary>Why a paper cannot have been served electronically on a Beijing day: its agency had a seal, and the paper was not stamped by then.</summary>
    public static async Task<Refusal?> CheckStampedInTime(this ModuleDb db, Paper paper, DateOnly sentOn, CancellationToken ct)
    {
        if (await db.FindSeal(paper, ct) is not { EnabledAt: { } since } || sentOn < BeijingTime.DayOf(since))
            return null;
        if ((await db.FindStamped([paper.Id], ct)).TryGetValue(paper.Id, out var stamped))
            return BeijingTime.DayOf(stamped.StampedAt) is var day && sentOn < day
                ? Refusal.Of("sent-before-stamp", $"《{paper.Title}》{PaperWords.Of(day)}才加盖电子印章，电子送达不能早于该日。请发送盖章的文件后再登记。")
                : null;
        var open = await db.Set<StampRequest>()
            .AsNoTracking()
            .SingleOrDefaultAsync(each => each.PaperId == paper.Id && StampRequest.OpenStates.Contains(each.State), ct);
        var advice = await db.FindObsoleteReason(paper, ct) is { } why
            ? $"{why}，不再盖章，请改用其他方式送达"
            : open?.DescribeWaiting() ?? "请在文书旁点击“申请用印”";
        return Refusal.Of("paper-unstamped", $"《{paper.Title}》尚未加盖电子印章，不能电子送达。{advice}。");
    }

    /// <summary>Whether the request for a paper's stamp was sent back, and has been neither renewed nor withdrawn.</summary>
    public static Task<bool> IsStampRefused(this ModuleDb db, Paper paper, CancellationToken ct) =>
        db.Set<StampRequest>().AnyAsync(each => each.PaperId == paper.Id && each.State == StampRequestState.Refused, ct);

    /// <summary>Why the papers of the given entities cannot be archived yet: a paper still waits for its stamp or for a signature.</summary>
    public static async Task<Refusal?> CheckNonePending(this ModuleDb db, IReadOnlyCollection<string> entities, CancellationToken ct)
    {
        var stamps = db.Set<StampRequest>().AsNoTracking().Where(each => entities.Contains(each.OwnerId) && StampRequest.OpenStates.Contains(each.State));
        if (await stamps.OrderBy(each => each.Id).FirstOrDefaultAsync(ct) is { } stamp)
            return Refusal.Of("paper-unstamped", $"《{stamp.Title}》{stamp.DescribeWaiting()}。请办结或撤回申请后再归档。") with
            {
                Path = stamp.DescribeForInbox().Path,
            };
        var signatures = db.Set<Countersignature>()
            .AsNoTracking()
            .Where(each => entities.Contains(each.OwnerId) && each.State == CountersignatureState.Waiting);
        return await signatures.OrderBy(each => each.Id).FirstOrDefaultAsync(ct) is { } pendingSignature
            ? Refusal.Of("paper-unsigned", $"《{pendingSignature.Title}》等{pendingSignature.Signer}签名。请签完或取消网上签名后再归档。") with
            {
                Path = pendingSignature.DescribeForInbox().Path,
            }
            : null;
    }

    /// <summary>Ids of the requests for a stamp or a signature on the papers of the given entities. The requests become confidential with those
    /// entities.</summary>
    public static async Task<List<string>> ListRequestIds(this ModuleDb db, IReadOnlyList<string> entities, CancellationToken ct) =>
        [
            .. await db.Set<StampRequest>().IgnoreQueryFilters().Where(each => entities.Contains(each.OwnerId)).Select(each => each.Id).ToListAsync(ct),
            .. await db.Set<Countersignature>().IgnoreQueryFilters().Where(each => entities.Contains(each.OwnerId)).Select(each => each.Id).ToListAsync(ct),
        ];

    /// <summary>The seal for a paper; of two, that of the smaller area.</summary>
    internal static Task<OfficialSeal?> FindSeal(this ModuleDb db, Paper paper, CancellationToken ct) =>
        db.QuerySeals(PaperContent.FromJson(paper.Content).Agency, paper.Division).OrderByDescending(seal => seal.Division).FirstOrDefaultAsync(ct);

    internal static Task<OfficialSeal?> FindSeal(this ModuleDb db, StampRequest request, CancellationToken ct) =>
        db.Set<OfficialSeal>().IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(seal => seal.Id == request.SealId, ct);

    /// <summary>Makes others who take this lock for the division wait until the next commit, so that a double click creates only one row.</summary>
    internal static Task LockDivision(this ModuleDb db, string division, CancellationToken ct) => db.NextNumber("official-seal", division, 0, ct);

    private static IQueryable<OfficialSeal> QuerySeals(this ModuleDb db, string agency, string division)
    {
        var code = division.PadRight(6, '0');
        List<string> enclosingCodes = [code, code[..6], $"{code[..4]}00", $"{code[..2]}0000"];
        return db.Set<OfficialSeal>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(seal => seal.AgencyName == agency && enclosingCodes.Contains(seal.Division))
            .Where(seal => seal.State == OfficialSealState.InUse || seal.State == OfficialSealState.Suspended);
    }
}
