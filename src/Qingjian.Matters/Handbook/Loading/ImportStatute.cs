namespace Qingjian.Matters.Handbook.Loading;

/// <summary>导入: an uploaded law, or pasted articles, become a draft that waits for a second person to confirm it.</summary>
internal sealed class ImportStatute(MattersDb db, Workflow<StatuteText> workflow, Statutes statutes, Rulebook book, IInstallationArea area, FileStore files)
{
    public const int MaxPasteLength = 50_000;
    public const string NoArticlesMessage = "未找到条文。每条须以“第×条”开头，另起一行。";

    internal sealed record PasteRequest(
        [FormField("法规名称", MaxLength = 100, Example = "例如：生态环境法典")] string Law,
        [FormField("条文", MaxLength = MaxPasteLength, Hint = "可以粘贴一条或几条。每条以“第×条”开头，每款、每项各占一行")] string Text,
        [FormField("施行日期", Optional = true, Hint = "不填则补入该法规现有的最新版本；尚无任何版本时必填")] DateOnly? FirstDay = null
    );

    /// <param name="Faults">The faults to fix before the text can be confirmed.</param>
    internal sealed record ImportResult(string Id, string Title, int Articles, IReadOnlyList<string> Faults);

    public async Task<Outcome<ImportResult>> ImportFile(IFormFile file, CancellationToken ct)
    {
        if (await area.CheckMayEditStatutes(ct) is { } refusal)
            return refusal;
        if (file.Length > StatuteFile.MaxBytes)
            return StatuteFile.TooLarge;
        var bytes = new byte[file.Length];
        await using (var content = file.OpenReadStream())
            await content.ReadExactlyAsync(bytes, ct);
        if (!StatuteFile.Read(bytes).Try(out var parsed, out var why))
            return why;
        using var original = new MemoryStream(bytes);
        if (!(await files.SaveEvidence(original, file.FileName, db.Caller.DivisionCode, sha256: null, ct)).Try(out var storedFile, out why))
            return why;
        var head = StatuteHead.Of(parsed, storedFile.Name);
        var name = statutes.NameOf(head.Title);
        var whole = parsed.Articles[0].Number == 1;
        var text = new StatuteText
        {
            Id = NewId.Make(),
            Name = name,
            Title = name == head.Title ? statutes.TitleOf(name) : head.Title,
            Issuer = head.Issuer,
            Document = head.Note,
            Whole = whole,
            FileId = storedFile.Id,
            FileName = storedFile.Name,
        };
        var knownPeriods = ListKnownPeriods(name);
        var (day, remark) = head.InferFirstDay([.. knownPeriods.Select(each => each.First)]);
        (text.FirstDay, text.LastDay) = (day, knownPeriods.Find(each => each.First == day).Last);
        string?[] remarks =
        [
            head.Titled ? null : "文件中未找到标题，名称取自文件名，请核对。",
            remark,
            whole && !head.Ends ? "最后几条中没有“自×年×月×日起施行”，文件可能不完整，请核对最后一条。" : null,
        ];
        text.SetArticles(parsed.Articles, db.Caller, db.Now).Remarks = [.. remarks.OfType<string>(), .. parsed.Remarks];
        await workflow.Commit(
            text,
            workflow.BeginCreate(text, "upload", $"导入{storedFile.Name}，共{text.ArticleCount}条", ct).AttachDigest(storedFile.Sha256)
        );
        return new ImportResult(text.Id, text.Title, text.ArticleCount, text.ListFaults());
    }

    public async Task<Outcome<ImportResult>> ImportPasted(PasteRequest request, CancellationToken ct)
    {
        if (
            (await area.CheckMayEditStatutes(ct) ?? FormFields.Validate(request, db.Today) ?? DescribeStatute.ValidateDays(request.FirstDay, last: null)) is
            { } why
        )
            return why;
        if (statutes.NameOf(request.Law) is not { Length: > 0 } name)
            return Refusal.OfField("statute-name", "law", "请填写法规名称。");
        var parsed = ArticleSplitter.Split(request.Text.ReplaceLineEndings("\n").Split('\n'));
        if (parsed.Articles.Count == 0)
            return Refusal.OfField("statute-no-articles", "text", NoArticlesMessage);
        if ((request.FirstDay ?? statutes.Versions(name).LastOrDefault()?.InForceFrom) is not { } day)
            return Refusal.OfField("statute-days", "firstDay", $"《{name}》尚无任何版本，请填写这些条文的施行日期。");
        var text = new StatuteText
        {
            Id = NewId.Make(),
            Name = name,
            Title = statutes.TitleOf(request.Law),
            FirstDay = day,
            LastDay = ListKnownPeriods(name).Find(each => each.First == day).Last,
            Remarks = parsed.Remarks,
        }.SetArticles(parsed.Articles, db.Caller, db.Now);
        await workflow.Commit(
            text,
            workflow.BeginCreate(text, "paste", $"录入{StatuteText.FormatFirstFew([.. parsed.Articles.Select(each => each.Label)])}", ct)
        );
        return new ImportResult(text.Id, text.Title, text.ArticleCount, text.ListFaults());
    }

    // Lists the periods of the loaded versions, then those of the wording that the catalogue refers to. A basis under a regulation may end while the regulation
    // stays in force.
    private List<(DateOnly First, DateOnly? Last)> ListKnownPeriods(string name)
    {
        var bases = book.Causes(db.Today).All.Where(cause => cause.PenaltyArticle.StartsWith($"{name}第", StringComparison.Ordinal)).ToList();
        var repealDay = bases.Count > 0 && bases.TrueForAll(cause => cause.Regime == "pre_code") ? bases.Max(cause => cause.ValidTo) : null;
        return
        [
            .. statutes.Versions(name).Select(text => (text.InForceFrom, text.InForceUntil)),
            .. bases.Select(cause => cause.ValidFrom).OfType<DateOnly>().Distinct().Select(day => (day, repealDay)),
        ];
    }
}
