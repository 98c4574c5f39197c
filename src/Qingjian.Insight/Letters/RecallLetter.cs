using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Insight.Letters;

/// <summary>通知停止: a second letter to the same authority, with the reason that the program already knows.</summary>
[Issues("SANCTION-END")]
internal sealed class RecallLetter : EntityAction<JointLetter, EmptyRequest>
{
    public override async Task<Refusal?> Execute(JointLetter entity, EmptyRequest request, UnitOfWork work)
    {
        var paper = await work.Issue("SANCTION-END", head => BuildBlocks(entity, head));
        work.AddHistory($"通知停止联合惩戒 {paper.Number}");
        return null;
    }

    private static IReadOnlyList<Block> BuildBlocks(JointLetter letter, PaperHead head) =>
        [
            Flush($"{letter.Recipient}："),
            Body($"我局曾以{letter.Number}函，就{letter.Party}受到的行政处罚（{letter.Decision}）建议你单位实施联合惩戒。{letter.RecallReason}"),
            Body("现撤回该函。请停止依据该函采取的措施，并停止使用、公示相关信息。"),
            Ending($"联系电话：{head.Agency.Phone}"),
            head.Sign,
        ];
}
