using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.Serving;

internal enum SealOnCopy
{
    [Label("已加盖")]
    Present,

    [Label("未加盖")]
    Missing,
}

/// <summary>A decision goes out only with the agency's seal, by whatever way it is served (处罚法 art 59).</summary>
internal static class DecisionSeal
{
    private const string Article = "行政处罚法第五十九条第二款";

    public static readonly Rule<(CaseWork Work, ServePaper.Request Ask)>[] Rules =
    [
        new("unsealed", "送达的决定书盖有机关印章", Article, it => it.Ask.Seal == SealOnCopy.Missing, "决定书必须盖有本机关的印章。请盖章后重新送达。")
        {
            Field = "seal",
        },
        new(
            "stamp-refused",
            "决定书的用印申请未被退回",
            Article,
            it => it.Work.Db.IsStampRefused(it.Work.Sheet, it.Work.Cancellation),
            "该决定书的用印申请已被退回，不能送达。请重新申请用印；如已改盖实体印章，请先撤回用印申请。"
        ),
    ];
}
