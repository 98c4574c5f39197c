using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Judgement.Deadlines;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>Collects the basis of a daily fine from the original case, and writes it into the case that imposes the fine.</summary>
internal sealed class DailyFineCalculator(MattersDb db, SubProcedureStore procedures, Rulebook book, CaseLaw causes, MeasureLaw law)
{
    /// <summary>Lists the daily-fine cases that arose from a case, oldest first.</summary>
    public Task<List<Case>> ListDailyCases(string originalId, CancellationToken ct) =>
        db.Set<Case>().AsNoTracking().Where(caseFile => caseFile.OriginalId == originalId).OrderBy(caseFile => caseFile.CreatedAt).ToListAsync(ct);

    /// <summary>The rounds of a case with the days that are not charged yet.</summary>
    /// <param name="original">The case of the first fine.</param>
    /// <param name="daily">A daily case whose own days count as not charged.</param>
    /// <param name="stoppedOn">A further day from which the discharge is proven to have ended.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<OrderRound>> LoadRounds(Case original, Case? daily, DateOnly? stoppedOn, CancellationToken ct)
    {
        var orders = original.Orders();
        var ids = orders.Select(order => order.PaperId).ToList();
        var papers = await db.Set<Paper>().AsNoTracking().Where(paper => ids.Contains(paper.Id)).ToDictionaryAsync(paper => paper.Id, ct);
        var dailyCases = await ListDailyCases(original.Id, ct);
        var otherDailyCases = dailyCases.FindAll(caseFile => caseFile.Id != daily?.Id && caseFile.State is not (CaseState.NotFiled or CaseState.FilingRevoked));
        var halts = new List<DateOnly?> { stoppedOn };
        halts.AddRange(otherDailyCases.Select(caseFile => caseFile.Daily!.StoppedOn));
        foreach (var caseFile in dailyCases.Prepend(original))
            halts.AddRange((await procedures.ListForCase(caseFile, ct)).OfType<Restraint>().Select(measure => measure.HaltedOn));
        return DailyDays.Count([.. orders.Select(ToRound)], halts.OfType<DateOnly>());

        OrderRound ToRound(Rectification order) =>
            new(order.PaperId, papers.GetValueOrDefault(order.PaperId)?.Number ?? "", order.ServedOn, ComputeLastDay(order), order.ReinspectedOn, order.Finding)
            {
                UnexpiredTerm = CompleteFromPaper(order).WasFoundWithinTerm() ? order.Due : null,
                ChargedIn = otherDailyCases.Find(caseFile => caseFile.Daily!.Stretches.Any(each => each.PaperId == order.PaperId)) is { } charged
                    ? charged.Number is ""
                        ? "待立案的按日连续处罚案"
                        : charged.Number
                    : null,
            };

        Rectification CompleteFromPaper(Rectification order) =>
            order.AtOnce is null && papers.TryGetValue(order.PaperId, out var paper)
                ? order with
                {
                    AtOnce = OrderTerms.DemandsStop(order.Content, paper),
                }
                : order;
    }

    /// <summary>The violations of a case that can be fined by the day, under the first fine's article or its successor (法典 art 1060).</summary>
    public IEnumerable<Violation> ListLiableViolations(Case original) =>
        original.PunishedViolations(original.Decision?.Penalty).Where(one => AllowsDailyFine(one, one.ActTo) || AllowsDailyFine(one, db.Today));

    // Whether the law in force on a day allows a daily fine for the act.
    private bool AllowsDailyFine(Violation one, DateOnly day)
    {
        if (one.Law is null)
            return causes.ListActDayBases(one) is not [_, ..] all || all.Any(each => each.DailyFine != false);
        var basis = FindBasis(one, day);
        return (basis.DailyFine ?? causes.FindChosenRow(one, db.Today)?.Basis.DailyFine) != false;
    }

    private static Refusal NoDailyFine(Violation one) =>
        Refusal.Of(
            "no-daily-fine",
            $"“{one.CauseName}”不属于可以按日连续处罚的违法排放、倾倒、处置行为（生态环境法典第一千零六十条；法典施行前的，按日连续处罚办法第五条）。"
        );

    /// <summary>Calculates the daily fine from the current rounds of a case, or returns the reason why there is none.</summary>
    /// <param name="violation">Number of the continuing violation; null selects the first for which the law allows a daily fine.</param>
    public async Task<Outcome<DailyFine>> CalculateFine(Case original, int? violation, Case? daily, DateOnly? stoppedOn, CancellationToken ct)
    {
        if (!original.FindViolation(violation ?? ListLiableViolations(original).FirstOrDefault()?.Number).Try(out var one, out var unknown))
            return unknown;
        if (!AllowsDailyFine(one, one.ActTo) && !AllowsDailyFine(one, db.Today))
            return NoDailyFine(one);
        if (original.Orders().Count == 0)
            return Refusal.Of("no-order", "按日连续处罚须先责令改正并送达决定书（按日连续处罚办法第五条、第八条），请先责令改正。");
        if (original.Decision is not { Penalty.Fine: not null } decision)
            return Refusal.Of("no-original-fine", "按日连续处罚须在原罚款决定之后作出（按日连续处罚办法第七条），请先对原违法行为作出罚款决定。");
        if (decision.Penalty.FineFor(one.Number) is not { } perDay)
            return Refusal.Of(
                "no-original-fine",
                $"{decision.Number}未写明{original.ViolationLabel(one.Number)}的罚款数额，无从按日计罚（按日连续处罚办法第十九条）。"
            );
        var rounds = await LoadRounds(original, daily, stoppedOn, ct);
        if (rounds.TrueForAll(round => round.Days == 0))
            return Refusal.Of("no-days", $"没有可计罚的日期。{string.Join("；", rounds.Select(round => round.Working))}。");
        List<DailyStretch> stretches =
        [
            .. rounds
                .Where(round => round.Days > 0)
                .Select(round => new DailyStretch(round.PaperId, round.Number, round.ServedOn!.Value, round.FoundOn!.Value, round.Days)),
        ];
        var last = stretches[^1].To;
        // No day may be fined under a law that did not allow a daily fine for the act.
        if (!AllowsDailyFine(one, stretches[0].From) || !AllowsDailyFine(one, last))
            return NoDailyFine(one);
        var penaltyArticle = FindBasis(one, last).PenaltyLaw;
        var basis = $"{law.On(last).DailyBasisAfter(penaltyArticle)}；环境保护主管部门实施按日连续处罚办法第17条、第19条";
        return new DailyFine(decision.Number, decision.On, perDay, stretches, DailyDays.DescribeCalculation(rounds, perDay), basis, stoppedOn)
        {
            Violation = one.Number,
        }.UnderLocalArticle(daily?.Daily?.LocalArticle);
    }

    /// <summary>Writes the facts, basis, amount and supporting papers into the daily-fine case, so that nobody has to type them.</summary>
    public async Task WriteToCase(CaseWork work, Case original, Case daily, DailyFine fine)
    {
        (daily.Daily, daily.ActFrom, daily.ActTo) = (fine, fine.Stretches[0].From, fine.Stretches[^1].To);
        var violation = original.Violations()[fine.Violation - 1];
        daily.Facts =
            $"因{violation.ShortName()}（{violation.Facts.TrimEnd('。')}），于{PaperWords.Of(fine.OriginalOn)}被处罚款"
            + $"{PaperWords.FormatFigures(fine.PerDay)}元（{fine.OriginalNumber}）。{string.Concat(fine.Stretches.Select(DescribeRefusal))}";
        var candidates = causes.ListCandidates(daily.CauseCode, daily.ActTo, work.Today);
        daily.Law = new(
            FindBasis(violation, daily.ActTo),
            candidates,
            "按日连续处罚沿用原处罚的案由，适用计罚期间终了时施行的法律",
            work.Caller.Name,
            work.Now
        );
        if (daily.Law.Chosen.Key == violation.Law!.Chosen.Key)
            daily.Law = daily.Law with { DutyReason = violation.Law.DutyReason };
        var reason =
            $"拒不改正，按原罚款数额每日{PaperWords.FormatFigures(fine.PerDay)}元计罚，{string.Join("，", fine.Stretches.Select(DescribeSpan))}，共{fine.Days}日";
        daily.Assessment = new("", "", "", ExampleOnly: false, [], fine.Working, fine.Total, "", fine.Total, reason, work.Caller.Name, work.Now);
        daily.EvidenceVersion++;

        var knownOriginIds = await db.Set<CaseEvidence>().Where(one => one.CaseId == daily.Id).Select(one => one.OriginId).ToListAsync(work.Cancellation);
        var papers = fine
            .Stretches.Select(one =>
                (Id: one.PaperId, Name: $"《责令改正违法行为决定书》（{one.Number}）及送达回证", Proves: "已责令改正并送达", On: one.ServedOn)
            )
            .Prepend(
                (Id: original.Decision!.PaperId, Name: $"《行政处罚决定书》（{fine.OriginalNumber}）", Proves: "初次违法行为已受罚款处罚", On: fine.OriginalOn)
            );
        foreach (var (at, paper) in papers.Where(paper => !knownOriginIds.Contains(paper.Id)).Index())
            Exhibits.Add(work, daily, knownOriginIds.Count + at + 1, paper.Name, paper.Proves, paper.On, stored: null, paper.Id);
        var found = await db.Set<CaseEvidence>()
            .AsNoTracking()
            .Where(one => one.CaseId == original.Id && one.Point == ProofPoint.Correction && one.Excluded == null)
            .OrderBy(one => one.Ordinal)
            .ToListAsync(work.Cancellation);
        var lastOrdinal = knownOriginIds.Count + papers.Count(paper => !knownOriginIds.Contains(paper.Id));
        var roundEvidence = found.Where(one => fine.Stretches.Any(days => days.From <= one.TakenOn && one.TakenOn <= days.FoundOn));
        foreach (var piece in roundEvidence.Where(one => !knownOriginIds.Contains(one.OriginId)))
            db.Add(piece.CopyFor(daily.Id, ++lastOrdinal, work.Now, work.Caller.Name));

        string DescribeRefusal(DailyStretch one)
        {
            var order = original.Orders().First(each => each.PaperId == one.PaperId);
            var found = order.Finding == ReinspectionFinding.Refused ? "拒绝、阻挠复查" : "违法行为仍在继续";
            var reported = order.Reports is [.., var report] ? $"{PaperWords.Of(report.On)}报告改正情况，" : "";
            return $"{PaperWords.Of(one.ServedOn)}收到《责令改正违法行为决定书》（{one.Number}），{reported}"
                + $"{PaperWords.Of(one.FoundOn)}复查时{found}：{Passages.WithFullStop(order.FindingNote ?? "")}";
        }

        static string DescribeSpan(DailyStretch one) => $"{PaperWords.Of(one.From)}至{PaperWords.Of(one.To)}计{one.Days}日";
    }

    // A continuing act is judged by the law in force at its end.
    private LawCandidate FindBasis(Violation violation, DateOnly day)
    {
        var first = violation.Law!.Chosen;
        var inForce = causes.ListCandidates(violation.CauseCode, day, day);
        if (inForce.Any(each => each.Key == first.Key))
            return first;
        var actDayCandidates = causes.ListCandidates(violation.CauseCode, violation.ActTo, db.Today);
        var matchingKeys = OldOrLighter
            .ListCounterparts(actDayCandidates.FirstOrDefault(each => each.Key == first.Key) ?? first, actDayCandidates)
            .Select(each => each.Key)
            .ToList();
        var next = inForce.Where(each => matchingKeys.Contains(each.Key)).OrderBy(each => each.Key != violation.Law.Compared);
        return next.Concat(inForce).FirstOrDefault() ?? first;
    }

    // The last day for the re-inspection, under the law in force when the order was issued, as the order's clock counts it. Where the calendar does not reach,
    // the unshifted day is certain to be in time.
    private DateOnly? ComputeLastDay(Rectification order) =>
        order.ServedOn is not { } served
            ? null
            : book.Deadlines.Compute(new DeadlineRequest("daily_reinspection", served) { LawOn = BeijingTime.DayOf(order.IssuedAt) }) switch
            {
                DeadlineAnswer.Known(var deadline) => deadline.End,
                DeadlineAnswer.Open open when order.ReinspectedOn <= open.NotBefore => open.NotBefore,
                _ => null,
            };
}
