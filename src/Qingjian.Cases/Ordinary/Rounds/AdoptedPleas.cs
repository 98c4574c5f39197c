using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Ordinary.Rounds;

/// <summary>An argument that was accepted has to show in the decision (处罚法 art 45), in whichever round it was accepted.</summary>
internal static partial class AdoptedPleas
{
    private const string Article = "行政处罚法第四十五条第一款";

    /// <param name="Case">The case, with a notice.</param>
    /// <param name="Penalty">The penalty that is decided.</param>
    /// <param name="HearingAnswers">The answers that the decision gives to the arguments of the hearing.</param>
    /// <param name="Effect">Why the accepted arguments leave the penalty as it was.</param>
    internal sealed record Deciding(Case Case, Penalty Penalty, IReadOnlyList<ArgumentFinding> HearingAnswers, string? Effect);

    public static readonly Rule<Deciding>[] Rules =
    [
        new("plea-not-followed", "采纳了事实、依据或数额有误的意见的，已经作出相应改变", Article, it =>
            ListWithoutEffect(it).FirstOrDefault(finding => FaultPattern.IsMatch(finding.Argument)) is { } finding
                ? $"已经采纳“{finding.Argument.TrimEnd('。')}”的意见，认定的事实、依据和处罚均未改变。请降低罚款，或退回调查后改正；如不应处罚，请“作出不予处罚决定”。"
                : null
        ),
        new("plea-effect", "采纳意见而处罚不变的，写明理由", Article, it =>
            string.IsNullOrWhiteSpace(it.Effect) && ListWithoutEffect(it).FirstOrDefault() is { } finding
                ? $"已经采纳“{finding.Argument.TrimEnd('。')}”的意见，但处罚与告知的相同。请降低罚款，或填写处罚不变的理由。"
                : null
        )
        {
            Field = "pleaEffect",
        },
    ];

    // An argument that the facts, the article or the amount are wrong, or that no penalty is allowed.
    [GeneratedRegex(
        "(?:倍数|数量|天数|日数|金额|数额|罚款|违法所得|裁量|条款|依据|法律|事实|数据|主体)[^，。；]{0,8}(?:有误|错误|不实|不清|无效|过高|过重|不当|不能?成立)"
            + "|(?:超过|已过)[^，。；]{0,6}(?:追责|追诉|处罚)(?:期限|时效)|证据不足|重复处罚|(?:没有|并未)超标"
    )]
    private static partial Regex FaultPattern { get; }

    /// <summary>Whether an accepted argument would have no effect if the notified penalty were decided.</summary>
    public static bool AwaitEffect(Case caseFile) =>
        caseFile is { Notice: { } notice, Decision: null } && ListWithoutEffect(new(caseFile, notice.Penalty, [], Effect: null)).Any();

    // The reason for accepting an argument in part already says what follows from it.
    private static IEnumerable<ArgumentFinding> ListWithoutEffect(Deciding it) =>
        it
            .Case.ListRoundsOfParty()
            .Where(round => round.Notice is { } notice && IsUnchanged(it, round, notice.Penalty))
            .SelectMany(round => round.ListAnswers())
            .Concat(CaseGuards.IsHeavier(it.Case.Notice!.Penalty, it.Penalty) ? [] : (it.Case.Defence?.Findings ?? []).Concat(it.HearingAnswers))
            .Where(finding => finding is { Accepted: true, Partly: not true });

    private static bool IsUnchanged(Deciding it, EarlierRound round, Penalty told) =>
        (round.Facts, round.BasisKey) == (it.Case.AllFacts(), it.Case.BasisKey()) && !CaseGuards.IsHeavier(told, it.Penalty);
}
