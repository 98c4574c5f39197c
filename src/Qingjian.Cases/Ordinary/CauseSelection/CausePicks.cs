using Qingjian.Cases.Ordinary.Law;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.CauseSelection;

/// <summary>A request that names a cause as the picker gives it.</summary>
internal interface IPicksCause
{
    /// <summary>The row of the cause, where it has several items: V040/code/plan.</summary>
    string? CauseKey { get; }

    /// <summary>With the code <see cref="CauseSelection.TypedBasis.Code"/>; null leaves what was typed before.</summary>
    TypedBasis? TypedBasis { get; }
}

/// <summary>Applies the picked or typed cause to a violation, and the resulting title to its case.</summary>
internal sealed class CausePicks(MattersDb db, Rulebook book, CaseLaw law, Statutes statutes)
{
    /// <summary>The violation with the name and title of its cause, or why it cannot have that cause.</summary>
    /// <param name="one">The violation with the requested code and dates, and everything else unchanged.</param>
    public Outcome<Violation> ApplyCause(Violation one, IPicksCause pick, string division)
    {
        var wasTyped = one.Law?.Chosen.Code == TypedBasis.Code;
        if (one.IsTyped())
            return pick.TypedBasis is { } typed ? ApplyTypedBasis(one, typed)
                : wasTyped ? one
                : Refusal.OfField("typed-basis", "typedBasis.name", "如自填依据，请填写违法行为的名称、违反的条款、处罚的条款和幅度。");
        if (law.FindCauseOrSuccessor(one.CauseCode, one.ActTo) is not { } cause)
            return Refusal.OfField(
                "no-cause",
                "causeCode",
                book.Causes(one.ActTo).ListRows(one.CauseCode).Where(row => row.ValidFrom > one.ActTo).Min(row => row.ValidFrom) is { } first
                    ? $"目录中该案由的罚则自{BeijingTime.InChinese(first)}起施行，不能用于此前终了的行为。请核对行为的终了日；如行为时另有条款处罚，请改用相应案由或自填依据。"
                    : "该违法行为在行为发生日没有对应的目录条目，请重新选择案由。"
            );
        var localRows = book.Causes(one.ActTo).ForDivision(division).ListRows(cause.Code).Where(each => each.HoldsOn(one.ActTo)).ToList();
        if (localRows.Count == 0)
            return Refusal.OfField("no-cause", "causeCode", "该案由依据的地方法规不适用于本案所在地，请重新选择案由。");
        if (law.CheckAnyRowApplies(localRows, one.ActTo) is { } stopped)
            return Refusal.OfField(stopped.Code, "causeCode", stopped.Message);
        var row = localRows.Find(each => each.Key == (pick.CauseKey ?? one.CauseKey));
        if (row is null && pick.CauseKey is not null)
            return Refusal.OfField("no-cause", "causeCode", "所选的情形在行为终了日不适用，请重新选择案由。");
        // An item other than that of the chosen basis means a different act.
        var resetBasis = wasTyped || (row is not null && row.Key != one.CauseKey && one.Law is { } basis && basis.Chosen.Item != row.Item);
        one = one with { CauseCode = cause.Code, CauseName = cause.Name, CauseKey = row?.Key };
        if (resetBasis)
            one = one with { Law = null, Assessment = null };
        return one with { Title = law.ComposeTitle(one, db.Today) };
    }

    private Outcome<Violation> ApplyTypedBasis(Violation one, TypedBasis typed)
    {
        if (!typed.Read(one.ActTo, book.Causes(db.Today), statutes).Try(out var chosen, out var why))
            return why;
        if (law.CheckTexts(chosen, one.ActTo, db.Today) is { } stopped)
            return Refusal.OfField(stopped.Code, "typedBasis.penalty", stopped.Message);
        var basis = new LawChoice(chosen, [chosen], "案由目录中没有适用的条目，由承办人对照原文填写。", db.Caller.Name, db.Now);
        var keepsAssessment = one.Law?.Chosen.Code == TypedBasis.Code && one.Law.Range() == basis.Range();
        return one with { CauseName = chosen.Name, CauseKey = null, Title = chosen.Name, Law = basis, Assessment = keepsAssessment ? one.Assessment : null };
    }
}

/// <summary>Derives the titles of cases and violations from their legal basis.</summary>
internal static class CaseTitles
{
    /// <summary>Gives a title to each violation that has none. The title of the case does not change.</summary>
    public static void FillMissingTitles(this Case caseFile, CaseLaw law, DateOnly today)
    {
        foreach (var one in caseFile.Violations().Where(one => one.Title is null))
            caseFile.SetViolation(one with { Title = law.ComposeTitle(one, today) });
    }

    /// <summary>Retitles the case after a basis was chosen. The same item on the same days is one act, so a duplicate is refused.</summary>
    public static Refusal? RetitleFromBasis(this Case caseFile, int number, CaseLaw law, DateOnly today)
    {
        var one = caseFile.Violations()[number - 1] with { CauseKey = null };
        if (caseFile.Violations().FirstOrDefault(other => other.Number != number && other.IsSameAct(one)) is { } duplicate)
            return Refusal.OfField("act-twice", "key", $"{duplicate.Ordinal()}已是这些日期的同一违法行为，不得给予两次以上罚款（行政处罚法第二十九条）。");
        caseFile.SetViolation(one with { Title = law.ComposeTitle(one, today) });
        caseFile.Retitle();
        return null;
    }
}
