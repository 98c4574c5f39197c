using Qingjian.Judgement.Deadlines;
using static Qingjian.Cases.Ordinary.Papers.CaseText;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>送达地址确认书 (DOC37) and 送达公告.</summary>
internal static class ServicePapers
{
    public static IReadOnlyList<Block> AddressBlocks(Case caseFile, string address, string receiver, string phone, string? electronic, string? signed = null) =>
        [
            new Form([
                new([new("案由", caseFile.Heading())], 2),
                new([new("当事人", caseFile.Party.Name)]),
                new(
                    [
                        new(
                            "告知事项",
                            "请如实提供确切的送达地址；地址、收件人或者电话变更的，请及时书面告知我局。\n同意电子送达的，传真、电子邮件、移动通信等到达下列电子地址的日期为送达日期（《生态环境行政处罚办法》第六十条）。"
                        ),
                    ],
                    4
                ),
                new([new("送达地址", address)], 2),
                new([new("收件人", receiver), new("电话", phone)]),
                new(
                    [
                        new(
                            "电子送达方式",
                            electronic is null ? "不同意电子送达。" : $"同意以电子方式送达本案文书，包括行政处罚决定书。\n电子地址：{electronic}"
                        ),
                    ],
                    2
                ),
                new([new("当事人确认", "已阅读告知事项，以上内容准确、有效。\n\n", signed ?? "当事人（签名或者盖章）：　　　　　　　　\n年　　月　　日")], 5),
            ]),
        ];

    // The announcement is public, so it gives only the gist and the rights, without the facts or personal numbers.
    public static IReadOnlyList<Block> AnnouncementBlocks(Case caseFile, Paper paper, string medium, DateOnly on, DeadlineTable limits, PaperHead head)
    {
        var noticePeriod = limits[Serving.Announcement.Clock];
        return
        [
            Flush($"{caseFile.Party.Name}："),
            Body(
                $"因无法以其他方式送达，依据{CiteDeadline(noticePeriod)}的规定，现向你（单位）公告送达我局于{PaperWords.Of(paper.PrintedOn)}就“{caseFile.JoinDistinct(one => one.CauseName)}”一案制作的《{paper.Title}》（{paper.Number}）。"
            ),
            .. Gist(caseFile, paper, limits).Select(Body),
            Body(
                $"请到我局（{caseFile.Agency.Address}，电话{caseFile.Agency.Phone}）领取该文书。自本公告发出之日起，经过{noticePeriod.LimitOnPaper}，即视为送达。"
            ),
            Body($"本公告于{PaperWords.Of(on)}刊登于{medium}。"),
            head.Sign,
        ];
    }

    /// <summary>What a notice or decision imposes and allows, as anybody may read it; nothing for another paper.</summary>
    public static IEnumerable<string> Gist(Case caseFile, Paper paper, DeadlineTable limits)
    {
        if (caseFile.Notice is { } notice && notice.PaperId == paper.Id)
            yield return $"我局拟对你（单位）作出的行政处罚是：{PenaltyLine(notice.Penalty)}。你（单位）可以自视为送达之日起{limits["statement"].LimitOnPaper}内进行陈述和申辩"
                + (notice.HearingOffered ? $"，并可以在{limits["hearing_request"].LimitOnPaper}内要求听证。" : "。");
        if (caseFile.Decision is not { } decision || decision.PaperId != paper.Id)
            yield break;
        yield return $"我局的决定是：{PenaltyLine(decision.Penalty)}。"
            + (DescribePayable(decision.Penalty) is { } money ? $"{money}应当自视为送达之日起{limits["pay_fine"].LimitOnPaper}内缴纳。" : "");
        yield return DescribeRemedies(caseFile.Agency, limits)
            .Replace("收到本决定书", "视为送达", StringComparison.Ordinal)
            .Replace("本决定", "该决定", StringComparison.Ordinal);
    }
}
