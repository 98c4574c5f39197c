using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Targeting;

/// <summary>The clues of models by the day of their registration. A clue counts for each model that contributed substantially; a slight hit beside a grave one
/// gets no credit.</summary>
internal sealed class ModelClueSet(IModelClues clues) : IDataset
{
    private static readonly Member Unrecorded = new("", "未记录模型");

    private sealed record Row(ModelClue Clue, IReadOnlyList<Member> Models)
        : CountedRow($"{Clue.Number} {Clue.Target}", $"/clues/{Clue.Id}", Clue.Division, BeijingTime.DayOf(Clue.RegisteredAt));

    private static readonly DatasetModel Metadata = new("model-clues", "模型线索", "登记日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("verdict", "结论", row => Member.OfEnum<ModelVerdict>(row.Clue.Verdict)),
            Dimension.MultiValued<Row>("model", "模型", row => row.Models),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "模型线索", "条", "来源为预警模型的线索：综合得分提示的、由一项命中人工转来的和用电监控发现的", _ => true),
            Measure.Count<Row>("pending", "待核查的模型线索", "条", "尚无结论的模型线索", row => row.Clue.Verdict == ModelVerdict.Pending),
            Measure.Count<Row>("filed", "成案的模型线索", "条", "已立案或已当场处罚的模型线索", row => row.Clue.Verdict == ModelVerdict.Filed),
            Measure.Rate<Row>("precision", "模型线索查实率", "查实、立案或处罚的线索 ÷ 这些线索加上查无的线索", row => row.Clue.Found),
            Measure.Rate<Row>("yield", "模型线索产出率", "查实、立案或处罚的线索 ÷ 这些线索加上查无的和未检查即排除的线索", row =>
                row.Clue.Verdict == ModelVerdict.Dismissed ? false : row.Clue.Found
            ),
        ],
    };

    public DatasetModel Model => Metadata;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        [
            .. from clue in await clues.ListClues(slice, ct)
            let mainHits = clue.Hits.Where(hit => hit.Part * 100 >= clue.Hits[0].Part * clues.Rule.CarryPercent)
            select new Row(clue, [.. mainHits.Select(hit => new Member(hit.Code, hit.Name)).DefaultIfEmpty(Unrecorded)]) { EnterpriseId = clue.EnterpriseId },
        ];
}
