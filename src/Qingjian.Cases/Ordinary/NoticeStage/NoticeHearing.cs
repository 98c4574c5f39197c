using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Judgement.Deadlines;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>通知听证 (DOC20, 处罚法 art 64): gives notice in time of a hearing before people who did not investigate. The time to decide is paused until the hearing
/// is recorded.</summary>
[Issues(PaperCode.HearingNotice)]
internal sealed class NoticeHearing(CaseServices services, Rulebook book, IOfficers people) : CaseAction<NoticeHearing.Request>(services)
{
    // A limit set by this program.
    private const int MaxAssessors = 4;

    /// <param name="ChairId">主持人; may not have investigated the case.</param>
    /// <param name="RecorderName">记录员; may not have investigated the case.</param>
    internal sealed record Request(
        [FormField("听证时间")] DateTimeOffset At,
        [FormField("地点", From = MeetingFact.LastHearing)] string Place,
        [FormField("主持人", Picker = Picker.ColleagueId, Hint = "不得是本案调查人员。", Code = "no-chair", From = MeetingFact.OnlyChair)] string ChairId,
        [FormField("记录员", Picker = Picker.Person, Hint = "不得是本案调查人员。", From = MeetingFact.LastHearing)] string RecorderName,
        long Version
    ) : IRequest
    {
        /// <summary>听证员, four at most; none may have investigated the case.</summary>
        [FormField("听证员", Picker = Picker.ColleagueId, Optional = true, Hint = "可以不设，不得是本案调查人员。")]
        public IReadOnlyList<string>? AssessorIds { get; init; }

        /// <summary>The ground on which the hearing is not public; null for a public hearing.</summary>
        [FormField("不公开举行的事由", Optional = true, Hint = "公开举行时无需选择。")]
        public HearingSecret? Secret { get; init; }

        /// <summary>What of the case falls under that ground; required with it.</summary>
        [FormField("不公开的具体情况", Optional = true, Hint = "写入通知书、笔录和报告；请勿填写秘密内容。")]
        public string? SecretReason { get; init; }
    }

    protected override Task<bool> IsOffered(CaseWork work) =>
        Task.FromResult(work.Case is { Defence.HearingAskedAt: not null, Notice.ReceivedOn: not null, Hearing: not { RecordedAt: not null } });

    protected override Rule<CaseWork>[] Rules =>
        [
            new("hearing-not-asked", "当事人申请了听证", "生态环境行政处罚办法第四十六条", it => it.Case.Defence?.HearingAskedAt is null, "当事人未申请听证。"),
            new(
                "notice-not-served",
                "事先告知书已经送达",
                "生态环境行政处罚办法第四十四条",
                it => it.Case.Notice?.ReceivedOn is null,
                "事先告知书尚未送达，请送达后再通知听证。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("hearing-secret", "不公开举行的，有法定事由并写明具体情况", "行政处罚法第六十四条", it =>
                (it.Request.Secret is null) != (UserInput.Line(it.Request.SecretReason).Length == 0)
                || (it.Request.Secret is { } ground && !Enum.IsDefined(ground))
                    ? Refusal.OfField(
                        "hearing-secret",
                        it.Request.Secret is null ? "secret" : "secretReason",
                        "仅在涉及国家秘密、商业秘密或个人隐私时，听证才不公开举行。请选择事由并填写具体情况；如公开举行，两项均请留空。"
                    )
                    : null
            ),
            new(
                "hearing-bench",
                $"听证员最多{MaxAssessors}名，不重复，也不是主持人",
                "",
                it => it.Request.AssessorIds is { } ids && (ids.Count > MaxAssessors || ids.Append(it.Request.ChairId).Distinct().Count() <= ids.Count),
                $"听证员最多{MaxAssessors}名，不能重复，也不能是主持人，请重新选择。"
            )
            {
                Field = "assessorIds",
            },
            new("withdrawal", "主持人、听证员没有回避，也不是本案的调查人员", "行政处罚法第六十四条", it =>
                CheckMaySit(it.Case, it.Request.ChairId, CaseRoleKind.HearingChair, "chairId")
                ?? it.Request.AssessorIds?.Select(id => CheckMaySit(it.Case, id, CaseRoleKind.HearingAssessor, "assessorIds"))
                    .FirstOrDefault(why => why is not null)
            ),
            RecusalRules.NamedFree.For<CaseRequest<Request>>(it => (it.Work, (it.Request.AssessorIds ?? []).Append(it.Request.ChairId))),
            new("hearing-too-soon", "能够在法定的通知期以前通知当事人", "行政处罚法第六十四条", it =>
                CheckNoticePeriod(it.Request.At, it.Today, book, SuggestLaterDay(it.Today, book))
            ),
            new("same-person", "记录员不是本案的调查人员", "环境行政处罚听证程序规定第八条", it =>
                it.Case.Roles.Find(caseRole =>
                    caseRole.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator
                    && new HearingRecord(it.Request.At, "", "", "", it.Request.RecorderName.Trim(), "").IsRecordedBy(caseRole.Name)
                )
                    is { } officer
                    ? $"{officer.Name}是本案的{CaseSeparation.WordOf(officer.Role)}，不得担任记录员，请另选一人。"
                    : null
            )
            {
                Field = "recorderName",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var (ids, reason) = (request.AssessorIds ?? [], UserInput.Line(request.SecretReason));
        if (!(await AssignPanelMember(work, request.ChairId, CaseRoleKind.HearingChair, "chairId")).Try(out var chair, out var why))
            return why;
        var assessors = new List<Assessor>();
        foreach (var id in ids)
        {
            if (!(await AssignPanelMember(work, id, CaseRoleKind.HearingAssessor, "assessorIds")).Try(out var assessor, out why))
                return why;
            assessors.Add(assessor);
        }
        var hearing = new HearingRecord(request.At, request.Place.Trim(), chair.PersonId, chair.Name, request.RecorderName.Trim(), "")
        {
            ChairPost = chair.Post,
            Assessors = assessors,
            Secret = request.Secret,
            SecretReason = request.Secret is null ? null : reason,
        };
        if (await work.VoidUnserved("已重新通知听证", PaperCode.HearingNotice) is { } voidRefusal)
            return voidRefusal;
        caseFile.Hearing = hearing with
        {
            NoticePaperId = (await work.Issue(PaperCode.HearingNotice, head => HearingPapers.BuildNotice(caseFile, hearing, head))).Id,
        };
        work.AddHistory($"通知听证：{PaperWords.Of(request.At)}，主持人 {chair.Name}{(request.Secret is null ? "" : "，不公开举行")}");
        return await work.Clocks.Pause(caseFile.Id, "decision", work.Today, "hearing", "听证", work.Cancellation);
    }

    private async Task<Outcome<Assessor>> AssignPanelMember(CaseWork work, string? id, CaseRoleKind role, string field)
    {
        var word = CaseSeparation.WordOf(role);
        if (id is null || await people.FindPerson(id, work.Cancellation) is not { } person)
            return Refusal.OfField("no-chair", field, $"未找到{word}，请重新选择。");
        if (work.AssignRole(id, person.Name, role, person.JobTitle) is { } roleConflict)
            return roleConflict;
        return new Assessor(id, person.Name, person.Organisation.Name + person.JobTitle);
    }

    private static Refusal? CheckMaySit(Case caseFile, string id, CaseRoleKind role, string field)
    {
        var withdrawnName =
            caseFile.Recusal is { Granted: true } last && last.PersonId == id
                ? last.Name
                : caseFile.Roles.Find(caseRole => caseRole.PersonId == id && caseRole.Role == CaseRoleKind.WithdrawnFromHearing)?.Name;
        return withdrawnName is null
            ? CaseSeparation.Check(caseFile.Roles, id, role)
            : Refusal.OfField("withdrawal", field, $"{withdrawnName}已经回避，不能担任{CaseSeparation.WordOf(role)}，请另选一人。");
    }

    private static string SuggestLaterDay(DateOnly today, Rulebook book)
    {
        for (var day = today; day < today.AddMonths(2); day = day.AddDays(1))
            if (CheckNoticePeriod(BeijingTime.StartOf(day), today, book, "") is null)
                return $"请改期：如今天送达，最早可以定在{BeijingTime.InChinese(day)}。";
        return "请改期。";
    }

    /// <summary>Whether the party would have less than the statutory working days between the service of the notice and the hearing (处罚法 art 64).</summary>
    /// <param name="at">The hearing.</param>
    /// <param name="served">Beijing day on which the notice is received.</param>
    /// <param name="book">Rules in force.</param>
    /// <param name="remedy">What to do about it, as the last sentence.</param>
    public static Refusal? CheckNoticePeriod(DateTimeOffset at, DateOnly served, Rulebook book, string remedy)
    {
        var day = BeijingTime.DayOf(at);
        if (book.Deadlines.Compute(new DeadlineRequest("hearing_notify", day)) is not DeadlineAnswer.Known(var latest))
            return Refusal.OfField("hearing-day", "at", "听证日期所在年份的工作日历尚未载入，无法核对法定的通知期，请另定日期。");
        return served <= latest.End
            ? null
            : Refusal.OfField(
                "hearing-too-soon",
                "at",
                $"听证须在{latest.Rule.LimitInChinese}前通知当事人（行政处罚法第六十四条）：{BeijingTime.InChinese(day)}举行的，最迟应于{BeijingTime.InChinese(latest.End)}送达通知。{remedy}"
            );
    }
}
