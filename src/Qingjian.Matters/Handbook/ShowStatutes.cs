using Qingjian.Matters.Handbook.Loading;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Matters.Handbook;

/// <summary>法规全文: which laws are loaded, which are missing, and the text of a single law.</summary>
internal static class ShowStatutes
{
    /// <param name="Waiting">The number of texts waiting for a second person to confirm them.</param>
    /// <param name="Refused">Why the caller's post may not import texts, and who may; null if its jurisdiction is wide enough.</param>
    /// <param name="LargestFile">Bytes.</param>
    internal sealed record Shelf(IReadOnlyList<Held> Laws, CatalogueCheck Check, int Waiting, string? Refused, int LargestFile);

    /// <summary>One version of a law.</summary>
    internal sealed record Held(string Name, string Title, DateOnly InForceFrom, DateOnly? InForceUntil, bool Whole, int Articles);

    public static async Task<Ok<Shelf>> All(
        Statutes statutes,
        LastCatalogueCheck check,
        Rulebook book,
        MattersDb db,
        IInstallationArea area,
        CancellationToken ct
    ) =>
        TypedResults.Ok(
            new Shelf(
                [.. statutes.All.Select(text => new Held(text.Id, text.Title, text.InForceFrom, text.InForceUntil, text.Whole, text.Articles.Count))],
                check.Of(book.Causes(db.Today), db.Today),
                await Waiting(db, ct),
                (await area.NotForStatutes(ct))?.Message,
                StatuteFile.Largest
            )
        );

    /// <param name="day">Selects the version in force on this day; the latest unless given.</param>
    public static Outcome<Statute> One(string? law, DateOnly? day, Statutes statutes) =>
        statutes.Versions(law ?? "").LastOrDefault(each => day is null || each.HoldsOn(day.Value)) is { } text ? text : Refusal.NotFound;

    public static Task<int> Waiting(MattersDb db, CancellationToken ct) =>
        db.Set<StatuteText>().CountAsync(each => each.State == StatuteTextState.Drafted, ct);
}

/// <summary>For the opening guide: the laws that the catalogue cites but whose text is missing. Missing text does not block any case.</summary>
internal sealed class StatutesOpening(MattersDb db, LastCatalogueCheck last, Rulebook book) : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var (check, waiting) = (last.Of(book.Causes(db.Today), db.Today), await ShowStatutes.Waiting(db, ct));
        var lacks = new List<OpeningLack>();
        if (check.Missing.Count > 0)
            lacks.Add(
                new(
                    $"案由库引用的{check.Missing.Count}部法规还缺原文",
                    $"导入之前，文书只写条款号，不引原文。还缺：{string.Join('、', check.Missing.Select(law => law.Name))}。",
                    "导入法规",
                    "/statutes",
                    Permission.ConfirmRules
                )
            );
        if (waiting > 0)
            lacks.Add(
                new($"{waiting}份法规文本在等第二人核对", "另一人核对并启用之后才能引用。", "核对并启用", "/statute-texts?state=drafted", Permission.ConfirmRules)
            );
        if (check.Differences.Count > 0)
            lacks.Add(
                new($"案由库有{check.Differences.Count}处与原文不一致", "请改正案由，或者更正导入的文本。", "查看不一致之处", "/statutes", Permission.ConfirmRules)
            );
        return [new(OpeningStep.Law, lacks.Count == 0 ? 1 : 0, 1, "项", "", "/local-rules", Permission.ConfirmRules, lacks)];
    }
}
