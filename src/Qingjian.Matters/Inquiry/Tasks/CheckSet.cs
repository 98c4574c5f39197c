using System.Linq.Expressions;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>行政检查 as the rules of 2025 count them: visits and off-site checks. No official formula for the rates was found, so each rate states its own
/// formula.</summary>
internal sealed partial class CheckSet(MattersDb db, InquiryLaw law, IWorkplaces workplaces, ICampaignNames campaigns, IPenalisedCases penalised)
    : InspectionSet(db, law, workplaces, campaigns)
{
    private const string OwnFormulaNote = "；本系统的算法，未找到官方公式";

    private static readonly DatasetModel Metadata = new("checks", "行政检查", "反馈日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Imported = "Inspection",
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("class", "检查分类", row => Member.OfEnum<CheckClass>(row.Class)),
            Dimension.SingleValued<Row>("penalised", "检查后是否处罚", row => row.Penalised ? new("yes", "作出了处罚") : new("no", "没有处罚")),
            Dimension.SingleValued<Row>("way", "检查方式", row => row.OnSite ? new("on-site", "现场检查") : new("off-site", "非现场检查")),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "行政检查次数", "次", "已反馈的现场检查和已有结论的非现场检查，合并实施的算一次", _ => true),
            Measure.Rate<Row>("off-site-rate", "非现场检查率", $"非现场检查 ÷ 行政检查{OwnFormulaNote}", row => !row.OnSite),
            Measure.Rate<Row>("joint-rate", "联合检查率", $"登记了联合检查部门的现场检查 ÷ 现场检查（历史导入的不计）{OwnFormulaNote}", row => row.Joint),
            Measure.Rate<Row>("code-rate", "检查码登记率", "登记了政府检查码的现场检查 ÷ 现场检查（历史导入的不计）", row => row.Coded),
            Measure.Count<Row>("without-code", "没有检查码的现场检查", "次", "没有登记政府检查码的现场检查，历史导入的不计", row => row.Coded == false) with
            {
                NotImported = true,
            },
            Measure.Count<Row>(
                "reported",
                "计入年报的检查",
                "次",
                "有完整记录的行政检查，检查后作出行政处罚的不计；历史导入的，处理措施写了处罚，或同一单位当天被发现的行为受了处罚的，也不计",
                row => !row.Penalised
            ),
        ],
    };

    private readonly IQueryable<RemoteCheck> concludedChecks = db.Set<RemoteCheck>().Where(check => check.DoneAt != null);

    private readonly IQueryable<Clue> clues = db.Clues;
    private readonly IQueryable<FieldTask> tasks = db.Tasks;

    public override DatasetModel Model => Metadata;

    protected override Expression<Func<FieldTask, bool>> CountedTasks =>
        task => task.InspectionId != null || concludedChecks.Any(check => check.TaskId == task.Id);

    public override async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        if (!fields.Has(nameof(Row.Penalised)))
            return await base.Read(slice, fields, ct);
        var cases = penalised.Ids;
        var taskIdsOfClues = clues
            .Where(clue => clue.TaskId != null && (clue.State == ClueState.Punished || cases.Contains(clue.CaseId!)))
            .Select(clue => clue.TaskId);
        var penalisedPaths = await tasks
            .InDivision(slice.Division)
            .Where(task => taskIdsOfClues.Contains(task.Id) || cases.Contains(task.CaseId!))
            .Select(task => "/tasks/" + (task.MergedInto ?? task.Id))
            .ToHashSetAsync(ct);
        var imported = await tasks
            .InDivision(slice.Division)
            .Between(slice, task => task.FeedbackAt)
            .Where(task => task.ImportedOn != null)
            .Select(task => new
            {
                task.Id,
                task.Measures,
                task.Found,
                task.EnterpriseId,
                task.Target,
                task.VisitOn,
            })
            .ToListAsync(ct);
        // The two ledgers share no number, so a visit and a decision belong together if firm and day agree.
        var discoveries = (await penalised.ListImported(slice, ct))
            .Select(each => (each.EnterpriseId ?? UserInput.NameKey(each.Party), each.FoundOn))
            .ToHashSet();
        foreach (var task in imported)
            if (
                PenaltyPattern().IsMatch(task.Measures ?? "")
                || (task is { Found: not false, VisitOn: { } day } && discoveries.Contains((task.EnterpriseId ?? UserInput.NameKey(task.Target), day)))
            )
                penalisedPaths.Add($"/tasks/{task.Id}");
        var rows = await base.Read(slice, fields.Union(RowFields.Named(nameof(Row.Path))), ct);
        return [.. rows.Select(row => penalisedPaths.Contains(row.Path) ? (Row)row with { Penalised = true } : row)];
    }

    [GeneratedRegex("(?<![不未免拟]|不予|免予|免于|建议)(?<![不未免拟]立案|不予立案|建议立案)(?<![不未免拟]行政|不予行政|免予行政)(?:处罚|罚款)")]
    private static partial Regex PenaltyPattern();
}

/// <summary>What the cases module supplies to the count of checks.</summary>
internal interface IPenalisedCases
{
    /// <summary>Ids of the cases in which a penalty stands, for a query of the same context.</summary>
    IQueryable<string> Ids { get; }

    /// <summary>The imported ones among them whose act was found in a period.</summary>
    Task<List<ImportedPenalty>> ListImported(ListQuery period, CancellationToken ct);
}

internal sealed record ImportedPenalty(string? EnterpriseId, string Party, DateOnly FoundOn);
