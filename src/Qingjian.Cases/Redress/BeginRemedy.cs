using Qingjian.Cases.Collection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>What the agency is told when a review or suit has been admitted.</summary>
internal interface IRemedyNotice : IRequest
{
    string Body { get; }
    string Number { get; }
    DateOnly AppliedOn { get; }
    DateOnly CopyReceivedOn { get; }
    string Claim { get; }
    IReadOnlyList<string>? FileIds { get; }
    string? LateReason { get; }
}

/// <summary>Begins a review or suit: the late fee is suspended from the day of the application, and the time to answer starts.</summary>
internal abstract class BeginRemedy<TRequest>(CaseServices services, Debts debts, FileStore files) : CaseAction<TRequest>(services)
    where TRequest : IRemedyNotice
{
    protected abstract RemedyKind Kind { get; }

    // The review body or court decides on admission, however long ago the case file was closed.
    protected sealed override bool AfterArchive => true;

    /// <summary>The last day to apply for this remedy (null while unknown), and the article that sets it.</summary>
    protected abstract (DateOnly? Day, string Article) LastDay(Case caseFile, IReadOnlyList<DeadlineInstance> clocks);

    protected virtual bool IsSimplified(TRequest request) => false;

    protected static DateOnly? DueOf(Case caseFile, IReadOnlyList<DeadlineInstance> clocks, string key) =>
        clocks.LastOrDefault(clock => clock.Key == key && clock.PaperId == caseFile.Decision!.PaperId)?.DueOn;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("not-served", "决定已经送达", "", it => it.Case.Decision?.ReceivedOn is null, "本案没有已经送达的决定，不能登记复议、诉讼。") { Hides = true },
            new("remedy-open", "没有正在进行的复议、诉讼", "行政复议法第三十条、行政诉讼法第四十五条", it =>
                CourtWindow.FindRunningContest(it.Case) is { } open ? $"{open.Word}尚未结束，不能同时进行另一项复议或诉讼。请先登记其结果。" : null
            ),
        ];

    protected override Rule<CaseRequest<TRequest>>[] RequestRules =>
        [
            new("remedy-day", "申请日期在决定和前一次复议、诉讼以后，不晚于今天", "", it =>
                (it.Case.Execution?.Contests.Max(each => each.Until) ?? it.Case.Decision!.On) is var earliest
                && (it.Request.AppliedOn < earliest || it.Request.AppliedOn > it.Today)
                    ? $"申请日期不得早于{BeijingTime.InChinese(earliest)}，不得晚于今天。"
                    : null
            )
            {
                Field = "appliedOn",
            },
            new(
                "remedy-day",
                "收到副本的日期在申请之后，不晚于今天",
                "",
                it => it.Request.CopyReceivedOn < it.Request.AppliedOn || it.Request.CopyReceivedOn > it.Today,
                "收到副本的日期不得早于申请日期，不得晚于今天。"
            )
            {
                Field = "copyReceivedOn",
            },
            new("remedy-late", "逾期申请而被受理的，写明理由", "", async it =>
                LastDay(it.Case, await debts.LoadClocks(it.Case, it.Work.Cancellation)) is var (last, article)
                && it.Request.AppliedOn > last
                && string.IsNullOrWhiteSpace(it.Request.LateReason)
                    ? $"{Kind.InChinese()}的期限已于{BeijingTime.InChinese(last!.Value)}届满（{article}）。请核对日期；如确已受理，请填写逾期受理的理由，答复时可提出异议。"
                    : null
            )
            {
                Field = "lateReason",
            },
        ];

    protected sealed override async Task<Refusal?> Execute(CaseWork work, TRequest request)
    {
        var (caseFile, decision) = (work.Case, work.Case.Decision!);
        var late = request.AppliedOn > LastDay(caseFile, await debts.LoadClocks(caseFile, work.Cancellation)).Day;
        if (await files.CheckFileIds(request.FileIds ?? [], work.Cancellation) is { } why)
            return why;
        var remedy = new Remedy
        {
            Kind = Kind,
            OnTheSpot = caseFile.OnTheSpot,
            DecisionPaperId = decision.PaperId,
            DecisionNumber = decision.Number,
            Body = request.Body.Trim(),
            Number = request.Number.Trim(),
            Claim = request.Claim.Trim(),
            AppliedOn = request.AppliedOn,
            CopyReceivedOn = request.CopyReceivedOn,
            Simplified = IsSimplified(request),
            LateReason = late ? request.LateReason!.Trim() : null,
            FileIds = [.. request.FileIds ?? []],
        };
        var line = $"当事人向{remedy.Body}{(Kind == RemedyKind.Review ? "申请" : "提起")}{Kind.InChinese()}（{remedy.Number}）";
        work.Create(remedy, "begin", line);
        var execution = caseFile.Execution ?? new([]);
        caseFile.Execution = execution with { Contests = [.. execution.Contests, new(remedy.Id, Kind.InChinese(), remedy.AppliedOn)] };
        await work.Attach(files, remedy.FileIds);
        foreach (var key in Kind == RemedyKind.Review ? ["review_apply"] : new[] { "litigation", Remedy.SuitAfterReview })
            await work.EndClock(key, "当事人已提出", remedy.AppliedOn);
        await debts.Settle(work);
        work.AddHistory(line);
        return await work.RunAction<Remedy, AwaitAnswer, EmptyRequest>(remedy, new(remedy.Version));
    }
}
