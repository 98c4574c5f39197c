using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Transfers.Crime;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>回复检察院 (CRIME-ANSWER): how the opinion was carried out, in the words of the file.</summary>
[Issues("CRIME-ANSWER")]
internal sealed class AnswerDemand(CaseServices services) : ByHandler<TransferDemand, AnswerDemand.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("其他需要说明的情况", Optional = true, MaxLength = 2000, Hint = "移送的日期、机关和文号会自动写入；如逾期移送，请填写原因")]
            string? Remark = null
    ) : IRequest;

    public override Refusal? StateRefusal(TransferDemand entity) =>
        entity.State == DemandState.Open
            ? Refusal.Of("not-transferred", $"须先将案件移送公安机关，再将执行情况通知检察院（{TransferDemand.Article}）。")
            : null;

    protected override async Task<Refusal?> Execute(TransferDemand procedure, Request request, CaseWork work)
    {
        var crime = (await work.SubProcedures()).OfType<CrimeTransfer>().Single(each => each.Id == procedure.TransferId);
        var outcomeText =
            $"我局已于{PaperWords.Of(BeijingTime.DayOf(crime.DeliveredAt!.Value))}以涉嫌{crime.Charge}将本案移送{crime.Recipient}（{crime.Number}）。"
            + (string.IsNullOrWhiteSpace(request.Remark) ? "" : WithFullStop(request.Remark));
        var paper = await work.Issue("CRIME-ANSWER", head => Blocks(work.Case, procedure, outcomeText, head));
        procedure.AddOutgoingReply(work, outcomeText, [Enclosure.Of(TransferMaterial.Other, paper)]);
        work.AddHistory($"回复{procedure.Procuratorate} {paper.Number}");
        return null;
    }

    private static IReadOnlyList<Block> Blocks(Case caseFile, TransferDemand procedure, string outcomeText, PaperHead head) =>
        [
            Flush($"{procedure.Procuratorate}："),
            Body($"你院就{caseFile.Title}提出的建议移送的检察意见（{procedure.Number}），我局于{PaperWords.Of(procedure.Replies[0].ToldOn)}收到。"),
            Body(outcomeText),
            Body($"依据{TransferDemand.Article}的规定，现将执行情况通知你院。"),
            TransferText.BuildContactLine(caseFile),
            head.Sign,
        ];
}
