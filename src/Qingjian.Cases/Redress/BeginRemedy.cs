using Qingjian.Cases.Collection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Redress;

/// <summary>What the agency is told when a review or suit has been admitted.</summary>
internal interface IRemedyNotice : IAsk
{
    string Body { get; }
    string Number { get; }
    DateOnly AppliedOn { get; }
    DateOnly CopyReceivedOn { get; }
    string Claim { get; }
    IReadOnlyList<string>? FileIds { get; }
    string? LateReason { get; }
}

/// <summary>A review or suit begins: the late fee stands still from the day of the application, and the time to answer runs.</summary>
internal abstract class BeginRemedy<TAsk>(CaseOffice office, Debts debts, FileStore files) : ActOnCase<TAsk>(office)
    where TAsk : IRemedyNotice
{
    protected abstract RemedyKind Kind { get; }

    // Whether it is admitted is for the review body or court to say, however long ago the file was closed.
    protected sealed override bool AfterArchive => true;

    /// <summary>Last day to seek it, null while it is not known, and the article that says so.</summary>
    protected abstract (DateOnly? Day, string Article) LastDay(Case file, IReadOnlyList<DeadlineInstance> clocks);

    protected virtual bool Simplified(TAsk request) => false;

    protected static DateOnly? DueOf(Case file, IReadOnlyList<DeadlineInstance> clocks, string key) =>
        clocks.LastOrDefault(clock => clock.Key == key && clock.PaperId == file.Decision!.PaperId)?.DueOn;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Decision?.ReceivedOn is not null);

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Case.Decision?.ReceivedOn is null ? Refusal.Of("not-served", "本案没有已经送达的决定，不能登记复议、诉讼。")
            : CourtWindow.Running(work.Case) is { } open
                ? Refusal.Of(
                    "remedy-open",
                    $"{open.Word}尚未结束，不能同时进行另一项复议或者诉讼（行政复议法第三十条、行政诉讼法第四十五条）。请先登记它的结果。"
                )
            : null
        );

    protected sealed override async Task<Refusal?> Do(CaseWork work, TAsk request)
    {
        var (file, decision) = (work.Case, work.Case.Decision!);
        var earliest = file.Execution?.Contests.Max(each => each.Until) ?? decision.On;
        if (request.AppliedOn < earliest || request.AppliedOn > work.Today)
            return Refusal.OfField("remedy-day", "appliedOn", $"申请日期应在{BeijingTime.InChinese(earliest)}以后、今天之前。");
        if (request.CopyReceivedOn < request.AppliedOn || request.CopyReceivedOn > work.Today)
            return Refusal.OfField("remedy-day", "copyReceivedOn", "收到副本的日期应在申请之后、今天之前。");
        var (last, article) = LastDay(file, await debts.ClocksOf(file, work.Stop));
        var late = request.AppliedOn > last;
        if (late && string.IsNullOrWhiteSpace(request.LateReason))
            return Refusal.OfField(
                "remedy-late",
                "lateReason",
                $"{Kind.InChinese()}的期限已于{BeijingTime.InChinese(last!.Value)}届满（{article}）。请核对日期；确已受理的，写明逾期受理的理由，答复时可以提出异议。"
            );
        if (await files.Lacking(request.FileIds ?? [], work.Stop) is { } why)
            return why;
        var remedy = new Remedy
        {
            Kind = Kind,
            OnTheSpot = file.OnTheSpot,
            DecisionPaperId = decision.PaperId,
            DecisionNumber = decision.Number,
            Body = request.Body.Trim(),
            Number = request.Number.Trim(),
            Claim = request.Claim.Trim(),
            AppliedOn = request.AppliedOn,
            CopyReceivedOn = request.CopyReceivedOn,
            Simplified = Simplified(request),
            LateReason = late ? request.LateReason!.Trim() : null,
            FileIds = [.. request.FileIds ?? []],
        };
        var line = $"当事人向{remedy.Body}{(Kind == RemedyKind.Review ? "申请" : "提起")}{Kind.InChinese()}（{remedy.Number}）";
        work.Begins(remedy, "begin", line);
        var execution = file.Execution ?? new([]);
        file.Execution = execution with { Contests = [.. execution.Contests, new(remedy.Id, Kind.InChinese(), remedy.AppliedOn)] };
        await work.Attach(files, remedy.FileIds);
        foreach (var key in Kind == RemedyKind.Review ? ["review_apply"] : new[] { "litigation", Remedy.SuitAfterReview })
            await work.End(key, "当事人已提出", remedy.AppliedOn);
        await debts.Settle(work);
        work.Say(line);
        return await work.Along<Remedy, AwaitAnswer, Plain>(remedy, new(remedy.Version));
    }
}
