namespace Qingjian.Matters.Handbook.Loading;

/// <summary>The list of imported texts, and the preview that the second person reads before confirming a text.</summary>
internal static class ShowStatuteTexts
{
    internal sealed record Row(
        string Id,
        string Title,
        string Name,
        string Issuer,
        string Document,
        DateOnly? FirstDay,
        DateOnly? LastDay,
        bool Whole,
        int ArticleCount,
        string? FileId,
        string? FileName,
        string EnteredByName,
        DateTimeOffset EnteredAt,
        string? ConfirmedByName,
        StatuteTextState State,
        long Version
    );

    /// <param name="Faults">The faults that prevent confirmation.</param>
    /// <param name="Remarks">Points for the reviewer to check.</param>
    /// <param name="Against">First day of the version with which a draft is compared; null where there is none.</param>
    /// <param name="Changes">Articles that differ from the compared version, or that are in that version but missing from a whole draft.</param>
    /// <param name="Added">The number of articles that the compared version does not have.</param>
    /// <param name="Differences">Where the catalogue would disagree with this law.</param>
    /// <param name="CorrectionId">The pending draft that corrects this text.</param>
    internal sealed record Preview(
        IReadOnlyList<StatuteArticle> Articles,
        IReadOnlyList<string> Faults,
        IReadOnlyList<string> Remarks,
        DateOnly? Against,
        IReadOnlyList<Change> Changes,
        int Added,
        IReadOnlyList<CatalogueCheck.Difference> Differences,
        string? CorrectionId
    );

    /// <param name="Now">Empty where the article is gone.</param>
    internal sealed record Change(string Label, IReadOnlyList<string> Was, IReadOnlyList<string> Now);

    public static readonly ListDefinition<StatuteText, Row> Definition = new("法规文本", Permission.ReadDrafts, text => text.EnteredAt)
    {
        ["title"] = new("法规", 40),
        ["state"] = new("状态"),
        ["whole"] = new("范围", row => row.Whole ? "全文" : "节选"),
        ["articleCount"] = new("条数"),
        ["firstDay"] = new("施行日期") { EmptyText = "待填写" },
        ["lastDay"] = new("最后有效日") { EmptyText = "未定" },
        ["enteredByName"] = new("导入人", 14),
        ["enteredAt"] = new("导入时间"),
        ["confirmedByName"] = new("核对人", 14) { EmptyText = "未核对" },
    };

    public static async Task<Outcome<Preview>> ShowPreview(string id, MattersDb db, Statutes statutes, Rulebook book, CancellationToken ct)
    {
        var texts = db.Set<StatuteText>().AsNoTracking();
        if (await texts.FirstOrDefaultAsync(each => each.Id == id, ct) is not { } text)
            return Refusal.NotFound;
        if (text.State != StatuteTextState.Drafted)
        {
            var draftCorrections = texts.Where(each => each.CorrectsId == id && each.State == StatuteTextState.Drafted).OrderBy(each => each.Id);
            return new Preview(
                text.Articles,
                [],
                text.Remarks,
                Against: null,
                [],
                0,
                [],
                await draftCorrections.Select(each => each.Id).FirstOrDefaultAsync(ct)
            );
        }
        var versions = statutes.Versions(text.Name).ToList();
        var old = versions.FindLast(each => each.InForceFrom <= text.FirstDay) ?? versions.LastOrDefault();
        var (oldArticles, newArticles) = ((old?.Articles ?? []).ToLookup(each => each.Label), text.Articles.ToLookup(each => each.Label));
        List<Change> changes =
        [
            .. from article in old?.Articles ?? []
            let words = newArticles[article.Label].FirstOrDefault()?.Paragraphs
            where words is null ? text.Whole : !words.Select(NormaliseLine).SequenceEqual(article.Paragraphs.Select(NormaliseLine))
            select new Change(article.Label, article.Paragraphs, words ?? []),
        ];
        var causes = book.Causes(db.Today);
        var check = text is { FirstDay: { } day, Articles.Count: > 0 }
            ? CatalogueCheck.CheckCatalogue(new(statutes.All.Append(text.AsStatute(day))), causes, db.Today, text.Name)
            : null;
        return new Preview(
            text.Articles,
            text.ListFaults(),
            [.. ListWarnings(text, versions, check), .. text.Remarks],
            old?.InForceFrom,
            changes,
            newArticles.Count(each => !oldArticles.Contains(each.Key)),
            check?.Differences ?? [],
            CorrectionId: null
        );
    }

    // A wrong name or day causes no visible error, because the text is just never quoted. These warnings point it out.
    private static IEnumerable<string> ListWarnings(StatuteText text, List<Statute> versions, CatalogueCheck? check)
    {
        if (check is { Agreeing: 0, Unchecked: 0, Differences.Count: 0 } && versions.Count == 0)
            yield return $"案由库中没有引用“{text.Name}”的案由。程序性法规属正常情况；其他法规请核对简称是否与案由库一致。";
        if (text.Whole && check?.Missing.FirstOrDefault(law => law.Name == text.Name) is { } missing)
            yield return $"有{missing.Causes}个案由引用的是该法规在其他日期的文本，启用后仍无法核对。请核对施行日期和最后有效日。";
        if (text.FirstDay is { } day && versions.FindLast(each => each.InForceFrom < day) is { } old && old.HoldsOn(day))
            yield return $"启用后，{BeijingTime.InChinese(old.InForceFrom)}起施行的版本只用于{BeijingTime.InChinese(day)}以前的行为。"
                + (text.Whole ? "" : $"此后只有这{text.ArticleCount}条可以引用原文；如只是补录或改正条文，请将施行日期改成与原版本相同。");
    }

    private static string NormaliseLine(string line) => StatuteNames.ToHalfWidth(line).Replace(" ", "", StringComparison.Ordinal);
}
