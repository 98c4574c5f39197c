using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Redress;
using Qingjian.Cases.SpotPenalties;

namespace Qingjian.Cases.Corrections;

/// <summary>Corrects entry mistakes in the service of papers and the payments of a case or an on-the-spot penalty. The late fee, the ledger and the execution
/// state are updated to match.</summary>
internal sealed class CorrectCase(CaseServices services, Debts debts)
{
    public async Task<IEnumerable<CorrectedPart>> ListParts(Case caseFile, CancellationToken ct) =>
        [.. await CorrectService.ListParts(services.Db, caseFile, ct), .. CorrectPayment.ListParts(caseFile)];

    // Cash taken on the spot is printed on the decision, so such a penalty has no parts to correct.
    public async Task<IEnumerable<CorrectedPart>> ListParts(SpotPenalty spot, CancellationToken ct) =>
        spot.Cash is null && await services.SpotPenaltyCases.Find(spot.Id, ct) is { } caseFile ? await ListParts(caseFile, ct) : [];

    public Task<Refusal?> Correct(CorrectionContext<Case> correction) => Correct(correction, correction.Entity, isOwed =>
        {
            var caseFile = correction.Entity;
            var changesState =
                caseFile.State == CaseState.Closed
                    ? isOwed && correction.Decide("结案", "款项未缴清，结案的理由不再成立；恢复执行后才能催告、申请强制执行", "撤销结案，恢复执行")
                    : caseFile is { State: CaseState.InExecution, Execution: { Payments.Count: 0, Deferral: null } };
            if (!changesState)
                return Task.FromResult<Refusal?>(null);
            correction.NoteConsequence("案件状态", $"由“{caseFile.State.InChinese()}”改为“{ResumeExecution.StateOf(caseFile).InChinese()}”");
            return correction.Work.RunAction<Case, ResumeExecution, EmptyRequest>(caseFile, new(caseFile.Version));
        });

    public async Task<Refusal?> Correct(CorrectionContext<SpotPenalty> correction)
    {
        if (await services.SpotPenaltyCases.Find(correction.Entity.Id, correction.Work.Cancellation) is not { } caseFile)
            return SpotCases.NoAgency;
        var why = await Correct(correction, caseFile, isOwed =>
        {
            if (isOwed && caseFile.State == CaseState.Closed)
                correction.NoteUnlawful("结案", "结案时罚款未缴清。请通知当事人补缴，并在此处“登记缴款”");
            return Task.FromResult<Refusal?>(null);
        });
        if (why is null)
            await services.SpotPenaltyCases.CopyToPenalty(caseFile, correction.Work.Cancellation);
        return why;
    }

    // The state is changed by the callback, which knows the state machine; its argument says whether money is owed that no court has taken over.
    private async Task<Refusal?> Correct<T>(CorrectionContext<T> correction, Case caseFile, Func<bool, Task<Refusal?>> changeState)
        where T : class, IStateful
    {
        var (work, ct) = (new CaseWork(services, caseFile, correction.Work), correction.Work.Cancellation);
        var (before, payments) = ((await debts.LoadBook(caseFile, ct)).BalanceOn(work.Today), caseFile.Execution?.Payments);
        var received = caseFile.Decision?.ReceivedOn;
        correction.RequireApproval("送达和缴款决定当事人的期限和应缴的数额");
        if ((await correction.Get<CorrectService>().Correct(correction, work) ?? await CorrectPayment.Correct(correction, work, debts)) is { } why)
            return why;
        var clocks = await debts.LoadClocks(caseFile, ct);
        if (caseFile.Decision?.ReceivedOn != received || !ReferenceEquals(payments, caseFile.Execution?.Payments))
        {
            var after = (await debts.LoadBook(caseFile, ct)).BalanceOn(work.Today);
            if (await changeState(after.Outstanding > Money.Zero && caseFile.Execution?.CourtAcceptedOn is null) is { } refusal)
                return refusal;
            // Clocks that were ended as paid are reopened, and are ended again if the amount is still paid.
            var paymentClockIds = (caseFile.Execution?.Deferral?.Plan ?? [])
                .Select(each => each.ClockId)
                .Append(Debts.FindPayClock(caseFile, clocks)?.Id)
                .ToList();
            foreach (
                var clock in clocks.Where(each => paymentClockIds.Contains(each.Id) && each.Result?.StartsWith("已缴清", StringComparison.Ordinal) == true)
            )
                (clock.DoneOn, clock.Result) = (null, null);
            await debts.Settle(work);
            if (caseFile.State == CaseState.Closed)
                await services.Clocks.Close(caseFile.Id, caseFile.Closing?.On ?? work.Today, "已结案", ct);
            (string Name, Money Was, Money Now)[] sums =
            [
                ("已缴", before.Paid, after.Paid),
                ("加处罚款", before.LateFee, after.LateFee),
                ("待缴", before.Outstanding, after.Outstanding),
                ("应退当事人", before.ToRefund, after.ToRefund),
            ];
            foreach (var (name, was, now) in sums.Where(each => each.Was != each.Now))
                correction.NoteConsequence(name, $"截至今天，由 {was} 元改为 {now} 元");
            if (before != after && caseFile.Execution?.DemandPaperId is not null)
                correction.NoteUnchanged("催告书和强制执行申请书", "写的是更正前的数额，请“补正文书”；如已经申请，请书面告知法院");
            if (before != after && caseFile.Refunds.Count > 0)
                correction.NoteUnchanged("已登记的退款", "不变，请核对是否多退");
            correction.NoteConsequence("罚没台账和统计", "按更正后的日期和数额重算");
        }
        caseFile.UpdateDueDates(await services.Clocks.FindRunning(caseFile.Id, ct));
        return null;
    }
}
