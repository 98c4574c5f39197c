namespace Qingjian.Staff.Careers;

internal enum StaffTenure
{
    [Label("在编")]
    Established,

    [Label("编外")]
    Contracted,
}

/// <summary>The three functions that a county unit of 局队站合一 combines.</summary>
internal enum StaffWork
{
    [Label("行政管理")]
    Administration,

    [Label("综合执法")]
    Enforcement,

    [Label("环境监测")]
    Monitoring,
}

internal enum Schooling
{
    [Label("高中及以下")]
    School,

    [Label("大专")]
    College,

    [Label("本科")]
    Bachelor,

    [Label("研究生")]
    Graduate,
}

internal enum MajorField
{
    [Label("法律类")]
    Law,

    [Label("环境类")]
    Environment,

    [Label("其他")]
    Other,
}

/// <summary>The details stored for a person beyond name and certificate. The file has the person's id and no area of its own, so whoever may see the person may
/// see it, even after a transfer.</summary>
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

    public static Refusal? CheckFrontLineYear(int? year, DateOnly today) =>
        year < EarliestYear || year > today.Year ? Refusal.OfField("front-line-year", "frontLineYear", "请填写四位数的年份，不晚于今年。") : null;
}
