using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>登记听证笔录 (DOC21, 处罚法 art 64): by the chair, once the hearing was held.</summary>
[Issues(PaperCode.HearingRecord)]
internal sealed class RecordHearing(CaseServices services) : CaseAction<RecordHearing.Request>(services)
{
    /// <param name="PartyAbsent">The party stayed away without good reason.</param>
    internal sealed record Request(
        [FormField("听证经过", MaxLength = FormFieldAttribute.Paragraphs)] string Course,
        [FormField("主持人意见", MaxLength = FormFieldAttribute.Paragraphs)] string Opinion,
        [FormField("当事人无正当理由未到场", Optional = true)] bool PartyAbsent,
        long Version
    ) : IRequest
    {
        [FormField("调查人员到场提出了违法事实、证据和处罚建议，当事人可以申辩和质证", Optional = true)]
        public bool EvidenceExamined { get; init; }

        /// <inheritdoc cref="HearingRecord.PartyLeft"/>
        [FormField("当事人未经许可中途退出", Optional = true)]
        public bool PartyLeft { get; init; }

        /// <inheritdoc cref="HearingRecord.RefusalToSign"/>
        [FormField("当事人拒绝签字的情况", Optional = true, Hint = "当事人或代理人核对后拒绝签字、盖章时，由主持人在此注明情况，并记入笔录。")]
        public string? RefusalToSign { get; init; }
    }

    protected override Rule<CaseWork>[] Rules =>
        [
            new("no-hearing", "有待举行的听证", "行政处罚法第六十四条", it => it.Case.Hearing is not { RecordedAt: null }, "没有待举行的听证，请先通知听证。")
            {
                Hides = true,
            },
            new("hearing-ahead", "听证已经举行", "行政处罚法第六十四条", it => it.Now < it.Case.Hearing!.At, "听证尚未举行。"),
            new("not-chair", "由听证主持人登记", "", it =>
                it.Case.Hearing is { } hearing && !it.Caller.Is(hearing.ChairId) ? $"听证笔录由主持人 {hearing.ChairName} 登记。" : null
            ),
            new("hearing-not-served", "听证通知书已经送达", "行政处罚法第六十四条第二项", async it =>
                await it.Db.Set<Paper>().AsNoTracking().SingleAsync(paper => paper.Id == it.Case.Hearing!.NoticePaperId, it.Cancellation)
                    is { Service: null } notice
                    ? $"听证通知书（{notice.Number}）没有送达记录，不能登记笔录。如已经按期送达，请承办人先登记送达；如未按期送达，须另定日期重新通知。"
                    : null
            ),
            HearingRules.RecusalDecided.For<CaseWork>(it => it.Case) with
            {
                MustKeepHolding = false,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "hearing-attendance",
                "未到场的，不同时登记中途退出或拒绝签字",
                "",
                it => it.Request.PartyAbsent && (it.Request.PartyLeft || !string.IsNullOrWhiteSpace(it.Request.RefusalToSign)),
                "已选择“当事人未到场”，不能同时登记中途退出或拒绝签字，请核对。"
            )
            {
                Field = "partyAbsent",
            },
            new(
                "hearing-unexamined",
                "调查人员到场举证，当事人可以申辩和质证",
                "行政处罚法第六十四条第七项",
                it => it.Request is { EvidenceExamined: false, PartyAbsent: false, PartyLeft: false },
                "如调查人员未到场举证，或当事人未能质证，则不能作为已经举行的听证。请承办人另定日期，重新“通知听证”。"
            )
            {
                Field = "evidenceExamined",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, hearing) = (work.Case, work.Case.Hearing!);
        var recorded = hearing with
        {
            Course = request.Course.Trim(),
            Opinion = request.Opinion.Trim(),
            PartyAbsent = request.PartyAbsent,
            PartyLeft = request.PartyLeft,
            RefusalToSign = UserInput.Optional(request.RefusalToSign),
            RecordedAt = work.Now,
        };
        caseFile.Hearing = recorded with
        {
            RecordPaperId = (await work.Issue(PaperCode.HearingRecord, _ => HearingPapers.BuildMinutes(caseFile, recorded))).Id,
        };
        work.AddHistory(recorded.DescribeForfeit() is { } forfeit ? $"登记听证笔录（当事人{forfeit}，视为放弃，听证终止）" : "登记听证笔录");
        return await work.Clocks.Resume(caseFile.Id, "decision", hearing.DayAfter(), "hearing", work.Cancellation);
    }
}
