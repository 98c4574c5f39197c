using Qingjian.Platform.Datasets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Risk;

/// <summary>Sources whose file has a grade of environmental risk today, and whether their plan is filed.</summary>
internal sealed class RiskSourceSet(RegistryDb db, IEntries entries) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, string? Grade, bool Filed) : CountedRow(Title, Path, Division, null);

    private static readonly DatasetModel Described = new("risk-sources", "风险源企业", null, Duty.ReadSources)
    {
        OfEnterprises = true,
        Dimensions = [Dimension.One<Row>("grade", "风险等级", row => Member.Of(row.Grade))],
        Measures =
        [
            Measure.Count<Row>("count", "风险源企业", "家", "档案中登记了环境风险等级、没有关闭的企业", _ => true),
            Measure.Rate<Row>("filed-rate", "风险评估备案率", "档案中有应急预案备案（风险评估报告随预案备案）的企业 ÷ 风险源企业", row => row.Filed),
        ],
    };

    public DatasetModel Model => Described;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken stop)
    {
        var today = db.Today;
        var graded = (await entries.Of("risk", slice.Division, null, today, stop)).DistinctBy(entry => entry.EnterpriseId).ToList();
        var filed = (await entries.Of("emergency-plan", slice.Division, null, today, stop)).Select(entry => entry.EnterpriseId).ToHashSet();
        var firms = await db
            .Enterprises.Where(e => e.State != EnterpriseState.Closed)
            .Select(e => new
            {
                e.Id,
                e.Name,
                e.Division,
            })
            .ToListAsync(stop);
        return
        [
            .. from entry in graded
            join firm in firms on entry.EnterpriseId equals firm.Id
            select new Row(firm.Name, $"/sources/{firm.Id}", firm.Division, entry.Answers.GetValueOrDefault("level"), filed.Contains(firm.Id))
            {
                EnterpriseId = firm.Id,
            },
        ];
    }
}
