namespace Qingjian.Staff.Careers;

internal enum StaffTenure
{
    [Says("在编")]
    Established,

    [Says("编外")]
    Contracted,
}

/// <summary>The three duties that a county unit of 局队站合一 holds in one hand.</summary>
internal enum StaffWork
{
    [Says("行政管理")]
    Administration,

    [Says("综合执法")]
    Enforcement,

    [Says("环境监测")]
    Monitoring,
}

internal enum Schooling
{
    [Says("高中及以下")]
    School,

    [Says("大专")]
    College,

    [Says("本科")]
    Bachelor,

    [Says("研究生")]
    Graduate,
}

internal enum MajorField
{
    [Says("法律类")]
    Law,

    [Says("环境类")]
    Environment,

    [Says("其他")]
    Other,
}

/// <summary>What is kept of a person beyond name and certificate. It bears his id and no area of its own: whoever may see him may see it, wherever he
/// moves.</summary>
internal sealed class StaffFile : IVersioned
{
    private const int EarliestYear = 1960;

    public required string Id { get; init; }
    public StaffTenure Tenure { get; set; }
    public StaffWork Work { get; set; }
    public Schooling? Schooling { get; set; }
    public MajorField? MajorField { get; set; }
    public string Major { get; set; } = "";
    public int? FrontLineYear { get; set; }
    public long Version { get; set; }

    public static Refusal? UnfitYear(int? year, DateOnly today) =>
        year < EarliestYear || year > today.Year ? Refusal.OfField("front-line-year", "frontLineYear", "请填写四位数的年份，不晚于今年。") : null;
}
