using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Holds the grounds of leniency against the file as it stands now, and enters those that follow from the party's age.</summary>
internal sealed class GroundsOnFile(IDiscretionServices weighing)
{
    public const string Condition = "案卷的记载不与不予处罚、从轻或减轻处罚的条件相反",
        Article = "行政处罚法第三十条至第三十三条";

    private static readonly string[] ItemsThatNeedCorrection = ["minor", "first-offence"];

    /// <summary>A ground may have been established before the re-inspection, or before the party was corrected.</summary>
    public Rule<Proposal> StillHold => new("ground-contradicted", Condition, Article, CheckApplied);

    /// <summary>Says how the file contradicts an item, without a full stop; null if it does not.</summary>
    public async Task<string?> FindContradiction(CaseWork work, Violation one, string itemId)
    {
        if (await weighing.FindItem(work.Case, one, itemId, work.Cancellation) is not { } item)
            return Liability.IsPersonal(itemId) ? "年龄和精神状况的情形只适用于自然人" : null;
        return item.Contradiction
            ?? (
                NeedsCorrection(itemId) && work.Case.HasDefiedOrder()
                    ? $"不符合{item.Article}的条件“及时改正”：责令改正后曾有一次复查时没有改正或拒绝复查"
                    : null
            );
    }

    /// <summary>Whether an item of the statute has the condition 及时改正.</summary>
    public static bool NeedsCorrection(string itemId) => ItemsThatNeedCorrection.Contains(itemId);

    /// <summary>Builds the ground for an item of the statute, without storing it.</summary>
    /// <param name="kind">The consequence, where the item allows several.</param>
    public async Task<CaseGround> Build(CaseWork work, Violation one, string itemId, LeniencyKind? kind = null)
    {
        var item = (await weighing.FindItem(work.Case, one, itemId, work.Cancellation))!;
        return new()
        {
            Id = NewId.Make(),
            CaseId = work.Case.Id,
            Violation = one.Number,
            Division = work.Case.Division,
            ItemId = item.Id,
            Name = item.Name,
            Kind = kind ?? item.Kind,
            Article = item.Article,
            Conditions = item.Conditions,
            ByName = work.Caller.Name,
            At = work.Now,
        };
    }

    /// <summary>Returns the grounds of the case, after entering the pardon for each act of a child.</summary>
    public async Task<List<CaseGround>> EnterChildPardons(CaseWork work)
    {
        var grounds = await CaseGround.ListGrounds(work);
        foreach (var one in work.Case.Violations().Where(one => work.Case.Party.IsChildOn(one.ActTo)))
            if (!grounds.Exists(each => each.Violation == one.Number && each.ItemId == Liability.Child))
                grounds.Add(work.Db.Add(await Build(work, one, Liability.Child)).Entity);
        return grounds;
    }

    /// <summary>Returns the grounds of a violation, after entering the reduction for a minor with the consequence that the officer chose.</summary>
    public async Task<List<CaseGround>> EnterYouthReduction(CaseWork work, Violation one, AdjustmentKind adjustment)
    {
        var grounds = await CaseGround.ListGrounds(work, one);
        if (!work.Case.Party.IsMinorOn(one.ActTo) || work.Case.Party.IsChildOn(one.ActTo))
            return grounds;
        work.Db.RemoveRange(grounds.Where(each => each.ItemId == Liability.Youth));
        var kind = adjustment == AdjustmentKind.Mitigated ? LeniencyKind.Mitigated : LeniencyKind.Lighter;
        return [.. grounds.Where(each => each.ItemId != Liability.Youth), work.Db.Add(await Build(work, one, Liability.Youth, kind)).Entity];
    }

    private async Task<string?> CheckApplied(Proposal it)
    {
        foreach (var ground in await CaseGround.ListGrounds(it.Work))
        {
            var isApplied = ground.IsPardon() ? it.Penalty.IsNone() || it.Penalty.PardonOf(ground.Violation) is not null : Liability.IsPersonal(ground.ItemId);
            if (isApplied && await FindContradiction(it.Work, it.Case.Violations()[ground.Violation - 1], ground.ItemId) is { } contradiction)
                return it.Case.PrefixViolation(
                    ground.Violation,
                    $"已认定的“{ground.Name}”与案卷不符，{contradiction}。请撤回该清单事项；如调查报告已经提交，须先“退回补充调查”。"
                );
        }
        return null;
    }
}
