using Qingjian.Cases.Ordinary;
using static Qingjian.Cases.Ordinary.Papers.CaseText;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>先行登记保存审批表 (DOC09A), 通知书及清单 (DOC09), 解除通知书 (DOC10).</summary>
internal static class PreservationPapers
{
    private const string Basis = "《中华人民共和国行政处罚法》第五十六条、《生态环境行政处罚办法》第三十二条";

    public static IReadOnlyList<Block> BuildApproval(CaseWork work, Preservation procedure, string opinion) =>
        MeasureText.BuildApprovalForm(
            work,
            procedure,
            $"{WithFullStop(procedure.Reason)}依据{Basis}的规定，建议对清单所列证据先行登记保存。",
            procedure.Things,
            opinion
        );

    public static IReadOnlyList<Block> BuildNotice(CaseWork work, Preservation procedure, OnSite site, PaperHead head) =>
        [
            .. MeasureText.BuildLetter(
                work.Case,
                head,
                $"你（单位）涉嫌{work.Case.JoinDistinct(one => one.ShortName())}。{WithFullStop(procedure.Reason)}依据{Basis}的规定，我局于{PaperWords.Of(procedure.InEffectAt!.Value)}对清单所列证据先行登记保存，存放于清单所列地点。",
                $"保存期限为{work.Limits[Preservation.Term].LimitOnPaper}，自实施的次日起计算。在此期间，你（单位）及有关人员不得损毁、销毁或者转移证据。",
                $"我局将在上述期限内作出处理决定；逾期未作出的，依据{FormatArticle("生态环境行政处罚办法第33条")}的规定，先行登记保存措施自动解除。"
            ),
            .. MeasureText.BuildItemList("先行登记保存证据清单", procedure.Things),
            site.BuildSignatureLines(work.Case),
        ];

    public static IReadOnlyList<Block> BuildRelease(Case caseFile, Preservation procedure, string disposalText, PaperHead head) =>
        [
            .. MeasureText.BuildLetter(
                caseFile,
                head,
                $"我局于{PaperWords.Of(BeijingTime.DayOf(procedure.InEffectAt!.Value))}以《先行登记保存证据通知书及清单》（{procedure.Number}）对你（单位）的有关证据先行登记保存。{disposalText}",
                $"依据{FormatArticle("生态环境行政处罚办法第33条")}的规定，自{PaperWords.Of(head.Day)}起解除对清单所列证据的先行登记保存。"
            ),
            .. MeasureText.BuildItemList("解除先行登记保存证据清单", procedure.Things),
        ];
}
