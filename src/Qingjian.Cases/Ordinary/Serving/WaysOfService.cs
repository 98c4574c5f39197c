using Qingjian.Cases.Ordinary.Acts;
using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>What each of the seven ways of service needs (办法30 arts 59, 60; 处罚法 art 61, which sends on to the 民事诉讼法).</summary>
internal static class WaysOfService
{
    private const string Ways = "（《生态环境行政处罚办法》第五十九条、《行政处罚法》第六十一条）。";
    private const int Longest = 100;

    /// <summary>Through what or whom the paper went, empty where it was handed over or left; or what the way still lacks.</summary>
    public static async Task<Outcome<string>> Through(CaseWork work, Paper paper, ServePaper.Request request)
    {
        var (through, proved) = (Typed.Line(request.Through), request.ProofFileId is not null);
        if (through.Length > Longest)
            return Refusal.OfField("field-unfit", "through", $"不超过{Longest}个字。");
        if (request.Method == ServiceMethod.Electronic && await work.Db.LacksStamp(paper, request.ReceivedOn, work.Stop) is { } unstamped)
            return Refusal.OfField(unstamped.Code, "method", unstamped.Message);
        return request.Method switch
        {
            ServiceMethod.Direct => "",
            ServiceMethod.Left when string.IsNullOrWhiteSpace(request.RefusalReason) => Refusal.OfField(
                "required",
                "refusalReason",
                $"留置送达须写明拒收理由{Ways}"
            ),
            // A program of format 1 does not know the field: it hands in the signed confirmation, and has made its notice outside the house.
            ServiceMethod.Electronic when request.Through is null && !proved => Refusal.OfField(
                "no-confirmation",
                "proofFileId",
                "电子送达须有当事人签名的送达地址（方式）确认书，请上传（《行政处罚法》第六十一条）。"
            ),
            _ when request.Through is null => "",
            ServiceMethod.Left when string.IsNullOrWhiteSpace(request.Witness) && !proved => Refusal.OfField(
                "left-unproved",
                "witness",
                $"留置送达须有见证人，或者上传记录送达过程的照片、录像{Ways}"
            ),
            ServiceMethod.Left => "",
            ServiceMethod.Post when through.Length == 0 => Refusal.OfField("no-carrier", "through", $"邮寄送达须写明邮件号码{Ways}"),
            ServiceMethod.Post when !proved => Refusal.OfField("no-postal-receipt", "proofFileId", $"邮寄送达以回执上的收件日期为准，请上传回执{Ways}"),
            ServiceMethod.Entrusted when through.Length == 0 => Refusal.OfField("no-carrier", "through", $"委托送达须写明受委托的机关{Ways}"),
            ServiceMethod.Forwarded when through.Length == 0 => Refusal.OfField("no-carrier", "through", $"转交送达须写明代为转交的机关或者单位{Ways}"),
            ServiceMethod.Post or ServiceMethod.Entrusted or ServiceMethod.Forwarded => through,
            ServiceMethod.Electronic => await Agreed(work, request),
            ServiceMethod.PublicNotice => await Announced(work, paper, request),
            _ => Refusal.OfField("field-unfit", "method", "请选择送达方式。"),
        };
    }

    private static async Task<Outcome<string>> Agreed(CaseWork work, ServePaper.Request request) =>
        (await ServiceAddress.Of(work)).Find(each => each.SignedOn <= request.ReceivedOn)?.Electronic is not { } address
            ? Refusal.OfField(
                "no-confirmation",
                "method",
                "电子送达须当事人事先同意并签订确认书（《行政处罚法》第六十一条第二款）。请先办理“送达地址确认”并登记签名的确认书，或者改用其他方式。"
            )
        : request.ProofFileId is null
            ? Refusal.OfField("no-arrival", "proofFileId", "电子送达须以拍照、截屏等方式记录，请上传（《生态环境行政处罚办法》第六十条）。")
        : address;

    private static async Task<Outcome<string>> Announced(CaseWork work, Paper paper, ServePaper.Request request) =>
        await Announcement.Of(work, paper) is not { } notice
            ? Refusal.OfField("not-announced", "method", "公告送达须先发出公告（《民事诉讼法》第九十五条）。请在这份文书旁点“公告”，期满后再登记送达。")
        : request.ReceivedOn < notice.PublishedOn
            ? Refusal.OfField("received-day", "receivedOn", $"刊登日期不能早于公告写明的{BeijingTime.InChinese(notice.PublishedOn)}。")
        : request.ProofFileId is null ? Refusal.OfField("no-publication", "proofFileId", "请上传刊登公告的报纸或者网页，记入案卷（《民事诉讼法》第九十五条）。")
        : $"{notice.Medium}，{BeijingTime.InChinese(request.ReceivedOn)}刊登";
}
