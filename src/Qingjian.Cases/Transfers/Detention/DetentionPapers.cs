using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Deadlines;
using static Qingjian.Cases.Transfers.TransferText;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>移送行政拘留审批表 (DOC42) and the letter with its list (DOC43).</summary>
internal static class DetentionPapers
{
    public static IReadOnlyList<Block> ApprovalBlocks(Case caseFile, DetentionTransfer procedure, string opinion, string headName, DateOnly on) =>
        [
            new Form([
                .. BuildOpeningRows(caseFile),
                new([new("责任人员", procedure.Persons)], 2),
                new([new("案情", $"{WithFullStop(procedure.Facts)}{DescribeDecision(caseFile)}")], 4),
                new([new("移送依据", $"{procedure.Basis}：{procedure.Ground}")], 2),
                new(
                    [
                        new(
                            "执法机构意见",
                            "经核查尚不构成犯罪，建议移送公安机关。",
                            FormatSignature($"经办人：{CaseText.OfficerNames(caseFile)}", BeijingTime.DayOf(procedure.BegunAt))
                        )
                        {
                            GivenInAct = "propose",
                        },
                    ],
                    3
                ),
                new(
                    [
                        new(
                            "法制机构意见",
                            procedure.LegalOpinion!.Describe(),
                            FormatSignature($"审核人：{procedure.LegalOpinion.By}", procedure.LegalOpinion.On)
                        )
                        {
                            GivenInAct = "check",
                        },
                    ],
                    3
                ),
                new([new("处理意见", opinion, FormatSignature($"主要负责人：{headName}", on)) { SignerId = Field.Actor }], 3),
            ]),
        ];

    public static IReadOnlyList<Block> LetterBlocks(
        Case caseFile,
        DetentionTransfer procedure,
        IReadOnlyList<MaterialLine> lines,
        DeadlineTable limits,
        PaperHead head
    ) =>
        [
            Flush($"{procedure.Recipient}："),
            Body($"我局在办理{caseFile.Title}（{caseFile.Number}）中查明：{WithFullStop(procedure.Facts)}{DescribeDecision(caseFile)}"),
            Body($"当事人：{WithFullStop(caseFile.Party.Described)}直接负责的主管人员和其他直接责任人员：{WithFullStop(procedure.Persons)}"),
            Body(
                $"上述行为属于{procedure.Basis}规定的情形，尚不构成犯罪。依据{TransferLaw.DetentionMeasures}第二条、第十条的规定，现将本案移送你单位，"
                    + $"建议对上述人员依法处以行政拘留{(procedure.Term is { } term ? $"（{term}）" : "")}。"
            ),
            Body(
                $"决定拘留的，请自决定之日起{limits["detention_copy"].LimitOnPaper}内将决定书抄送我局；"
                    + $"认为不符合拘留条件的，请在受案后{limits["detention_return"].LimitOnPaper}内书面说明理由并退回案卷材料。"
            ),
            BuildContactLine(caseFile),
            head.Sign,
            .. ListAndReceipt(lines, procedure.Recipient),
        ];

    private static string DescribeDecision(Case caseFile) =>
        caseFile.Decision is { NoPenalty: false } decision
            ? $"我局已于{PaperWords.Of(decision.On)}作出行政处罚决定（{decision.Number}）：{CaseText.PenaltyLine(decision.Penalty)}。"
            : "我局尚未作出行政处罚决定。";
}
