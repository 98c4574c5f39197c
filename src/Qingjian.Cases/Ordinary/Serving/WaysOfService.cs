using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The requirements of each of the seven methods of service (办法30 arts 59, 60; 处罚法 art 61, which refers to the 民事诉讼法).</summary>
internal static partial class WaysOfService
{
    public const string DirectArticle = "《行政强制法》第三十八条";

    private const string WaysArticle = "《生态环境行政处罚办法》第五十九条、《行政处罚法》第六十一条";

    public static readonly Rule<(CaseWork Work, Paper Paper, ServePaper.Request Ask)>[] Rules =
    [
        new("unstamped", "电子送达的文书已经盖章", "", async it =>
            it.Ask.Method == ServiceMethod.Electronic ? await it.Work.Db.CheckStampedInTime(it.Paper, it.Ask.ReceivedOn, it.Work.Cancellation) : null
        )
        {
            Field = "method",
        },
        new("field-unfit", "送达方式是法定的七种之一", WaysArticle, it => !Enum.IsDefined(it.Ask.Method), "请选择送达方式。") { Field = "method" },
        new(
            "required",
            "留置送达写明拒收理由",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Left && string.IsNullOrWhiteSpace(it.Ask.RefusalReason),
            "留置送达须填写拒收理由。"
        )
        {
            Field = "refusalReason",
        },
        new(
            "left-unproved",
            "留置送达有见证人，或有照片、录像",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Left && string.IsNullOrWhiteSpace(it.Ask.Witness) && it.Ask.ProofFileId is null,
            "留置送达须有见证人，或上传记录送达过程的照片、录像。"
        )
        {
            Field = "witness",
        },
        new("no-carrier", "邮寄送达写明邮件号码", WaysArticle, it => it.Ask.Method == ServiceMethod.Post && LacksCarrier(it.Ask), "邮寄送达须填写邮件号码。")
        {
            Field = "through",
        },
        new(
            "no-postal-receipt",
            "邮寄送达有回执",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Post && it.Ask.ProofFileId is null,
            "邮寄送达以回执上的收件日期为准，请上传回执。"
        )
        {
            Field = "proofFileId",
        },
        new(
            "no-carrier",
            "委托送达写明受委托的机关",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Entrusted && LacksCarrier(it.Ask),
            "委托送达须填写受委托的机关。"
        )
        {
            Field = "through",
        },
        new(
            "no-carrier",
            "转交送达写明转交的机关或单位",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Forwarded && LacksCarrier(it.Ask),
            "转交送达须填写代为转交的机关或单位。"
        )
        {
            Field = "through",
        },
        new(
            "no-confirmation",
            "电子送达经当事人事先同意并签订确认书",
            "《行政处罚法》第六十一条第二款",
            async it => it.Ask.Method == ServiceMethod.Electronic && await FindAgreedAddress(it.Work, it.Ask) is null,
            "电子送达须当事人事先同意并签订确认书。请先办理“送达地址确认”并登记签名的确认书，或改用其他方式。"
        )
        {
            Field = "method",
        },
        new(
            "no-arrival",
            "电子送达有拍照、截屏等记录",
            "《生态环境行政处罚办法》第六十条",
            it => it.Ask.Method == ServiceMethod.Electronic && it.Ask.ProofFileId is null,
            "电子送达须以拍照、截屏等方式记录，请上传。"
        )
        {
            Field = "proofFileId",
        },
        new(
            "not-announced",
            "公告送达已经发出公告",
            "《民事诉讼法》第九十五条",
            async it => it.Ask.Method == ServiceMethod.PublicNotice && await Announcement.FindForPaper(it.Work, it.Paper) is null,
            "公告送达须先发出公告。请在该文书旁点击“公告”，期满后再登记送达。"
        )
        {
            Field = "method",
        },
        new("received-day", "刊登日期不早于公告写明的日期", "", async it =>
            it.Ask.Method == ServiceMethod.PublicNotice
            && await Announcement.FindForPaper(it.Work, it.Paper) is { } notice
            && it.Ask.ReceivedOn < notice.PublishedOn
                ? $"刊登日期不能早于公告写明的{BeijingTime.InChinese(notice.PublishedOn)}。"
                : null
        )
        {
            Field = "receivedOn",
        },
        new(
            "no-publication",
            "公告送达有刊登的报纸或网页",
            "《民事诉讼法》第九十五条",
            it => it.Ask.Method == ServiceMethod.PublicNotice && it.Ask.ProofFileId is null,
            "请上传刊登公告的报纸或网页，记入案卷。"
        )
        {
            Field = "proofFileId",
        },
        new(
            "not-forwardable",
            "转交送达只用于军人、被监禁或被采取强制性教育措施的人",
            WaysArticle,
            it => it.Ask.Method == ServiceMethod.Forwarded && !ForwardingBodyPattern.IsMatch(it.Ask.Through!),
            "转交送达只能通过受送达人所在的部队、监所或强制性教育机构。请改用其他方式。"
        )
        {
            Field = "through",
        },
        new(
            "not-tried-directly",
            "催告书、强制执行决定书先直接送达；改用其他方式的，写明拒收或无法直接送达的情况",
            DirectArticle,
            it =>
                it.Paper.IsServedDirectlyFirst()
                && it.Ask.Method is not (ServiceMethod.Direct or ServiceMethod.PublicNotice)
                && string.IsNullOrWhiteSpace(it.Ask.RefusalReason),
            "该文书应当直接送达，仅在当事人拒收或无法直接送达时，才能改用其他方式。请在“拒收理由”中填写直接送达的时间和未能送达的原因。"
        )
        {
            Field = "refusalReason",
        },
        .. Receivers.Rules,
    ];

    [GeneratedRegex("部队|政治(?:机关|工作|部|处)|监狱|监所|看守所|拘留所|管教所|戒毒|强制|专门学校")]
    private static partial Regex ForwardingBodyPattern { get; }

    /// <summary>Whether another way of service is allowed only after direct service has failed (强制法 art 38).</summary>
    public static bool IsServedDirectlyFirst(this Paper paper) => paper.Code is PaperCode.PaymentDemand or PaperCode.EnforcementStep;

    /// <summary>The channel or body through which the paper was served; empty if it was handed over or left.</summary>
    public static async Task<string> DescribeChannel(CaseWork work, Paper paper, ServePaper.Request request) =>
        request.Method switch
        {
            ServiceMethod.Post or ServiceMethod.Entrusted or ServiceMethod.Forwarded => UserInput.Line(request.Through),
            ServiceMethod.Electronic => (await FindAgreedAddress(work, request))!,
            ServiceMethod.PublicNotice => $"{(await Announcement.FindForPaper(work, paper))!.Medium}，{BeijingTime.InChinese(request.ReceivedOn)}刊登",
            _ => "",
        };

    private static bool LacksCarrier(ServePaper.Request request) => UserInput.Line(request.Through).Length == 0;

    private static async Task<string?> FindAgreedAddress(CaseWork work, ServePaper.Request request) =>
        (await ServiceAddress.ListForCase(work)).Find(each => each.SignedOn <= request.ReceivedOn)?.Electronic;
}
