using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Adds to the goal of a case what has changed without an action on the case: the law, the table, the results of its samples, its
/// officers and the time to apply to the court.</summary>
internal sealed class ChangedGoal(MattersDb db, CaseLaw law, IDiscretionServices weighing, CaseServices services, ICrimeHints hints)
{
    /// <summary>The goal as it stands today.</summary>
    public async Task<CaseGoal?> UpdateGoal(Case caseFile, CaseGoal? goal, CancellationToken ct)
    {
        // Before the decision, the usual goal already lacks the referral.
        var referral = ResultChanges.HeadStates.Contains(caseFile.State) ? ResultStep.FindReferral(caseFile) : null;
        if ((ResultStep.FindReview(caseFile) ?? referral) is { } step)
            return new CaseGoal(step.Act, step.Word, step.Approver?.Name ?? "承办人", []) { Why = step.Why }.WithCrimeHint(
                await hints.FindOpenHint(caseFile, ct),
                caseFile,
                db.Caller.PersonId
            );
        if (goal is null)
            return goal;
        if (!caseFile.CanChooseBasis() && law.CheckOutdated(caseFile, db.Today) is { } outdated)
            goal = new("returnToInvestigation", "退回补充调查", ChangedLaw.GetReturningRole(caseFile.State).Name, []) { Why = outdated.Message };
        var warning = goal.Warning;
        if (await weighing.FindUnusedTable(caseFile, ct) is { Rule: var rule })
            warning +=
                $"{BeijingTime.InChinese(rule.InForceFrom)}起施行的《{rule.Title}》现在适用于本案，罚款尚未按其计算。"
                + "请对照核对；如按其计算较轻，请在调查阶段重新裁量。";
        if (caseFile is { CourtBy: { } courtDeadline, State: CaseState.Served or CaseState.InExecution or CaseState.Demanded } && courtDeadline < db.Today)
            warning =
                $"申请强制执行的期限已于{BeijingTime.InChinese(courtDeadline)}届满（行政强制法第五十三条）。请报告局领导和法制机构，并继续催缴。{warning}";
        if (goal.Act == "decide" && caseFile.LegalReviewStands() && await Doubts.FindUnreviewed(db, caseFile, ct) is { } doubt)
        {
            var repeatLack =
                caseFile.State == CaseState.LegalReview
                    ? new Lack("再次法制审核", "passLegalReview", "法制审核人员")
                    : new("再次提请法制审核", "submitToLegalReview", "承办人");
            goal = goal with { Lacks = [.. goal.Lacks, repeatLack with { Why = doubt }] };
        }
        var leavers = await ListLeaverLacks(caseFile, ct);
        return goal with { Warning = warning, Lacks = [.. leavers, .. ListBasisLacks(caseFile), .. goal.Lacks] };
    }

    private IEnumerable<Lack> ListBasisLacks(Case caseFile)
    {
        foreach (var one in caseFile.CanChooseBasis() ? caseFile.Violations() : [])
        {
            var repeatLack = new Lack(caseFile.PrefixViolation(one.Number, "重新选定法律依据"), "chooseBasis", "承办人") { Violation = one.Number };
            var compared = one.Assessment is null ? null : law.CompareLaws(caseFile, one, db.Today);
            if (law.CheckOutdated(caseFile, one, db.Today) is { } why)
                yield return repeatLack with
                {
                    Why = why.Message,
                };
            else if (compared is { OtherIsLighter: true })
                yield return new(caseFile.PrefixViolation(one.Number, "改选应当适用的法律"), Act: null, "承办人")
                {
                    Why = compared.Said,
                    Path = $"/cases/{caseFile.Id}/law?violation={one.Number}",
                };
            else if (compared?.Only is { } only && one.Law!.Within != only)
                yield return repeatLack with
                {
                    What = caseFile.PrefixViolation(one.Number, "写明本案属于旧法处罚的情形"),
                    Why = $"行为时的条款只处罚“{only}”的情形。",
                };
            else if (compared is { NeedsReason: true } && one.Law!.OldLawReason is null)
                yield return repeatLack with
                {
                    What = caseFile.PrefixViolation(one.Number, "写明适用所选法律的理由"),
                    Why = compared.Said,
                };
        }
    }

    private async Task<List<Lack>> ListLeaverLacks(Case caseFile, CancellationToken ct)
    {
        var lacks = new List<Lack>();
        foreach (var officer in caseFile.Investigators)
            if (CaseStateMachine.Underway.Contains(caseFile.State) && await services.IsLeaving(officer.PersonId, caseFile.Division, ct))
                lacks.Add(new($"更换承办人{officer.Name}", "replaceOfficer", "局领导") { Why = "已经或即将离岗。", PersonId = officer.PersonId });
        return lacks;
    }
}
