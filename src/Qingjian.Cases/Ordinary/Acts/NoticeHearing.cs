using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Judgement;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>通知听证 (DOC20, 处罚法 art 64): in time, before people who did not investigate. The time to decide stands still until the hearing is recorded.</summary>
[Issues("DOC20")]
internal sealed class NoticeHearing(CaseOffice office, Rulebook book, IOfficers people) : ActOnCase<NoticeHearing.Request>(office)
{
    // The house's own limit.
    private const int MostAssessors = 4;

    /// <param name="At">听证时间.</param>
    /// <param name="Place">地点.</param>
    /// <param name="ChairId">主持人; may not have investigated the case.</param>
    /// <param name="RecorderName">记录员; may not have investigated the case.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(DateTimeOffset At, string Place, string ChairId, string RecorderName, long Version) : IAsk
    {
        /// <summary>听证员, four at most; none may have investigated the case.</summary>
        public IReadOnlyList<string>? AssessorIds { get; init; }

        /// <summary>What keeps it from being public; null holds it in public.</summary>
        public HearingSecret? Secret { get; init; }

        /// <summary>What of the case falls under that ground; required with it.</summary>
        public string? SecretReason { get; init; }
    }

    protected override Task<bool> Useful(CaseWork work) =>
        Task.FromResult(work.Case is { Defence.HearingAskedAt: not null, Notice.ReceivedOn: not null, Hearing: not { RecordedAt: not null } });

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Case.Defence?.HearingAskedAt is null ? Refusal.Of("hearing-not-asked", "当事人没有申请听证（生态环境行政处罚办法第四十六条）。")
            : work.Case.Notice?.ReceivedOn is null
                ? Refusal.Of("notice-not-served", "事先告知书尚未送达，请送达后再通知听证（生态环境行政处罚办法第四十四条）。")
            : null
        );

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if ((CaseGuards.Blank(request.Place, "place", "听证地点") ?? CaseGuards.Blank(request.RecorderName, "recorderName", "记录员")) is { } blank)
            return blank;
        var (ids, reason) = (request.AssessorIds ?? [], Typed.Line(request.SecretReason));
        if ((request.Secret is null) != (reason.Length == 0) || (request.Secret is { } ground && !Enum.IsDefined(ground)))
            return Refusal.OfField(
                "hearing-secret",
                request.Secret is null ? "secret" : "secretReason",
                "涉及国家秘密、商业秘密或者个人隐私的，听证才不公开举行（行政处罚法第六十四条）。请选择事由并写明具体情况；公开举行的，两项都不填。"
            );
        if (ids.Count > MostAssessors || ids.Append(request.ChairId).Distinct().Count() <= ids.Count)
            return Refusal.OfField("hearing-bench", "assessorIds", $"听证员最多{MostAssessors}名，不能重复，也不能是主持人，请重新选择。");
        if (!(await Seat(work, request.ChairId, CaseRoleKind.HearingChair, "chairId")).Try(out var chair, out var why))
            return why;
        var assessors = new List<Assessor>();
        foreach (var id in ids)
        {
            if (!(await Seat(work, id, CaseRoleKind.HearingAssessor, "assessorIds")).Try(out var assessor, out why))
                return why;
            assessors.Add(assessor);
        }
        if (TooSoon(request.At, work.Today, book, Postpone(work.Today, book)) is { } soon)
            return soon;
        var hearing = new HearingRecord(request.At, request.Place.Trim(), chair.PersonId, chair.Name, request.RecorderName.Trim(), "")
        {
            ChairPost = chair.Post,
            Assessors = assessors,
            Secret = request.Secret,
            SecretReason = request.Secret is null ? null : reason,
        };
        if (file.Roles.Find(held => held.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator && hearing.RecordedBy(held.Name)) is { } officer)
            return Refusal.OfField(
                "same-person",
                "recorderName",
                $"{officer.Name}是本案的{CaseSeparation.WordOf(officer.Role)}，不得担任记录员（环境行政处罚听证程序规定第八条），请另选一人。"
            );
        if (await work.VoidUnserved("已重新通知听证", "DOC20") is { } unvoided)
            return unvoided;
        file.Hearing = hearing with { NoticePaperId = (await work.Issue("DOC20", head => HearingPapers.Notice(file, hearing, head))).Id };
        work.Say($"通知听证：{PaperWords.Of(request.At)}，主持人 {chair.Name}{(request.Secret is null ? "" : "，不公开举行")}");
        return await work.Clocks.Pause(file.Id, "decision", work.Today, "hearing", "听证", work.Stop);
    }

    private async Task<Outcome<Assessor>> Seat(CaseWork work, string? id, CaseRoleKind role, string field)
    {
        var (file, word) = (work.Case, CaseSeparation.WordOf(role));
        if (id is null || await people.Person(id, work.Stop) is not { } person)
            return Refusal.OfField("no-chair", field, $"没有找到{word}，请重新选择。");
        if (
            (file.Recusal is { Granted: true } last && last.PersonId == id)
            || file.Roles.Exists(held => held.PersonId == id && held.Role == CaseRoleKind.WithdrawnFromHearing)
        )
            return Refusal.OfField("withdrawal", field, $"{person.Name}已经回避，不能担任{word}（行政处罚法第六十四条），请另选一人。");
        if (work.Enter(id, person.Name, role, person.JobTitle) is { } same)
            return same;
        return new Assessor(id, person.Name, person.Organisation.Name + person.JobTitle);
    }

    private static string Postpone(DateOnly today, Rulebook book)
    {
        for (var day = today; day < today.AddMonths(2); day = day.AddDays(1))
            if (TooSoon(BeijingTime.StartOf(day), today, book, "") is null)
                return $"请改期：今天送达的，最早可以定在{BeijingTime.InChinese(day)}。";
        return "请改期。";
    }

    /// <summary>Whether the party would have less than the statutory working days between the service of the notice and the hearing (处罚法 art 64).</summary>
    /// <param name="at">The hearing.</param>
    /// <param name="served">Beijing day on which the notice is received.</param>
    /// <param name="book">Rules in force.</param>
    /// <param name="remedy">What to do about it, as the last sentence.</param>
    public static Refusal? TooSoon(DateTimeOffset at, DateOnly served, Rulebook book, string remedy)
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
