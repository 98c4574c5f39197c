using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Measured;

namespace Qingjian.Cases.Ordinary.Prefill;

/// <summary>The facts of a case's course that fill its forms.</summary>
internal enum CaseFact
{
    /// <summary>The property of the field's name, of the violation whose number is the form's part, or else of the first.</summary>
    Violation,

    /// <summary>The facts of all violations as one text.</summary>
    AllFacts,
    FilingReason,

    /// <summary>True if cases against responsible persons were proposed with this case.</summary>
    HasResponsiblePersons,
    LeavingOfficer,
    LeavingReason,
    ExtensionReason,
    NotifiedFine,

    /// <summary>Today, if the decision was made today.</summary>
    PaymentDay,
    FineOwed,
    LateFeeOwed,
    GainsOwed,
    Court,
    ClosingGround,

    /// <summary>The corrected results that leave no exceedance for the decision.</summary>
    Disproof,
}

internal sealed class CourseFactSource(CaseServices services, Debts debts) : CaseFactSource<CaseFact>(services)
{
    protected override async Task<KnownValue?> Find(CaseFact fact, Case caseFile, OpenedForm form) =>
        fact switch
        {
            CaseFact.Violation => KnownValue.Of(form.ReadFieldOf(FindViolation(caseFile, form.Part)), "取自本案现有的案情"),
            CaseFact.AllFacts => KnownValue.Of(CaseViolations.FactsOf([.. caseFile.Violations()]), "取自本案的违法事实，请按需要删改"),
            CaseFact.FilingReason => KnownValue.Of(caseFile.Filing.Reason, "取自上次提请立案的内容"),
            CaseFact.HasResponsiblePersons => KnownValue.Of(caseFile.Linked.Count > 0, "承办人一并提请了对责任人员立案"),
            CaseFact.LeavingOfficer => KnownValue.Of((await FindLeavingOfficer(caseFile, form))?.PersonId, "人员名录显示其已经或即将离岗"),
            CaseFact.LeavingReason => await FindLeavingOfficer(caseFile, form) is { } officer ? KnownValue.Of($"{officer.Name}离岗。", "取自人员名录") : null,
            CaseFact.ExtensionReason => caseFile.Extension is { Open: true } request
                ? KnownValue.Of(request.Reason, KnownValue.DescribeOrigin($"{request.ByName}的延期申请", request.On))
                : null,
            CaseFact.NotifiedFine => caseFile.Notice is { } notice ? KnownValue.Of(notice.Penalty.Fine, "取自事先告知书", $"/papers/{notice.PaperId}") : null,
            CaseFact.PaymentDay => form.FindOnlyPossibleDay(caseFile.FirstDecision()?.On, "决定今天作出"),
            CaseFact.FineOwed => KnownValue.Of((await LoadDebt(caseFile, form))?.Expected, "取自罚款台账：本期应缴的罚款"),
            CaseFact.LateFeeOwed => KnownValue.Of((await LoadDebt(caseFile, form))?.LateFee, "取自罚款台账：算至今天，如此前已缴款，请按票据修改"),
            CaseFact.GainsOwed => KnownValue.Of((await LoadDebt(caseFile, form))?.Confiscated, "取自罚款台账：尚未缴纳的违法所得"),
            CaseFact.Court => KnownValue.Of(caseFile.Agency.Court, "取自本机关的登记信息"),
            CaseFact.ClosingGround => KnownValue.Of(await FindClosingGround(caseFile, form), "按本案的执行情况选定"),
            CaseFact.Disproof => KnownValue.Of(caseFile.FindDecisionDisproof()?.Describe(), "取自更正后的监测结果"),
            _ => throw new ArgumentOutOfRangeException(nameof(fact)),
        };

    private static Violation? FindViolation(Case caseFile, string? number) =>
        caseFile.Violations().FirstOrDefault(one => one.Number.ToString(CultureInfo.InvariantCulture) == (number ?? "1"));

    private async Task<Officers.CaseRole?> FindLeavingOfficer(Case caseFile, OpenedForm form)
    {
        foreach (var officer in caseFile.Investigators)
            if (await Services.IsLeaving(officer.PersonId, caseFile.Division, form.Cancellation))
                return officer;
        return null;
    }

    private Task<Debt?> LoadDebt(Case caseFile, OpenedForm form) => form.LoadOnce(() => debts.LoadDebt(caseFile, form.Today, form.Cancellation));

    private async Task<string?> FindClosingGround(Case caseFile, OpenedForm form)
    {
        var balance = (await debts.LoadBook(caseFile, form.Cancellation)).BalanceOn(form.Today);
        var procedures = await Services.Tracks.ListForCase(caseFile, form.Cancellation);
        return ClosingGrounds.ListFittingGrounds(caseFile, balance, procedures) is [var first, ..] ? first : null;
    }
}
