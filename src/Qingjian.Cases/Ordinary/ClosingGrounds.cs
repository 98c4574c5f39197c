using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Ordinary;

/// <summary>The grounds of closing (办法30 art 77), each with the facts that it needs.</summary>
internal static class ClosingGrounds
{
    private static readonly (string Word, Func<Standing, string?> Lacks)[] Table =
    [
        ("行政处罚决定由当事人履行完毕", NotPerformed),
        ("人民法院强制执行完毕", NotEnforced),
        ("不予行政处罚或者其他无须执行的", NeedsExecution),
        ("行政处罚决定被依法撤销", it => it.File.State == CaseState.Revoked ? null : "没有被撤销的处罚决定"),
        ("人民法院受理强制执行申请", it => it.File.Execution?.CourtAcceptedOn is null ? "没有登记法院受理" : null),
        ("终止调查", it => it.File.State == CaseState.Terminated ? null : "本案没有终止调查"),
        ("案件移送后无须再处罚", NotTransferred),
        ("其他应当结案的情形", it => it.Balance.Outstanding > Money.Zero ? "款项尚未缴清" : null),
    ];

    public static readonly IReadOnlyList<string> All = [.. Table.Select(each => each.Word)];

    /// <summary>Why the case cannot be closed, or null.</summary>
    /// <param name="work">The act.</param>
    /// <param name="debts">Knows its money.</param>
    /// <param name="ground">One of <see cref="All"/>; null asks only what every ground needs.</param>
    public static async Task<Refusal?> Unfit(CaseWork work, Debts debts, string? ground)
    {
        var it = new Standing(work.Case, (await debts.Book(work.Case, work.Stop)).On(work.Today), await work.Tracks());
        if (CaseGuards.Closing(it.File, it.Balance.Outstanding, it.Tracks) is { } why)
            return why;
        if (it.Balance.ToRefund > Money.Zero)
            return Refusal.Of("refund-open", $"尚有 {it.Balance.ToRefund} 元应当退还当事人（行政处罚法第七十四条），请退还并登记后再结案。");
        if (
            it.File is { State: CaseState.Revoked, Undone: [.., { PaperId: { } id }] }
            && (await work.Db.Set<Paper>().SingleAsync(paper => paper.Id == id, work.Stop)).Service is null
        )
            return Refusal.Of("revocation-not-served", "撤销决定书尚未送达，请送达后再结案（生态环境行政处罚办法第七十七条第六项）。");
        if (ground is null || Table.Single(each => each.Word == ground).Lacks(it) is not { } lack)
            return null;
        var fitting = string.Join("；", Fitting(it.File, it.Balance, it.Tracks));
        return Refusal.OfField("closing-ground", "ground", $"{lack}，不能以“{ground}”结案（生态环境行政处罚办法第七十七条）。与案卷相符的理由：{fitting}。");
    }

    /// <summary>Those that the file bears out, in their order.</summary>
    public static IReadOnlyList<string> Fitting(Case file, FineBalance balance, IReadOnlyList<SideTrack> tracks) =>
        [.. Table.Where(each => each.Lacks(new(file, balance, tracks)) is null).Select(each => each.Word)];

    private static string? NotPerformed(Standing it) =>
        it.File.Decision is not { NoPenalty: false } ? "本案没有需要履行的处罚决定"
        : it.Balance.Outstanding > Money.Zero ? "款项尚未缴清"
        : it.Balance.WrittenOff > Money.Zero ? "部分款项是依裁定核销的"
        : null;

    private static string? NotEnforced(Standing it) =>
        it.File.Execution?.Rulings.Any(each => each.Result is RulingResult.Granted or RulingResult.WithoutLateFee) != true ? "没有准予执行的裁定"
        : it.Balance.Outstanding > Money.Zero || it.File.Execution.Rulings.Any(each => each.Result == RulingResult.Ended) ? "款项没有全部执行到位"
        : null;

    private static string? NeedsExecution(Standing it) =>
        it.File.Decision is not { } decision ? "本案没有作出决定"
        : decision.Penalty is { Fine: null, Confiscated: null, Other.Count: 0 } ? null
        : "本案的处罚需要执行";

    private static string? NotTransferred(Standing it) =>
        it.File.Decision is { NoPenalty: false } ? "本案已经作出处罚决定"
        : it.Tracks.Any(track => track.Standing().Kind.Contains("移送", StringComparison.Ordinal)) ? null
        : "本案没有移送";

    private sealed record Standing(Case File, FineBalance Balance, IReadOnlyList<SideTrack> Tracks);
}
