namespace Qingjian.Matters.Handbook.Loading;

internal enum StatuteTextState
{
    [Label("待核对", Tone.Near)]
    Drafted,

    [Label("已启用", Tone.Good)]
    InUse,

    [Label("已替换", Tone.Paused)]
    Replaced,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>A law, or some of its articles, as the legal desk imported it. A confirmed text never changes: a correction is a new text.</summary>
internal sealed class StatuteText : IStateful<StatuteTextState>, IInstallationWide
{
    /// <summary>The permissions that allow confirming a text. Many bureaus have a single lawyer, so a head may confirm too.</summary>
    public static readonly Permission[] ConfirmPermissions = [Permission.ConfirmRules, Permission.DecideCases];

    public required string Id { get; init; }

    /// <summary>The short name by which the catalogue cites the law.</summary>
    public required string Name { get; set; }
    public required string Title { get; set; }
    public string Issuer { get; set; } = "";

    /// <summary>题注: when it was passed and amended.</summary>
    public string Document { get; set; } = "";

    /// <summary>First day of this wording; null if the text does not state it and nobody has entered it yet.</summary>
    public DateOnly? FirstDay { get; set; }
    public DateOnly? LastDay { get; set; }

    /// <summary>Whether the text has all articles, so that an article missing from it does not exist.</summary>
    public bool Whole { get; set; }
    public IReadOnlyList<StatuteArticle> Articles { get; set; } = [];
    public int ArticleCount { get; set; }

    /// <summary>Notes on what was left out or guessed during the import, for the person who confirms the text.</summary>
    public IReadOnlyList<string> Remarks { get; set; } = [];

    /// <summary>The file as it was uploaded; null for what was pasted.</summary>
    public string? FileId { get; init; }
    public string? FileName { get; init; }

    /// <summary>The text that this text replaces once it is confirmed.</summary>
    public string? CorrectsId { get; init; }

    /// <summary>The person who imported or last changed the text, and who therefore may not confirm it.</summary>
    public string EnteredBy { get; set; } = "";
    public string EnteredByName { get; set; } = "";
    public DateTimeOffset EnteredAt { get; set; }
    public string? ConfirmedByName { get; set; }
    public DateTimeOffset? ConfirmedAt { get; set; }
    public StatuteTextState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "statute-text",
            "法规文本",
            Whole ? Title : $"{Title}（{ArticleCount}条）",
            EnteredByName,
            State.InChinese(),
            $"/statute-texts/{Id}",
            State != StatuteTextState.Drafted ? []
                : ListFaults().Count > 0 ? [new InboxEntry("补全", EnteredAt) { Permission = Permission.ConfirmRules, People = [EnteredBy] }]
                : [.. ConfirmPermissions.Select(permission => new InboxEntry("核对并启用", EnteredAt) { Permission = permission, Except = [EnteredBy] })]
        );

    /// <summary>Sets the articles and records who last edited the text.</summary>
    public StatuteText SetArticles(IReadOnlyList<StatuteArticle> articles, Caller by, DateTimeOffset at)
    {
        (Articles, ArticleCount, EnteredBy, EnteredByName, EnteredAt) = (articles, articles.Count, by.PersonId, by.Name, at);
        return this;
    }

    /// <summary>Lists the faults to fix before the text can be confirmed.</summary>
    public List<string> ListFaults()
    {
        var faults = new List<string>();
        if (FirstDay is null)
            faults.Add("尚未填写施行日期。请在“修改登记内容”中填写该文本开始施行的日期；修改过的法规，填最后一次修改的施行日期。");
        if (Articles.GroupBy(each => each.Label).Where(same => same.Count() > 1).Select(same => same.Key).ToList() is [_, ..] duplicateLabels)
            faults.Add($"{FormatFirstFew(duplicateLabels)}重复出现。请在“改正条文”中粘贴正确的条文。");
        if (Articles.Where(each => each.Paragraphs.Count == 0).Select(each => each.Label).ToList() is [_, ..] empty)
            faults.Add($"{FormatFirstFew(empty)}没有内容。请在“改正条文”中粘贴或删去。");
        var numbers = Articles.Where(each => each.InsertionIndex() == 0).Select(each => each.Number ?? 0).ToList();
        if (Whole && Enumerable.Range(1, numbers.DefaultIfEmpty().Max()).Except(numbers).Select(number => $"第{number}条").ToList() is [_, ..] gaps)
            faults.Add($"缺少{FormatFirstFew(gaps)}。请在“改正条文”中补上；如本为节选，请在“修改登记内容”中改为不是全文。");
        return faults;
    }

    /// <summary>Converts the text to the statute that applies once the text is confirmed.</summary>
    public Statute AsStatute(DateOnly firstDay) =>
        new(
            Name,
            Title,
            [],
            Issuer,
            Document,
            firstDay,
            LastDay,
            RepealedBy: null,
            "text",
            $"本单位{(FileName is null ? $"录入{ArticleCount}条" : $"导入的文件 {FileName}")}，经两人核对",
            Whole,
            Articles
        )
        {
            ConfirmedAt = ConfirmedAt ?? EnteredAt,
        };

    /// <summary>Joins the first few of many places, for use in a sentence.</summary>
    public static string FormatFirstFew(IReadOnlyList<string> places) => string.Join('、', places.Take(8)) + (places.Count > 8 ? $"等{places.Count}处" : "");
}
