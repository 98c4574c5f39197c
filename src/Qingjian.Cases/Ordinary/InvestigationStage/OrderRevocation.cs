using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.SiteOrders;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>What the revocation of a served order to rectify does, wherever the order was made.</summary>
internal static class OrderRevocation
{
    public const string Code = "ORDER-REVOKE";

    /// <summary>The paper that tells the party.</summary>
    public static IReadOnlyList<Block> BuildPaper(string partyName, DateOnly madeOn, string number, UndoneBy by, string reason, PaperHead head) =>
        [
            Flush($"{partyName}："),
            Body($"我局于{PaperWords.Of(madeOn)}作出《责令改正违法行为决定书》（{number}）。{(by == UndoneBy.Agency ? "经审查，" : "")}{WithFullStop(reason)}"),
            Body($"{(by == UndoneBy.Agency ? "现决定撤销该决定，该决定" : $"该决定已被{by.InChinese()}撤销，")}不再执行。需要重新作出决定的，我局另行送达。"),
            head.Sign,
        ];

    /// <summary>Removes the order from its case, so that nothing there relies on it. Refuses while a daily fine rests on it.</summary>
    public static async Task<Refusal?> DropFromCase(CaseWork work, string paperId)
    {
        var caseFile = work.Case;
        var dailyFineCases = await work.Db.Set<Case>().AsNoTracking().Where(each => each.OriginalId == caseFile.Id).ToListAsync(work.Cancellation);
        if (dailyFineCases.Exists(each => IsInForce(each) && each.Daily!.Stretches.Any(days => days.PaperId == paperId)))
            return Refusal.Of("order-fined", "已经依据该决定提请按日连续处罚。请先撤销该案的立案或决定。");
        if (caseFile.Rectification?.PaperId == paperId)
            await work.EndClock(SiteOrder.Clock, "决定已撤销");
        var remainingOrders = caseFile.Orders().FindAll(order => order.PaperId != paperId);
        (caseFile.Rectification, caseFile.EarlierOrders) = (remainingOrders.LastOrDefault(), [.. remainingOrders.SkipLast(1)]);
        return null;
    }

    private static bool IsInForce(Case fine) =>
        fine.Decision is not null || fine.State is CaseState.Filing or CaseState.Suspended || CaseStateMachine.Undecided.Contains(fine.State);
}
