namespace Qingjian.Matters.Campaigns;

internal enum ExamSiteState
{
    [Label("在用", Tone.Good)]
    InUse,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

/// <summary>考点 of 绿色护考: a ring within which it has to be quiet at certain hours.</summary>
internal sealed class ExamSite : IStateful<ExamSiteState>, IWithdrawable
{
    public const int UsualRadius = 500;

    public required string Id { get; init; }
    public required string CampaignId { get; init; }
    public required string Division { get; set; }

    [FormField("考点名称", MaxLength = 100)]
    public required string Name { get; set; }

    /// <summary>Degrees CGCS2000.</summary>
    [FormField("经度")]
    public double Longitude { get; set; }

    [FormField("纬度")]
    public double Latitude { get; set; }

    /// <summary>Metres.</summary>
    [FormField("禁噪半径（米）", Min = 50, Max = 5000)]
    public int Radius { get; set; }

    /// <summary>Start of the first exam and end of the last.</summary>
    [FormField("开考时间")]
    public DateTimeOffset BeginsAt { get; set; }

    [FormField("考试结束时间")]
    public DateTimeOffset EndsAt { get; set; }

    /// <summary>As <see cref="QuietTimes.Read"/> writes them.</summary>
    [FormField("禁噪时段")]
    public required string QuietHours { get; set; }

    /// <summary>Names of those who keep watch there during the exam.</summary>
    public string? Keeper { get; set; }
    public DateTimeOffset AddedAt { get; init; }
    public ExamSiteState State { get; set; }
    public long Version { get; set; }

    /// <summary>The nearest site whose ring holds a place, and the metres to it; null when none does.</summary>
    public static (ExamSite Site, int Metres)? FindNearest(IEnumerable<ExamSite> sites, double? longitude, double? latitude) =>
        longitude is { } east && latitude is { } north
            ? sites
                .Select(site => (Site: site, Metres: (int)Math.Round(new Coordinates(site.Longitude, site.Latitude).MetresTo(new(east, north)))))
                .Where(each => each.Metres <= each.Site.Radius)
                .OrderBy(each => each.Metres)
                .Select(each => ((ExamSite, int)?)each)
                .FirstOrDefault()
            : null;

    /// <summary>Quiet hours that cross midnight apply every night until the exam is over; the others apply only on the exam days.</summary>
    public bool IsQuietAt(DateTimeOffset at)
    {
        var time = TimeOnly.FromDateTime(BeijingTime.ClockOf(at));
        return at <= EndsAt
            && QuietTimes
                .ParseSpans(QuietHours)
                .Any(span => time.IsBetween(span.From, span.Until) && (span.Until < span.From || BeijingTime.DayOf(at) >= BeijingTime.DayOf(BeginsAt)));
    }

    public InboxSummary DescribeForInbox() => new("exam-site", "考点", Name, "", State.InChinese(), $"/exam-sites/{Id}", []);
}

/// <summary>Reads hours of the day as people write them: 22:00至次日6:00、8:30-11:30.</summary>
internal static partial class QuietTimes
{
    public const string Hint = "多个时段用顿号隔开。跨夜时段每晚适用，白天时段仅适用于考试日";

    /// <summary>Validates the typed hours and returns them in a normalised form.</summary>
    public static Outcome<string> Read(string? typed)
    {
        var spans = ParseSpans(UserInput.ToHalfWidth(typed ?? ""));
        if (
            spans.Count == 0
            || SpanPattern().Replace(UserInput.ToHalfWidth(typed ?? ""), "").Any(char.IsLetterOrDigit)
            || spans.Exists(span => span.From == span.Until)
        )
            return Refusal.OfField("exam-hours", "quietHours", "禁噪时段请按“22:00-06:00、08:30-11:30”的格式填写。");
        return string.Join('、', spans.Select(span => string.Create(CultureInfo.InvariantCulture, $"{span.From:HH:mm}-{span.Until:HH:mm}")));
    }

    public static List<(TimeOnly From, TimeOnly Until)> ParseSpans(string hours) =>
        [.. SpanPattern().Matches(hours).Select(span => (ParseTime(span.Groups["from"].Value), ParseTime(span.Groups["until"].Value)))];

    private static TimeOnly ParseTime(string text) => text == "24:00" ? TimeOnly.MinValue : TimeOnly.ParseExact(text, "H:mm", CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?<![0-9])(?<from>(?:[01]?[0-9]|2[0-3]):[0-5][0-9])\s*[-~—–至到]+\s*(?:次日)?(?<until>(?:[01]?[0-9]|2[0-3]):[0-5][0-9]|24:00)")]
    private static partial Regex SpanPattern();
}
