namespace Qingjian.Insight.Portraits;

/// <summary>What a count is divided by, so that large and small can be compared.</summary>
internal enum Per
{
    /// <summary>Nothing: it is a rate, a mean or a median.</summary>
    Nothing,

    /// <summary>Its enterprises, or the officers of an agency.</summary>
    Member,

    /// <summary>The number of its enterprises that have a logger. The values of the others are unknown, not zero.</summary>
    Monitored,
}

/// <summary>One axis of a portrait: a measure of the data model.</summary>
/// <param name="Title">Short, for the radar.</param>
/// <param name="Better">1 where more is better, −1 where less is, 0 where neither.</param>
/// <param name="By">The dimension that identifies the subject, if it differs from that of the kind.</param>
internal sealed record Trait(string Title, string Dataset, string Measure, int Better, Per Per = Per.Nothing, string? By = null);

/// <summary>A breakdown of one of the subject's counts.</summary>
/// <param name="Of">The count.</param>
/// <param name="Dimension">The dimension by which the count is broken down.</param>
internal sealed record Makeup(string Title, Trait Of, string Dimension);

/// <summary>A kind of subject of which portraits can be made.</summary>
/// <param name="Key">The key used in URLs.</param>
/// <param name="By">The dimension that identifies the subject.</param>
/// <param name="Each">The prefix for the title of a count that is divided by size, e.g. 人均.</param>
internal sealed record PortraitKind(string Key, string By, string Each, IReadOnlyList<Trait> Traits, IReadOnlyList<Makeup> Makeups)
{
    private static readonly Trait Hits = new("模型命中", "model-hits", "standing", -1, Per.Monitored),
        Visits = new("现场检查", "inspections", "count", 0, Per.Member),
        AgencyVisits = Visits with { By = "agency" },
        AgencyCases = new("立案", "cases", "count", 0, Per.Member);

    private static readonly Trait[] EnterpriseTraits =
    [
        new("超标督办", "orders", "exceedances", -1, Per.Monitored),
        Hits,
        new("传输有效率", "transmission", "effective-rate", 1),
        new("按期反馈率", "orders", "in-time-rate", 1),
        new("信访举报", "complaints", "count", -1, Per.Member),
        Visits,
        new("检查发现率", "inspections", "find-rate", -1),
        new("整改问题", "problems", "count", -1, Per.Member),
        new("立案", "cases", "count", -1, Per.Member),
        new("罚没款", "fines", "imposed", -1, Per.Member),
    ];

    private static readonly Makeup ModelMakeup = new("命中的模型", Hits, "model"),
        ExceedingMakeup = new("超标督办多的企业", EnterpriseTraits[0], "enterprise");

    public static readonly PortraitKind Enterprise =
            new("enterprise", "enterprise", "", EnterpriseTraits, [ModelMakeup, new("超标的污染物", EnterpriseTraits[0], "factor")]),
        Industry = new("industry", "industry", "户均", EnterpriseTraits, [ModelMakeup, ExceedingMakeup]),
        Park = new("park", "park", "户均", EnterpriseTraits, [ModelMakeup, ExceedingMakeup]),
        Agency =
            new(
                "agency",
                "unit",
                "人均",
                [
                    AgencyVisits,
                    new("检查发现率", "inspections", "find-rate", 0, By: "agency"),
                    new("按期反馈率", "inspections", "in-time-rate", 1, By: "agency"),
                    new("双随机占比", "inspections", "random-share", 0, By: "agency"),
                    AgencyCases,
                    new("非现场发现占比", "cases", "off-site-share", 1),
                    new("办案时长", "decisions", "median-days", -1),
                    new("罚没款执行率", "fines", "paid-rate", 1),
                    new("案卷评查得分", "file-scores", "mean", 1),
                    new("复议诉讼纠错率", "remedies", "corrected-rate", -1),
                ],
                [new("检查的起因", AgencyVisits, "trigger"), new("查办的违法行为", AgencyCases, "cause")]
            );

    /// <summary>Null for an unknown key.</summary>
    public static PortraitKind? Find(string key) => Array.Find([Enterprise, Industry, Park, Agency], kind => kind.Key == key);

    public string TitleOf(Trait trait) => trait.Per is Per.Nothing ? trait.Title : Each + trait.Title;

    public string DimensionOf(Trait trait) => trait.By ?? By;
}
