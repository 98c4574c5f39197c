using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>A fact of the file that a kind of step can demand.</summary>
internal enum StepNeed
{
    /// <summary>The case has two officers who may both enforce today.</summary>
    Officers,
    DecisionServed,
    MoneyOwed,
    NothingOwed,
    LateFeeOwed,

    /// <summary>The fine itself is paid, and neither a decision nor a demand has claimed the late fee.</summary>
    OnlyUnclaimedFeeOwed,

    /// <summary>The term of the order to rectify is over, if the case has such an order.</summary>
    OrderTermOver,

    /// <summary>The decision or an order demands something other than money, and it is not done.</summary>
    DutyOpen,

    /// <summary>Money or anything else is still to be performed.</summary>
    Unperformed,
    GoodsConfiscated,

    /// <summary>The decision or an order to rectify demands a demolition.</summary>
    DemolitionOrdered,

    /// <summary>A seizure of the case holds goods now.</summary>
    GoodsHeld,

    /// <summary>A revoked decision took a licence, goods or anything else but money.</summary>
    RestitutionOwed,
    DemandRunning,
    DemandOver,
    NotStayed,
    NotWithCourt,

    /// <summary>The party sought neither review nor suit.</summary>
    NeverContested,

    /// <summary>No review or suit runs, and none can be sought any more.</summary>
    ContestOver,
    CourtTimeOpen,
    DeferralGranted,
    PartyIsPerson,
    PartyIsOrganisation,

    /// <summary>The step does not belong to a penalty on the spot.</summary>
    OrdinaryCase,
}

/// <summary>Holds the needs of a kind of step against the file.</summary>
internal sealed class StepNeeds(Debts debts, EnforcementTimes times)
{
    /// <summary>What the file lacks for the first need that it does not meet; null if it meets all.</summary>
    public async Task<string?> FindLack(CaseWork work, IEnumerable<StepNeed> needs)
    {
        foreach (var need in needs)
            if (await FindLack(work, need) is { } lack)
                return lack;
        return null;
    }

    private async Task<string?> FindLack(CaseWork work, StepNeed need)
    {
        var (caseFile, execution) = (work.Case, work.Case.Execution ?? new([]));
        return need switch
        {
            StepNeed.Officers => (await work.Check(CaseRules.Officers.Where(rule => rule != CaseRules.Handler)))?.Message,
            StepNeed.DecisionServed when caseFile.Decision is not { NoPenalty: false, ReceivedOn: not null } => "本案没有已经送达的处罚决定。",
            StepNeed.MoneyOwed when await debts.GetAmountOwed(work) <= Money.Zero => "本案没有尚未缴清的款项。",
            StepNeed.LateFeeOwed when !((await LoadDebt(work))?.LateFee > Money.Zero) => "本案没有尚未缴纳的加处罚款。",
            StepNeed.OnlyUnclaimedFeeOwed => await CheckOnlyUnclaimedFee(work),
            StepNeed.NothingOwed when await debts.GetAmountOwed(work) > Money.Zero => "本案尚有款项未缴清，金钱义务不因标的灭失而免除。",
            StepNeed.OrderTermOver when caseFile.Rectification is { ReinspectedOn: null } order && work.Today <= order.Due =>
                $"责令改正的期限至{BeijingTime.InChinese(order.Due)}，尚未届满。",
            StepNeed.DutyOpen when !OtherDuties.IsAnyOpen(caseFile) => "本案没有尚未履行的责令改正或罚款以外的处罚。",
            StepNeed.Unperformed when !OtherDuties.IsAnyOpen(caseFile) && await debts.GetAmountOwed(work) <= Money.Zero => "本案没有尚未履行的义务。",
            StepNeed.GoodsConfiscated when !OtherDuties.ConfiscatesGoods(caseFile) => "处罚决定没有没收非法财物。",
            StepNeed.DemolitionOrdered when !OrdersDemolition(caseFile) => "处罚决定和责令改正决定都未责令拆除。",
            StepNeed.GoodsHeld when !(await work.SubProcedures()).Any(procedure => procedure.HoldsGoods()) => "本案没有仍在查封、扣押的财物。",
            StepNeed.RestitutionOwed when Restitution.FindOwed(caseFile) is null => "本案没有因处罚决定被撤销而须返还的证件、财物。",
            StepNeed.DemandRunning when execution.DemandedOn is null || await times.IsDemandOver(work) => "本案不在催告期间。",
            StepNeed.DemandOver => await times.CheckDemandOver(work),
            StepNeed.NotStayed => (await work.Check([ResultChanges.NotHeld, EnforcementTimes.NotStayedByContest, EnforcementTimes.NotStayed]))?.Message,
            StepNeed.NotWithCourt when execution.IsWithCourt() => "已经申请人民法院强制执行，应当由法院裁定。请“登记法院裁定”。",
            StepNeed.NeverContested when execution.Contests is [var contest, ..] => $"当事人已经提出{contest.Word}，应当申请人民法院强制执行。",
            StepNeed.ContestOver => await times.CheckContestOver(work),
            StepNeed.CourtTimeOpen => await times.CheckCourtDeadline(work),
            StepNeed.DeferralGranted when execution.Deferral?.Plan is not [_, ..] => "本案未批准延期或分期缴纳。",
            StepNeed.PartyIsPerson when caseFile.Party.CountsAs() != PartyKind.Person && !caseFile.Party.MayBeCitizen() => "当事人不是公民。",
            StepNeed.PartyIsOrganisation when caseFile.Party.CountsAs() == PartyKind.Person => "当事人不是法人或其他组织。",
            StepNeed.OrdinaryCase when caseFile.OnTheSpot => "本事项不适用于当场处罚。",
            _ => null,
        };
    }

    private static bool OrdersDemolition(Case caseFile) =>
        caseFile.Decision?.Penalty.HasKind(PenaltyTerms.Demolition) == true
        || caseFile.Orders().Exists(order => order.Content.Contains("拆除", StringComparison.Ordinal));

    private async Task<string?> CheckOnlyUnclaimedFee(CaseWork work) =>
        await LoadDebt(work) is { } debt && debt.Total > debt.LateFee ? "罚款本身尚未缴清。"
        : work.Case.Execution?.DemandedOn is not null || (await work.ListSteps("late-fee-decision")).Count > 0
            ? "加处罚款已经催告或决定，只能通过执行协议减免。"
        : null;

    private Task<Debt?> LoadDebt(CaseWork work) => work.LoadOnce(() => debts.LoadDebt(work.Case, work.Today, work.Cancellation));
}
