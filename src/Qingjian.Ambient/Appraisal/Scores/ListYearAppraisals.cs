namespace Qingjian.Ambient.Appraisal.Scores;

internal static class ListYearAppraisals
{
    internal sealed record Row(
        string Id,
        int Year,
        CountyScores Sheet,
        string Submitter,
        DateTimeOffset SubmittedAt,
        string? Concluder,
        string? Conclusion,
        YearAppraisalState State
    );

    public static readonly ListDefinition<YearAppraisal, Row> Definition = new("监测绩效评估", Permission.ReadReports, a => a.SubmittedAt)
    {
        ["year"] = new("年度", 8),
        ["state"] = new("状态"),
        ["submittedAt"] = new("提交时间"),
        ["concluder"] = new("审定人", 12),
        ["conclusion"] = new("审定意见", 50),
    };
}
