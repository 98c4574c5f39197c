using Qingjian.Cases.Discretion.Lists;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion;

/// <summary>Aids for weighing one violation of a case: the known facts, the grades and items that follow from them, and similar cases.</summary>
internal static class ReadWeighing
{
    /// <param name="Known">The known facts, with look-back periods counted from the day of discovery.</param>
    /// <param name="Proposals">For every table that the case may use.</param>
    /// <param name="Items">The items of the lists of leniency, best fitting first.</param>
    /// <param name="Grounds">Items that were shown to be met.</param>
    internal sealed record Aid(IReadOnlyList<Known> Known, IReadOnlyList<Proposal> Proposals, IReadOnlyList<ItemFit> Items, IReadOnlyList<Ground> Grounds)
    {
        /// <summary>By how much 从轻 has to lower the computed fine; null if the table's limit applies.</summary>
        public FineCut? Cut { get; init; }
    }

    internal sealed record Ground(string Id, string ItemId, string Name, LeniencyKind Kind, string Article, IReadOnlyList<ConditionShown> Conditions);

    /// <summary>The grade that the case file suggests for a factor of a table.</summary>
    internal sealed record Proposal(string TableId, string FactorId, string OptionId, Known By);

    public static void Map(RouteGroupBuilder cases)
    {
        cases.MapGet("/{id}/weighing", Handle).Requires(Permission.ReadCases).WithSummary("裁量参考：已知情节、档次和类案");
        cases.MapGet("/{id}/like", Like).Requires(Permission.ReadCases).WithSummary("查找类案");
    }

    private static async Task<Outcome<Aid>> Handle([ById<MattersDb>] Case caseFile, int? violation, MattersDb db, IWeighing weighing, Rulebook book, CancellationToken ct)
    {
        if (!caseFile.Violation(violation).Try(out var one, out var why))
            return why;
        var (known, tables) = (await weighing.Known(caseFile, one, false, ct), await weighing.Tables(caseFile, one, ct));
        var sinceAct = tables.Any(table => table.LooksBackFromAct) ? await weighing.Known(caseFile, one, true, ct) : known;
        var proposals =
            from table in tables
            from factor in table.Factors
            let found = Known.Grade(factor, table.LooksBackFromAct ? sinceAct : known)
            where found is not null
            select new Proposal(table.Rule.Id, factor.Id, found!.Value.Grade.Id, found.Value.By);
        var grounds = await db.Set<CaseGround>()
            .AsNoTracking()
            .Where(each => each.CaseId == caseFile.Id && each.Violation == one.Number)
            .OrderBy(each => each.At)
            .ToListAsync(ct);
        var shown = grounds.ConvertAll(each => new Ground(each.Id, each.ItemId, each.Name, each.Kind, each.Article, each.Conditions));
        var items = await ItemFit.Of(db, book, caseFile, one, known, ct);
        return new Aid(known, [.. proposals], items, shown) { Cut = CaseGround.CutOf(grounds) };
    }

    private static async Task<Outcome<LikeCases.Found>> Like([ById<MattersDb>] Case caseFile, int? violation, LikeCases like, CancellationToken ct) => caseFile.Violation(violation).Try(out var one, out var why) ? await like.Of(caseFile, one, ct) : why;
}
