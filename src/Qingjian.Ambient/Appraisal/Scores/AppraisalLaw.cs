using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>The weights of the score sheet. The last day of a year chooses the version.</summary>
internal sealed class AppraisalLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<AppraisalRules> table = new(storage.Value, "monitoring-appraisal");

    public LawVersion<AppraisalRules> RulesFor(int year) => table.On(new(year, 12, 31));
}

internal enum AppraisalMeasure
{
    [Label("方案完成率")]
    Plan,

    [Label("数据捕集率")]
    Capture,

    [Label("盲样满意率")]
    Control,

    [Label("质量核查得分率")]
    Audit,
}

/// <param name="LeastWeight">A county whose indicators with data have a lower total weight gets neither points nor a rank.</param>
/// <param name="Deductions">The points deducted from an audit's 100 points for each finding, by severity.</param>
internal sealed record AppraisalRules(
    bool ExampleOnly,
    decimal LeastWeight,
    IReadOnlyList<AppraisalRules.Indicator> Indicators,
    IReadOnlyDictionary<StationFault, decimal> Deductions
)
{
    /// <param name="Full">The percentage that earns the whole weight. A lower percentage earns a proportional share.</param>
    internal sealed record Indicator(AppraisalMeasure Measure, decimal Weight, decimal Full);
}
