namespace Qingjian.Matters.Handbook.Loading;

/// <summary>改正条文: pasted articles replace the articles with the same numbers in a draft, or fill its gaps.</summary>
internal sealed class MendArticles(IInstallationArea area) : StatuteAct<MendArticles.Request>(area)
{
    internal sealed record Request(
        long Version,
        [FormField(
            "正确的条文",
            Optional = true,
            MaxLength = ImportStatute.MaxPasteLength,
            Hint = "每条以“第×条”开头，每款、每项各占一行。替换条号相同的条文，没有的补入"
        )]
            string? Text = null,
        [FormField("要删去的条", Optional = true, Example = "例如：第5条、第九条之一")] string? Remove = null
    ) : IRequest;

    public override Task<Refusal?> Execute(StatuteText entity, Request request, UnitOfWork work) => Task.FromResult(ReplaceArticles(entity, request, work));

    private static Refusal? ReplaceArticles(StatuteText entity, Request request, UnitOfWork work)
    {
        var parsed = ArticleSplitter.Split((request.Text ?? "").ReplaceLineEndings("\n").Split('\n'));
        var removedLabels = new List<string>();
        foreach (var typed in (request.Remove ?? "").Split(['、', '，', ',', '；', ';', ' '], StringSplitOptions.RemoveEmptyEntries))
            if (ArticleSplitter.ParseLabel(typed) is { } label && entity.Articles.Any(each => each.Label == label))
                removedLabels.Add(label);
            else
                return Refusal.OfField("statute-article", "remove", $"文本中没有“{typed}”。请按“第5条”的格式填写，几条之间用顿号隔开。");
        if (parsed.Articles.Count == 0 && (removedLabels.Count == 0 || !string.IsNullOrWhiteSpace(request.Text)))
            return Refusal.OfField("statute-no-articles", "text", ImportStatute.NoArticlesMessage);
        List<string> pastedLabels = [.. parsed.Articles.Select(each => each.Label)];
        List<StatuteArticle> articles =
        [
            .. entity
                .Articles.Where(each => !removedLabels.Contains(each.Label) && !pastedLabels.Contains(each.Label))
                .Concat(parsed.Articles.Select(each => each.Heading.Length > 0 ? each : each with { Heading = FindHeading(each.Number) }))
                .OrderBy(each => each.Number)
                .ThenBy(each => each.InsertionIndex()),
        ];
        if (articles.Count == 0)
            return Refusal.OfField("statute-article", "remove", "不能删去全部条文。如不再需要该文本，请撤回。");
        entity.SetArticles(articles, work.Caller, work.Now).Remarks = [.. entity.Remarks, .. parsed.Remarks];
        string[] historyParts =
        [
            pastedLabels.Count > 0 ? $"改正{StatuteText.FormatFirstFew(pastedLabels)}" : "",
            removedLabels.Count > 0 ? $"删去{StatuteText.FormatFirstFew(removedLabels)}" : "",
        ];
        work.AddHistory(string.Join('，', historyParts.Where(each => each.Length > 0)));
        return null;

        string FindHeading(int? number) =>
            entity.Articles.LastOrDefault(each => each.Number == number || (entity.Whole && each.Number < number))?.Heading ?? "";
    }
}
