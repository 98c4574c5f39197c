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

/// <summary>A law, or some of its articles, as the legal desk brought it in. Once it is confirmed it does not change: a correction is a further text.</summary>
internal sealed class StatuteText : IStateful<StatuteTextState>, IInstallationWide
{
    /// <summary>Who may confirm one. Many bureaus have a single lawyer, so a head may.</summary>
    public static readonly Permission[] Confirming = [Permission.ConfirmRules, Permission.DecideCases];

    public required string Id { get; init; }

    /// <summary>By which the catalogue cites it.</summary>
    public required string Name { get; set; }
    public required string Title { get; set; }
    public string Issuer { get; set; } = "";

    /// <summary>题注: when it was passed and amended.</summary>
    public string Document { get; set; } = "";

    /// <summary>First day of this wording; null where the text does not tell and nobody has entered it yet.</summary>
    public DateOnly? FirstDay { get; set; }
    public DateOnly? LastDay { get; set; }

    /// <summary>It has all articles, so that one which it lacks does not exist.</summary>
    public bool Whole { get; set; }
    public IReadOnlyList<StatuteArticle> Articles { get; set; } = [];
    public int ArticleCount { get; set; }

    /// <summary>What was left out or guessed when it was read, for whoever confirms it.</summary>
    public IReadOnlyList<string> Remarks { get; set; } = [];

    /// <summary>The file as it was uploaded; null for what was pasted.</summary>
    public string? FileId { get; init; }
    public string? FileName { get; init; }

    /// <summary>The text whose place it takes when it is confirmed.</summary>
    public string? CorrectsId { get; init; }

    /// <summary>Who brought it in or changed it last, and so may not confirm it.</summary>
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
                : Faults().Count > 0 ? [new InboxEntry("补全", EnteredAt) { Permission = Permission.ConfirmRules, People = [EnteredBy] }]
                : [.. Confirming.Select(permission => new InboxEntry("核对并启用", EnteredAt) { Permission = permission, Except = [EnteredBy] })]
        );

    /// <summary>Takes these articles, and notes who last had a hand in it.</summary>
    public StatuteText Enter(IReadOnlyList<StatuteArticle> articles, Caller by, DateTimeOffset at)
    {
        (Articles, ArticleCount, EnteredBy, EnteredByName, EnteredAt) = (articles, articles.Count, by.PersonId, by.Name, at);
        return this;
    }

    /// <summary>What has to be mended before it can be confirmed.</summary>
    public List<string> Faults()
    {
        var faults = new List<string>();
        if (FirstDay is null)
            faults.Add("还没有施行日期。请在“修改登记内容”里填写这个文本开始施行的日期；修改过的法规，填最后一次修改的施行日期。");
        if (Articles.GroupBy(each => each.Label).Where(same => same.Count() > 1).Select(same => same.Key).ToList() is [_, ..] doubles)
            faults.Add($"{Some(doubles)}出现了不止一次。请在“改正条文”里粘贴正确的条文。");
        if (Articles.Where(each => each.Paragraphs.Count == 0).Select(each => each.Label).ToList() is [_, ..] empty)
            faults.Add($"{Some(empty)}没有内容。请在“改正条文”里粘贴或者删去。");
        var numbers = Articles.Where(each => each.Inserted() == 0).Select(each => each.Number ?? 0).ToList();
        if (Whole && Enumerable.Range(1, numbers.DefaultIfEmpty().Max()).Except(numbers).Select(number => $"第{number}条").ToList() is [_, ..] gaps)
            faults.Add($"缺少{Some(gaps)}。请在“改正条文”里补上；本来就只是节选的，请在“修改登记内容”里改为不是全文。");
        return faults;
    }

    /// <summary>As it holds once it is confirmed.</summary>
    public Statute AsStatute(DateOnly firstDay) =>
        new(
            Name,
            Title,
            [],
            Issuer,
            Document,
            firstDay,
            LastDay,
            null,
            "text",
            $"本单位{(FileName is null ? $"录入{ArticleCount}条" : $"导入的文件 {FileName}")}，经两人核对",
            Whole,
            Articles
        );

    /// <summary>The first few of many places, for a sentence.</summary>
    public static string Some(IReadOnlyList<string> places) => string.Join('、', places.Take(8)) + (places.Count > 8 ? $"等{places.Count}处" : "");
}
