using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Judgement.Deadlines;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Cases.ImportedHistory;

// Reads the progress of an open case. Each step requires only the dates and numbers that later papers and clocks depend on.
internal sealed partial class ImportOpenCases
{
    private const string Step = "当前环节",
        Extended = "批准延期日期",
        ExtendedAgain = "第二次批准延期日期",
        Suspended = "中止调查日期",
        Reported = "调查终结日期",
        Complex = "是否疑难复杂",
        Others = "其他处罚",
        Confiscated = "没收违法所得（元）",
        NoticeNumber = "告知书文号",
        Notified = "告知书送达日期",
        HearingOffered = "是否告知听证权",
        Statement = "陈述申辩",
        Stated = "陈述申辩日期",
        HearingAsked = "申请听证日期",
        Served = "决定书送达日期",
        Paid = "已缴罚款（元）",
        PaidOn = "缴款日期",
        Applied = "申请强制执行日期";

    private static readonly CaseState[] OfferedStates =
    [
        CaseState.Investigating,
        CaseState.Suspended,
        CaseState.UnderReview,
        CaseState.Notified,
        CaseState.LegalReview,
        CaseState.Collective,
        CaseState.Decided,
        CaseState.Served,
        CaseState.Court,
    ];

    private static readonly (string, CaseState?)[] Steps =
    [
        .. OfferedStates.Select(each => (each.InChinese(), (CaseState?)each)),
        ("已立案", CaseState.Investigating),
        ("调查终结", CaseState.UnderReview),
        ("执行中", CaseState.Served),
        ("执行", CaseState.Served),
    ];

    /// <param name="Extensions">Beijing days on which the time to decide was extended.</param>
    private sealed record Course(CaseState State, IReadOnlyList<DateOnly> Extensions)
    {
        public Suspension? Suspension { get; init; }
        public Report? Report { get; init; }
        public Notice? Notice { get; init; }
        public Defence? Defence { get; init; }
        public Decision? Decision { get; init; }
        public Execution? Execution { get; init; }
    }

    private static TemplateColumn StepColumn =>
        new(Step, "如告知书已制作但尚未送达，请填写案件审查。如已经举行听证，请在原渠道作出决定后按“已作决定”导入。", Required: true, Width: 14)
        {
            Also = ["案件状态", "办理阶段", "阶段", "状态"],
            Offers = [.. OfferedStates.Select(each => each.InChinese())],
        };

    private static IEnumerable<TemplateColumn> ProgressColumns =>
        [
            new(Extended, "延长过办案期限时填写。听证、鉴定等不计入的时间，导入后在案件页登记。", Width: 12),
            new(ExtendedAgain, "经集体讨论再次延长时填写。", Width: 12),
            new(Suspended, "环节是中止调查时必填。", Width: 12),
            new(Reported, "案件审查至集体讨论各环节必填。", Width: 12),
            new(Complex, "填“是”的，须经法制审核和集体讨论。", Choices: Cells.YesNo, Width: 10),
            .. FineColumns("调查终结以后填写：没有决定的填拟罚或告知的数额，已经决定的填决定的数额。"),
            new(Others, "罚款以外的处罚，用顿号隔开。", Width: 20) { Offers = PenaltyKinds.All },
            new(Confiscated, "有时填写。", Width: 16),
            new(NoticeNumber, "事先告知书已经送达时必填。", Width: 24),
            new(Notified, "陈述申辩和申请听证的期限从这天起算。", Width: 12),
            new(HearingOffered, "告知书已经送达、尚未决定时必填。", Choices: Cells.YesNo, Width: 10),
            new(Statement, "告知以后各环节必填：请填写当事人的意见，如未提出，请填“无”。文书据此表述。", Width: 40),
            new(Stated, "有陈述申辩时必填。", Width: 12),
            new(HearingAsked, "申请了听证、尚未举行时填写。", Width: 12),
            new(Number, "已作决定以后各环节必填。", Width: 24),
            new(Decided, "决定书上的日期。", Width: 12),
            new(Served, "缴款、复议和起诉的期限从这天起算。", Width: 12),
            new(Paid, "分多次缴纳的只填第一次，其余导入后在案件页登记。", Width: 14),
            new(PaidOn, "有已缴罚款时必填。", Width: 12),
            new(Applied, "环节是申请强制执行时必填。", Width: 12),
        ];

    private Course ReadProgress(Cells cells, DateOnly? filed)
    {
        var state = cells.Choice(Step, Steps, null);
        if (cells.Optional(Step) is null)
            cells.AddFault(Step, "请填写当前环节。");
        if (state is null)
            return new(default, []);
        if (state is CaseState.Decided or CaseState.Served or CaseState.Court)
            return ReadDecision(cells, state.Value, filed);
        RejectLaterCells(cells, state.Value, Number, Decided, Served, Paid, Applied);
        var progress = new Course(state.Value, ReadExtensions(cells, filed, clockRuns: state != CaseState.Suspended));
        if (state is CaseState.Investigating or CaseState.Suspended)
        {
            RejectLaterCells(cells, state.Value, Reported, Notified);
            return state == CaseState.Suspended && Reader.ReadDay(cells, Suspended, required: true, (Filed, filed)) is { } since
                ? progress with
                {
                    Suspension = new(since, "历史导入，理由见原案卷", ""),
                }
                : progress;
        }
        var (reported, penalty) = (Reader.ReadDay(cells, Reported, required: true, (Filed, filed)), ReadPenalty(cells, noPenalty: false));
        var report = new Report(
            "",
            "见原案卷",
            penalty,
            cells.Flag(Complex),
            PublicInterest: false,
            ExternalReference.Id,
            "历史导入",
            BeijingTime.StartOf(reported ?? Db.Today)
        );
        if (state == CaseState.UnderReview)
            RejectLaterCells(cells, state.Value, Notified);
        else if (state != CaseState.Notified && cells.Optional(Notified) is null)
            cells.AddFault(Notified, "请填写告知书送达日期；如尚未告知，当前环节请填写案件审查。");
        return state == CaseState.UnderReview ? progress with { Report = report } : ReadNotice(cells, progress with { Report = report }, reported);
    }

    private Course ReadNotice(Cells cells, Course progress, DateOnly? reported)
    {
        var (number, received) = (
            ReadPaperNumber(cells, NoticeNumber),
            Reader.ReadDay(cells, Notified, cells.Text(Notified).Length == 0 && progress.State == CaseState.Notified, (Reported, reported))
        );
        if (number.Length == 0)
            cells.AddFault(NoticeNumber, "请填写告知书文号，用于制作决定书。");
        if (cells.AsTyped(HearingOffered).Length == 0)
            cells.AddFault(HearingOffered, "请按告知书填写是或否。");
        var (offered, asked) = (cells.Flag(HearingOffered), Reader.ReadDay(cells, HearingAsked, after: (Notified, received)));
        if (asked is not null && !offered)
            cells.AddFault(HearingAsked, "未告知听证权，但填有申请听证的日期，请核对。");
        var defence = ReadDefence(cells, (Notified, received));
        return progress with
        {
            Notice = new(ExternalReference.Id, progress.Report!.Proposed, offered, $"历史导入：{number}", BeijingTime.StartOf(received ?? Db.Today))
            {
                ReceivedOn = received,
                Number = number,
            },
            Defence = asked is { } day ? (defence ?? new()) with { HearingAskedAt = BeijingTime.StartOf(day) } : defence,
        };
    }

    private Course ReadDecision(Cells cells, CaseState state, DateOnly? filed)
    {
        var decided = Reader.ReadDay(cells, Decided, required: true, (Filed, filed));
        var number = ReadDecisionNumber(cells, decided);
        var noPenalty = number?.Kind == NumberedKind.NoPenalty;
        var penalty = ReadPenalty(cells, noPenalty);
        if (state == CaseState.Decided)
            RejectLaterCells(cells, state, Served, Paid, Applied);
        else if (state == CaseState.Served)
            RejectLaterCells(cells, state, Applied);
        var served = Reader.ReadDay(cells, Served, required: state != CaseState.Decided, (Decided, decided));
        var (paid, applied) = (cells.Number(Paid), Reader.ReadDay(cells, Applied, required: state == CaseState.Court, (Served, served)));
        if (paid < 0 || paid > (penalty.Fine?.Yuan ?? 0))
            cells.AddFault(Paid, "已缴罚款不能是负数，也不能多于罚款；加处罚款请导入后在案件页登记。");
        List<Payment> payments =
            paid > 0 && paid <= penalty.Fine?.Yuan && Reader.ReadDay(cells, PaidOn, required: true, (Served, served)) is { } on
                ? [new(on, new(paid.Value), Money.Zero, "见原案卷", "历史导入", "")]
                : [];
        var currentState = state switch
        {
            CaseState.Decided when noPenalty => CaseState.NoPenalty,
            CaseState.Served when payments.Count > 0 => CaseState.InExecution,
            _ => state,
        };
        var day = decided ?? Db.Today;
        return new(currentState, [])
        {
            Defence = noPenalty ? null : ReadDefence(cells, (Filed, filed)),
            Decision = new(penalty, noPenalty, "", number?.Written ?? "", ExternalReference.Id, day, "", BeijingTime.StartOf(day)) { ReceivedOn = served },
            Execution = payments.Count > 0 || applied is not null ? new(payments) { AppliedToCourtOn = applied } : null,
        };
    }

    // Reports a fault for each filled cell that belongs to a later step, rather than ignoring it: either the step or the cell is wrong.
    private static void RejectLaterCells(Cells cells, CaseState state, params string[] titles)
    {
        foreach (var title in titles.Where(title => cells.Optional(title) is not (null or "0")))
            cells.AddFault(title, $"当前环节是“{state.InChinese()}”，不应有{title}，请核对当前环节。");
    }

    private static Penalty ReadPenalty(Cells cells, bool noPenalty)
    {
        var (fine, kinds, gains) = (
            ReadFine(cells, noPenalty),
            cells.ReadChoices(Others, [.. PenaltyKinds.All.Prepend(PenaltyKinds.Warning).Distinct()]),
            cells.Number(Confiscated)
        );
        if (gains is < 0 or > 10_000_000_000)
            cells.AddFault(Confiscated, "没收的数额不合理，请核对。");
        var confiscated = gains is > 0 and <= 10_000_000_000 ? Money.Of(gains) : null;
        var others = kinds.Where(kind => kind != PenaltyKinds.Warning).Union(confiscated is null ? [] : [PenaltyKinds.Confiscation]);
        var penalty = new Penalty(kinds.Contains(PenaltyKinds.Warning), fine, [.. others]) { Confiscated = confiscated };
        if (penalty.IsNone() != noPenalty)
            cells.AddFault(
                Yuan,
                noPenalty ? "不予处罚决定不应有处罚，请核对文号。" : "请填写罚款金额或其他处罚。如拟不予处罚，当前环节请填写调查取证，在本系统提交调查报告。"
            );
        return penalty;
    }

    // If the case file has no statement, papers say that the party made none. An empty cell is therefore not accepted as meaning "no statement".
    private Defence? ReadDefence(Cells cells, (string, DateOnly?) after)
    {
        if (cells.AsTyped(Statement).Length == 0)
            cells.AddFault(Statement, "请填写当事人的陈述申辩；没有提出的填“无”。");
        if (cells.ReadLines(Statement, 4000) is "" or "无" or "否" or "没有" or "未提出" or "放弃")
            return null;
        var day = Reader.ReadDay(cells, Stated, required: true, after);
        return new() { Statement = cells.Text(Statement), StatedAt = BeijingTime.StartOf(day ?? Db.Today) };
    }

    private List<DateOnly> ReadExtensions(Cells cells, DateOnly? filed, bool clockRuns)
    {
        var first = Reader.ReadDay(cells, Extended, required: cells.Optional(ExtendedAgain) is not null, (Filed, filed));
        List<DateOnly> days = [.. new[] { first, Reader.ReadDay(cells, ExtendedAgain, after: (Extended, first)) }.OfType<DateOnly>()];
        if (filed is not { } from)
            return days;
        var answer = Book.Deadlines.Compute(
            new DeadlineRequest("decision", from) { Extensions = [.. days.Select((day, at) => new ExtensionGrant(at + 1, day))] }
        );
        if (answer is DeadlineAnswer.Refused(var why))
            cells.AddFault(Extended, why.Message);
        else if (clockRuns && answer is DeadlineAnswer.Known(var limit) && limit.End < Db.Today)
            cells.Note(
                Filed,
                $"办案期限已于{BeijingTime.InChinese(limit.End)}届满，导入后显示为逾期。如批准过延期，请填写{Extended}；不计入期限的时间在案件页登记。"
            );
        return days;
    }

    // Starts only the clocks that are still running, each from its actual start date.
    private async Task ResumeCase(CaseWork work, Course progress)
    {
        var caseFile = work.Case;
        (caseFile.State, caseFile.Suspension, caseFile.Report, caseFile.Notice) = (progress.State, progress.Suspension, progress.Report, progress.Notice);
        if (caseFile.Notice is { } made)
            caseFile.Notice = made with { Discussed = discussion.DetermineForNotice(caseFile, made.Penalty, work.Today) };
        (caseFile.Defence, caseFile.Decision, caseFile.Execution) = (progress.Defence, progress.Decision, progress.Execution);
        caseFile.ToldParty |= (progress.Notice?.ReceivedOn ?? progress.Decision?.ReceivedOn) is not null;
        if (progress.Decision is { ReceivedOn: { } served })
            await debts.RecordService(work, served, ExternalReference.Id, progress.Decision.On);
        else if (progress.Decision is { } decision)
            await Start("service", decision.On);
        else
        {
            await work.StartClock("decision", caseFile.FiledOn!.Value);
            foreach (var day in progress.Extensions)
                await work.Clocks.Extend(caseFile.Id, "decision", "历史导入", "理由见原案卷", day, work.Cancellation);
            if (progress.Suspension is { } halted)
                await work.Clocks.Pause(caseFile.Id, "decision", halted.From, "suspension", "中止", work.Cancellation);
            if (progress.Notice is { ReceivedOn: { } receivedOn } notice)
                foreach (var key in notice.HearingOffered ? new[] { "statement", "hearing_request" } : ["statement"])
                    await Start(key, receivedOn);
        }
        var running = await work.Clocks.FindRunning(caseFile.Id, work.Cancellation);
        // A deadline that was overdue before the import is shown as overdue, but triggers no notification.
        foreach (var clock in running.Where(clock => clock.DueOn < work.Today))
            clock.WarnedOn = work.Today;
        caseFile.RecordAction(work.Now, running);
        AddTally(caseFile, [.. running.Where(clock => clock.Key == "decision")]);

        Task Start(string key, DateOnly on) => work.Clocks.Start(caseFile.ClockOwner(), key, on, ExternalReference.Id, lawOn: null, work.Cancellation);
    }
}
