using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Decisions of the ordinary procedure that stand, by the day on which they were first made.</summary>
internal sealed class DecisionSet(CountedCases cases) : IStoredDataset
{
    private const string NetDaysDefinition = "立案至决定的日数，扣除不计入的期间";

    private static readonly DatasetModel ModelDefinition = new("decisions", "处罚决定", "决定日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        Imported = "Decision",
        OfOfficers = true,
        Dimensions =
        [
            .. CountedCase.Dimensions,
            Dimension.MultiValued<CountedCase>("article", "处罚依据", row => NameList.Split(row.Articles).DefaultIfEmpty("不予处罚").Select(Member.Of)),
            Dimension.SingleValued<CountedCase>("deviation", "罚款与建议数额相比", row => Member.OfEnum(row.Deviation)),
        ],
        Measures =
        [
            Measure.Count<CountedCase>("count", "决定数", "件", "作出处罚或不予处罚决定的普通程序案件，决定被撤销的不计", _ => true),
            Measure.Over<CountedCase>(Aggregate.Sum, "fines", "罚款金额", "元", "现行有效的决定所处罚款之和，含历史导入的，不含当场处罚", row => row.Fine),
            Measure.Over<CountedCase>(Aggregate.Mean, "mean-fine", "案均罚款", "元", "罚款金额 ÷ 处以罚款的决定", row => row.Fine),
            Measure.Over<CountedCase>(Aggregate.Median, "median-days", "办案时长中位数", "日", $"{NetDaysDefinition}；取中位数", row => row.WholeDays),
            Measure.Over<CountedCase>(Aggregate.NinthDecile, "p90-days", "九成案件的办案时长", "日", $"{NetDaysDefinition}；九成案件不超过该数", row =>
                row.WholeDays
            ),
            Measure.Rate<CountedCase>("lengthy-share", "超过基本期限的占比", "办案时长超过法定基本办案期限（不含延长）的决定 ÷ 办案时长已知的决定", row =>
                row.Lengthy
            ),
            Measure.Rate<CountedCase>("late-share", "超期办案率", "在办案期限（含批准的延长）届满后作出的决定 ÷ 办案期限已知的决定", row => row.Late),
            Measure.Over<CountedCase>(Aggregate.Mean, "deviation", "裁量偏离度", "%", "（罚款 − 建议数额）÷ 建议数额，取平均", row =>
                row.DeviationPermille / 10m
            ),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct) => cases.LoadRows(slice, decided: true, fields, ct);
}
