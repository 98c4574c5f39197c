using Qingjian.Insight.Disclosure;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Insight.Letters;

/// <summary>签发: by a head who did not draft it, while the decision is shown.</summary>
[Issues("SANCTION")]
internal sealed class SignLetter(InsightDb db) : EntityAction<JointLetter, EmptyRequest>
{
    public override async Task<Refusal?> Guard(JointLetter entity, UnitOfWork work) =>
        work.Caller.Is(entity.DraftedBy) ? Refusal.OfCaller("same-person", "起草人不得自己签发，请由其他负责人签发。")
        : entity.ReplyBy <= work.Today ? Refusal.Of("reply-day", "函中请对方回复的期限已到，请不予签发，另行起草。")
        : DraftLetter.Unfounded(await Publication(entity, work));

    public override async Task<Refusal?> Execute(JointLetter entity, EmptyRequest request, UnitOfWork work)
    {
        var publication = await Publication(entity, work);
        var paper = await work.Issue("SANCTION", head => Blocks(entity, publication, head));
        entity.Number = paper.Number;
        work.AddHistory($"签发{paper.Number}");
        return null;
    }

    private static IReadOnlyList<Block> Blocks(JointLetter letter, Publication publication, PaperHead head)
    {
        var said = publication.Fields;
        var code = said.Said("creditCode") is { Length: > 0 } known ? $"（统一社会信用代码：{known}）" : "";
        var term = publication.ShownUntil is { } until ? $"，公示至{PaperWords.Of(until)}" : "";
        return
        [
            Flush($"{letter.Recipient}："),
            Body(
                $"{said.Said("agency")}于{PaperWords.Of(publication.DecidedOn)}对{letter.Party}{code}作出行政处罚决定（{letter.Decision}），已依法公开{term}。"
            ),
            Head("一、违法事实和处罚结果"),
            Body(Ended(said.Said("facts"))),
            Body($"{Ended(said.Said("basis"))}处罚结果：{Ended(said.Said("result"))}"),
            Head("二、建议采取的措施"),
            Body($"依据{letter.Basis.TrimEnd('。')}，建议你单位在职责范围内采取以下措施：{Ended(letter.Measures)}"),
            Body("措施至迟于公示期满时停止。处罚决定被变更、撤销或者当事人完成信用修复的，我局将另行函告。"),
            Body($"请于{PaperWords.Of(letter.ReplyBy)}前将办理情况函复我局。"),
            Ending($"联系电话：{head.Agency.Phone}"),
            head.Sign,
        ];
    }

    private Task<Publication> Publication(JointLetter letter, UnitOfWork work) =>
        db.Publications.AsNoTracking().SingleAsync(p => p.Id == letter.PublicationId, work.Cancellation);
}
