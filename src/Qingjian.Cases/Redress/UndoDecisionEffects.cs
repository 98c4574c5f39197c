using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.DecisionStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Redress;

/// <summary>Updates a case whose decision no longer stands, whoever undid it. The decision stays on file in <see cref="Case.Undone"/>.</summary>
internal sealed class UndoDecisionEffects(Debts debts)
{
    private static readonly string[] ClocksOfDecision =
    [
        "service",
        "pay_fine",
        "instalment",
        "review_apply",
        "litigation",
        "demand",
        "court_accept",
        "court_ruling",
    ];

    private static readonly string[] PapersOfDecision = ["DOC25", "DOC28", "AMEND", "AMEND-PAY", "DOC38", "DOC39"];

    /// <summary>Returns the penalty with reduced amounts, or a refusal. Null leaves an amount unchanged; zero removes it.</summary>
    public static Outcome<Penalty> ReducePenalty(Decision decision, Money? fine, Money? confiscated)
    {
        var oldPenalty = decision.Penalty;
        var (newFine, newConfiscated) = (fine ?? oldPenalty.Fine ?? Money.Zero, confiscated ?? oldPenalty.Confiscated ?? Money.Zero);
        if (newFine > (oldPenalty.Fine ?? Money.Zero) || newConfiscated > (oldPenalty.Confiscated ?? Money.Zero))
            return Refusal.OfField(
                "heavier-than-decision",
                "fine",
                "变更不得加重处罚（行政复议法第六十三条、行政诉讼法第七十七条）。确需加重的，应撤销后重新调查、重新告知（行政处罚法第四十四条）。"
            );
        if (
            new[] { newFine, newConfiscated }.Any(amount => amount < Money.Zero || !amount.IsWholeFen)
            || newFine + newConfiscated == (oldPenalty.Fine ?? Money.Zero) + (oldPenalty.Confiscated ?? Money.Zero)
        )
            return Refusal.OfField("not-changed", "fine", "请填写变更后的数额：低于原数额，不小于零，最多两位小数。");
        var other = oldPenalty.Other.Where(kind => kind != PenaltyKinds.Confiscation || newConfiscated > Money.Zero || oldPenalty.Confiscated is null).ToList();
        if (newFine + newConfiscated == Money.Zero && !oldPenalty.Warning && other.Count == 0)
            return Refusal.OfField("nothing-left", "fine", "如变更后不再有任何处罚，请按撤销办理。");
        // A change states only the total. The share of each violation is known only if just one of them was fined.
        var onlyOneFined = oldPenalty.Parts?.Count(part => part.Fine is not null) == 1 && newFine > Money.Zero;
        var parts =
            newFine == (oldPenalty.Fine ?? Money.Zero)
                ? oldPenalty.Parts
                : oldPenalty.Parts?.Select(part => part with { Fine = onlyOneFined && part.Fine is not null ? newFine : null }).ToList();
        return oldPenalty with
        {
            Fine = newFine > Money.Zero ? newFine : null,
            Confiscated = newConfiscated > Money.Zero ? newConfiscated : null,
            Other = other,
            Parts = parts,
        };
    }

    /// <summary>The result of the clocks that end with the decision.</summary>
    public static string FormatClockResult(UndoneDecision undone) => $"决定已{undone.How.InChinese()}";

    /// <summary>The reason on the unserved papers that are voided with it.</summary>
    public static string FormatVoidReason(UndoneDecision undone) => $"{undone.Decision.Number}已{undone.How.InChinese()}";

    /// <summary>Yuan that the party has paid under the decision that stands.</summary>
    public async Task<Money> LoadAmountPaid(CaseWork work) => (await debts.LoadBook(work.Case, work.Cancellation)).BalanceOn(work.Today).Paid;

    /// <summary>Records a decision as unlawful. It stays in force and is still owed; only its publication is withdrawn.</summary>
    public async Task HoldUnlawful(CaseWork work, UndoneDecision undone)
    {
        await RecordUndone(work, undone);
        await debts.Settle(work);
    }

    /// <summary>Revokes the decision. Nothing is owed any more, and payments are to be refunded.</summary>
    public async Task Revoke(CaseWork work, UndoneDecision undone)
    {
        var caseFile = work.Case;
        await EndDecision(work, undone, Money.Zero);
        (caseFile.Decision, caseFile.Execution) = (null, null);
        if (!caseFile.OnTheSpot && caseFile.Undone.Exists(each => each.ClosedOn is not null))
            await work.PublishMatterEnded($"案件{caseFile.Number}的{undone.Decision.Number}不再有效（{undone.How.InChinese()}）");
        await debts.Settle(work);
    }

    /// <summary>Replaces the decision with the given paper. Earlier payments count towards the new amounts, and the accrued late fee is dropped.</summary>
    public async Task Change(CaseWork work, UndoneDecision undone, Penalty penalty, Paper paper)
    {
        var (caseFile, paid) = (work.Case, await LoadAmountPaid(work));
        var (fine, confiscated) = (penalty.Fine ?? Money.Zero, penalty.Confiscated ?? Money.Zero);
        var formerAccount = await EndDecision(work, undone, fine + confiscated);
        var credit = Money.Min(paid, fine + confiscated);
        // Money paid as confiscated gains stays in that category; only the excess of one category moves to the other.
        var confiscatedCredit = Money.Max(
            credit - fine,
            Money.Min(Money.Min(confiscated, credit), formerAccount?.Payments.Sum(each => each.Confiscated) ?? Money.Zero)
        );
        Payment[] credited =
            credit > Money.Zero
                ?
                [
                    new(formerAccount!.EndedOn!.Value, credit - confiscatedCredit, Money.Zero, $"{undone.Decision.Number}已缴", "抵缴", work.Caller.Name)
                    {
                        Confiscated = confiscatedCredit,
                    },
                ]
                : [];
        // The agency's own change can be contested afresh; a change by a review body or court only within the existing time limit.
        caseFile.Execution = new(credited)
        {
            Contests = [.. (caseFile.Execution?.Contests ?? []).Where(each => undone.By != UndoneBy.Agency || each.Until is null)],
        };
        await work.Decide(new(penalty, NoPenalty: false, undone.Reason, paper.Number!, paper.Id, work.Today, work.Caller.Name, work.Now));
        await debts.Settle(work);
    }

    private static async Task RecordUndone(CaseWork work, UndoneDecision undone)
    {
        var (caseFile, decision) = (work.Case, undone.Decision);
        caseFile.Undone =
        [
            .. caseFile.Undone,
            undone with
            {
                Facts = caseFile.AllFacts(),
                Pieces = (await work.LoadEvidence()).Count,
                BasisKey = caseFile.BasisKey(),
            },
        ];
        work.Audit.Publish(
            new CaseDecisionUndone(
                caseFile.Id,
                decision.PaperId,
                decision.Number,
                caseFile.Division,
                undone.On,
                undone.How.InChinese(),
                undone.ByName,
                undone.Ground.InChinese()
            )
        );
    }

    private async Task<FineAccount?> EndDecision(CaseWork work, UndoneDecision undone, Money remains)
    {
        var caseFile = work.Case;
        var account = await debts.LoadAccount(caseFile, work.Cancellation);
        if (account is not null)
        {
            // Payments or refunds may have been made before the agency learnt of the result, so the account ends on the last such day.
            var lastDay = account.Payments.Select(each => each.On).Concat(caseFile.Refunds.Select(each => each.On)).Concat([account.From, undone.On]).Max();
            account = account with { EndedOn = lastDay, Remains = remains };
        }
        await RecordUndone(work, undone with { Account = account, ClosedOn = caseFile.Closing?.On, Archived = caseFile.Closing?.Archived });
        (caseFile.Closing, caseFile.PublishedOn) = (null, null);
        foreach (var clock in await debts.LoadClocks(caseFile, work.Cancellation))
            if (clock.DoneOn is null && (clock.Key == Remedy.SuitAfterReview ? undone.By != UndoneBy.ReviewBody : ClocksOfDecision.Contains(clock.Key)))
                clock.End(undone.On, FormatClockResult(undone), work.Now);
        await work.VoidUnserved(FormatVoidReason(undone), PapersOfDecision);
        return account;
    }
}
