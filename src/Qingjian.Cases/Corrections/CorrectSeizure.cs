using Qingjian.Cases.Measures;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Corrections;

/// <summary>Corrects the dates and numbers that were entered on a seizure. Its term is recalculated from the day on which it was carried out.</summary>
internal sealed class CorrectSeizure(MattersDb db, Rulebook book, MeasureLaw law)
{
    public async Task<IEnumerable<CorrectedPart>> ListParts(Seizure procedure, CancellationToken ct)
    {
        if (procedure.InEffectAt is not { } at)
            return [];
        List<CorrectedPart> parts = [new("seized.at", "实施", "开始时间", at)];
        foreach (var clock in await QueryClocks(procedure).AsNoTracking().ToListAsync(ct))
            if (clock.Key == Seizure.Check)
                parts.Add(new($"applied.{clock.Id}", $"{BeijingTime.InChinese(clock.StartOn)}的解除申请", "收到日期", clock.StartOn));
            else if (clock is { Key: Seizure.Claim, DoneOn: { } fetched } && clock.Result?.StartsWith("已领回", StringComparison.Ordinal) == true)
                parts.Add(new($"fetched.{clock.Id}", "公告以后", "领回日期", fetched));
        foreach (var part in procedure.Releases)
            if (part.ReturnedOn is { } returned)
                parts.Add(new($"returned.{part.PaperId}", $"部分解除{part.Number}", "领回日期", returned));
        // After a partial release the list has been split, so its items cannot be corrected.
        foreach (var (line, thing) in procedure.Things.Index().Where(_ => procedure.Releases.Count == 0))
        {
            parts.Add(new($"thing.{line}.quantity", $"清单第{line + 1}项{thing.Name}", "数量", thing.Quantity));
            parts.Add(new($"thing.{line}.seal", $"清单第{line + 1}项{thing.Name}", "封条编号", thing.Seal ?? ""));
        }
        return parts;
    }

    public async Task<Refusal?> Correct(CorrectionContext<Seizure> correction)
    {
        var (procedure, today, redating) = (correction.Entity, correction.Work.Today, new Redating(db, book, correction.NoteConsequence));
        if (procedure.InEffectAt is not { } was)
            return null;
        correction.RequireApproval("查封扣押已经实施");
        var (clocks, at) = (await QueryClocks(procedure).ToListAsync(correction.Work.Cancellation), correction.Part("seized.at", was).ToUniversalTime());
        if (at != was && await CorrectStart(correction, was, at, clocks, redating) is { } why)
            return why;
        foreach (var clock in clocks.Where(each => correction.HasPart($"applied.{each.Id}")))
        {
            var on = correction.Part($"applied.{clock.Id}", clock.StartOn);
            if (on < BeijingTime.DayOf(at) || on > (clock.DoneOn ?? today))
                return Refusal.Of("measure-time", "收到解除申请的日期应在实施之后，不晚于今天和答复日期。");
            if (redating.MoveStart(clock, on) is { } failed)
                return failed;
        }
        foreach (var clock in clocks.Where(each => correction.HasPart($"fetched.{each.Id}")))
        {
            var on = correction.Part($"fetched.{clock.Id}", today);
            if (on < procedure.EndedOn || on > today)
                return HandBack.InvalidDayRefusal;
            redating.MoveEnd(clock, on);
        }
        procedure.Releases = procedure.Releases.ConvertAll(part => part with { ReturnedOn = correction.Part($"returned.{part.PaperId}", part.ReturnedOn) });
        if (procedure.Releases.Exists(part => part.ReturnedOn < part.On || part.ReturnedOn > today))
            return HandBack.InvalidDayRefusal;
        procedure.Things =
        [
            .. procedure.Things.Select(
                (thing, line) =>
                    thing with
                    {
                        Quantity = correction.Part($"thing.{line}.quantity", thing.Quantity),
                        Seal = correction.Part($"thing.{line}.seal", thing.Seal),
                    }
            ),
        ];
        if (at != was || correction.HasPart("thing."))
            correction.NoteUnchanged("决定书、清单和现场笔录", "写的是更正前的内容，请在案件中“补正文书”并送达");
        procedure.RecordActivity(procedure.ActedAt, clocks.Where(clock => clock.DoneOn is null));
        return null;
    }

    /// <summary>Sets the seizure's last day from its recalculated term.</summary>
    public static Task<Refusal?> ApplyTerm(CorrectionContext<Seizure> correction, DeadlineInstance term, MeasureLaw law)
    {
        var (procedure, today) = (correction.Entity, correction.Work.Today);
        (procedure.EndsOn, procedure.WarnOn) = (term.DueOn, term.DueOn?.AddDays(-law.On(today).SeizureWarnDays));
        if (term.DueOn < (procedure.EndedOn ?? today))
            correction.NoteUnlawful(
                "查封扣押的期限",
                $"期限至{term.Shown}，到期未解除（行政强制法第二十八条）{(procedure.EndedOn is null ? "，请立即解除" : "")}"
            );
        else if (procedure.State == SeizureState.Overdue)
        {
            correction.NoteConsequence("状态", "期限尚未届满，不再是“超期应解除”");
            return correction.Work.RunAction<Seizure, ResumeSeizure, EmptyRequest>(procedure, new(procedure.Version));
        }
        return Task.FromResult<Refusal?>(null);
    }

    private IQueryable<DeadlineInstance> QueryClocks(Seizure procedure) =>
        db.Set<DeadlineInstance>().Where(clock => clock.OwnerId == procedure.Id).OrderBy(clock => clock.Position).ThenBy(clock => clock.OpenedAt);

    private async Task<Refusal?> CorrectStart(
        CorrectionContext<Seizure> correction,
        DateTimeOffset was,
        DateTimeOffset at,
        List<DeadlineInstance> clocks,
        Redating redating
    )
    {
        var (procedure, day, term) = (correction.Entity, BeijingTime.DayOf(at), clocks.First(clock => clock.Key == Seizure.Term));
        var foundOn = await db.Set<Case>()
            .Where(caseFile => caseFile.Id == procedure.CaseId)
            .Select(caseFile => caseFile.FoundOn)
            .SingleAsync(correction.Work.Cancellation);
        // The term's clock was opened when the seizure was entered, so the start cannot be later than that.
        if (day < foundOn || at > term.OpenedAt || procedure.Tests.Exists(test => test.From < day))
            return Refusal.Of("measure-time", "实施时间应在发现违法行为之后，不晚于登记实施的时间和检测开始日期。");
        (procedure.InEffectAt, procedure.HaltedOn) = (at, procedure.HaltedOn is null ? null : day);
        if (clocks.Find(clock => clock.Key == Seizure.Backfill) is { } backfill)
        {
            if (redating.MoveStart(backfill, at) is { } why)
                return why;
            if (backfill.DoneOn is { } done && procedure.ApprovedAt is { } approved)
                Redating.RecordEnd(backfill, done, approved);
        }
        if (OnSite.IsBeforeApproval(at, procedure.ApprovedAt) && !OnSite.IsBeforeApproval(was, procedure.ApprovedAt))
            correction.NoteUnlawful("审批", "实施早于负责人批准，仅限情况紧急时（行政强制法第十九条）。请在理由中说明当时的情况");
        if (procedure.HaltedOn is not null && day != BeijingTime.DayOf(was))
            correction.NoteConsequence("停止排污的日期", $"改为{BeijingTime.InChinese(day)}；如有按日连续处罚，请在该案“重新计罚”");
        return redating.MoveStart(term, day) ?? await ApplyTerm(correction, term, law);
    }
}
