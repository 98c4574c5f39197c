using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Cases of the ordinary procedure by the day of filing.</summary>
internal sealed class CaseSet(CountedCases cases) : IStoredDataset
{
    private static readonly DatasetModel ModelDefinition = new("cases", "立案", "立案日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        // An imported table of decisions lacks the cases that were dropped, or decided after its last day.
        PartlyImported = true,
        OfOfficers = true,
        Dimensions = CountedCase.Dimensions,
        Measures =
        [
            Measure.Count<CountedCase>("count", "立案数", "件", "批准立案的普通程序案件", _ => true),
            Measure.Rate<CountedCase>("in-time-rate", "立案及时率", "未超过立案审查期限（含批准的延长）的案件 ÷ 立案期限已知的案件", row => !row.FiledLate),
            Measure.Rate<CountedCase>("off-site-share", "非现场发现占比", "来源为自动监控发现（含预警模型）的案件 ÷ 来源已知的案件", row =>
                row.Source.Key == "" ? null : row.Source.Key == "auto_monitoring"
            ),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct) => cases.LoadRows(slice, decided: false, fields, ct);
}
