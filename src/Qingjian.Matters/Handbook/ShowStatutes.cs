using Qingjian.Matters.Handbook.Loading;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Matters.Handbook;

/// <summary>法规全文: which laws are loaded, which are missing, and the text of a single law.</summary>
internal static class ShowStatutes
{
    /// <param name="Waiting">The number of texts waiting for a second person to confirm them.</param>
    /// <param name="Refused">Why the caller's post may not import texts, and who may; null if its jurisdiction is wide enough.</param>
    /// <param name="LargestFile">Bytes.</param>
    internal sealed record StatuteOverview(IReadOnlyList<LoadedVersion> Laws, CatalogueCheck Check, int Waiting, string? Refused, int LargestFile);

    /// <summary>One version of a law.</summary>
    internal sealed record LoadedVersion(string Name, string Title, DateOnly InForceFrom, DateOnly? InForceUntil, bool Whole, int Articles);

    public static async Task<Ok<StatuteOverview>> ShowOverview(
        Statutes statutes,
        LastCatalogueCheck check,
        Rulebook book,
        MattersDb db,
        IInstallationArea area,
        CancellationToken ct
    ) =>
        TypedResults.Ok(
            new StatuteOverview(
                [.. statutes.All.Select(text => new LoadedVersion(text.Id, text.Title, text.InForceFrom, text.InForceUntil, text.Whole, text.Articles.Count))],
                check.GetOrCompute(book.Causes(db.Today), db.Today),
                await CountDrafts(db, ct),
                (await area.CheckMayEditStatutes(ct))?.Message,
                StatuteFile.MaxBytes
            )
        );

    /// <param name="day">Selects the version in force on this day; the latest unless given.</param>
    public static Outcome<Statute> ShowText(string? law, DateOnly? day, Statutes statutes) =>
        statutes.Versions(law ?? "").LastOrDefault(each => day is null || each.HoldsOn(day.Value)) is { } text ? text : Refusal.NotFound;

    public static Task<int> CountDrafts(MattersDb db, CancellationToken ct) =>
        db.Set<StatuteText>().CountAsync(each => each.State == StatuteTextState.Drafted, ct);
}

/// <summary>For the opening guide: the laws that the catalogue cites but whose text is missing. Missing text does not block any case.</summary>
internal sealed class StatutesOpening(MattersDb db, LastCatalogueCheck cachedCheck, Rulebook book) : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var (check, waiting) = (cachedCheck.GetOrCompute(book.Causes(db.Today), db.Today), await ShowStatutes.CountDrafts(db, ct));
        var lacks = new List<OpeningLack>();
        if (check.Missing.Count > 0)
            lacks.Add(
                new(
                    $"案由库引用的{check.Missing.Count}部法规还缺原文",
                    $"导入之前，文书只写条款号，不引原文。尚缺：{string.Join('、', check.Missing.Select(law => law.Name))}。",
                    "导入法规",
                    "/statutes",
                    Permission.ConfirmRules
                )
            );
        if (waiting > 0)
            lacks.Add(
                new(
                    $"{waiting}份法规文本在等第二人核对",
                    "另一人核对并启用之后才能引用。",
                    "核对并启用",
                    "/statute-texts?state=drafted",
                    Permission.ConfirmRules
                )
            );
        if (check.Differences.Count > 0)
            lacks.Add(
                new(
                    $"案由库有{check.Differences.Count}处与原文不一致",
                    "请改正案由，或更正导入的文本。",
                    "查看不一致之处",
                    "/statutes",
                    Permission.ConfirmRules
                )
            );
        return [new(OpeningStep.Law, lacks.Count == 0 ? 1 : 0, 1, "项", "", "/local-rules", Permission.ConfirmRules, lacks)];
    }
}
