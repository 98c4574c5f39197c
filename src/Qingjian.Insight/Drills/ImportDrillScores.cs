using Qingjian.Insight.Evaluation;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Insight.Drills;

/// <summary>A sheet of results: one row per person, one column per item. The import fills gaps; a score is corrected by hand, with a history entry.</summary>
internal sealed class ImportDrillScores(InsightDb db, LiveSignals live) : IImportKind
{
    private const string ActivityColumn = "活动",
        PersonColumn = "姓名",
        UnitColumn = "单位";

    /// <summary>Fixed column headings, which no item may use as its title.</summary>
    public static readonly IReadOnlyList<string> OwnColumns = [ActivityColumn, PersonColumn, UnitColumn];

    private static readonly string[] AbsenceWords = ["缺考", "缺赛", "弃考", "弃权", "未参加"];
    private static readonly Dictionary<string, string> Titles = [];

    public string Key => "drill-scores";
    public string Name => "练兵比武成绩";
    public Permission Duty => Permission.RunTraining;
    public int Order => 96;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var drills = await ListRunningDrills(ct);
        return
        [
            new(ActivityColumn, "进行中的活动的名称。只有一项活动时可以不填；不填时与上一行相同。", Example: drills.FirstOrDefault()?.Title ?? "", Width: 28)
            {
                Also = ["活动名称"],
            },
            new(PersonColumn, "参加人员的姓名。", Required: true, Width: 12) { Also = ["参赛人员", "选手", "人员"] },
            new(UnitColumn, "所在机构的简称；有同名人员时必填。", Width: 18) { Also = ["所在单位", "机构", "代表队"] },
            .. ListManualItems(drills)
                .Select(title => new TemplateColumn(title, "该项的成绩；未参加的留空，或写缺考。", Width: 14) { Also = [$"{title}成绩", $"{title}得分"] }),
        ];
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var drills = await ListRunningDrills(ct);
        var ids = drills.ConvertAll(each => each.Id);
        var storedScores = await db.Set<DrillScore>()
            .AsNoTracking()
            .Where(each => ids.Contains(each.DrillId))
            .ToDictionaryAsync(each => (each.DrillId, each.PersonId, each.Item), each => each.Score, ct);
        var drill = drills is [var only] ? only : null;
        return row =>
        {
            var cells = new Cells(columns, row);
            if (cells.Optional(ActivityColumn) is { } drillTitle)
                drill = drills.FindAll(each => UserInput.NameKey(each.Title) == UserInput.NameKey(drillTitle)) is [var one] ? one : null;
            if (drill is null)
                cells.AddFault(ActivityColumn, "请填写一项进行中的活动的全名；如有同名活动，请先修改其中一项的名称。");
            cells.ReportFilled(ActivityColumn, drill?.Title, "未填写，取上一行的或唯一的活动。");
            var person = drill is null ? null : FindParticipant(drill, cells);
            var scores = person is null ? [] : ReadNewScores(drill!, person, columns.Skip(OwnColumns.Count), cells, storedScores);
            if (cells.IsGood)
                scores.ForEach(score => storedScores[(score.DrillId, score.PersonId, score.Item)] = score.Score);
            return ValueTask.FromResult(cells.ToCheckedRow(Titles, () =>
                {
                    db.AddRange(scores);
                    var scoreText = string.Join('、', scores.Select(score => $"{score.Item}{Gauge.FormatNumber(score.Score)}分"));
                    return Task.FromResult<AuditRecord?>(new("drill.import", "drill", scores[0].DrillId, $"导入{person!.Name}的{scoreText}"));
                }));
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(DrillsModule.StateMachine.Topic);
        return Task.CompletedTask;
    }

    // The running drills of the caller's own area. Guests can only view a drill.
    private Task<List<Drill>> ListRunningDrills(CancellationToken ct) =>
        db.Set<Drill>()
            .AsNoTracking()
            .InDivision(db.Caller.DivisionCode)
            .Where(each => each.State == DrillState.Running)
            .OrderBy(each => each.BegunAt)
            .ToListAsync(ct);

    private static IEnumerable<string> ListManualItems(List<Drill> drills) =>
        drills.SelectMany(drill => drill.Items).Where(item => item.Measure is null).Select(item => item.Title).Distinct();

    private static DrillParticipant? FindParticipant(Drill drill, Cells cells)
    {
        var (name, unit) = (UserInput.NameKey(cells.Text(PersonColumn)), UserInput.NameKey(cells.Text(UnitColumn)));
        var namesakes = drill.Participants.Where(one => UserInput.NameKey(one.Name) == name).ToList();
        // A sheet may list a namesake who is not a participant, and a unit may be written in full or abbreviated.
        if (
            namesakes.FindAll(one =>
                UserInput.NameKey(one.Unit) is var participantUnit
                && (unit.EndsWith(participantUnit, StringComparison.Ordinal) || participantUnit.EndsWith(unit, StringComparison.Ordinal))
            )
            is [var person]
        )
        {
            cells.ReportMatch(UnitColumn, person.Unit);
            return person;
        }
        if (namesakes.Count == 0)
            cells.AddFault(PersonColumn, "参加人员中没有此人，请核对姓名。");
        else
            cells.AddFault(
                UnitColumn,
                $"该姓名的参加人员在{string.Join('、', namesakes.Select(one => one.Unit))}，请据此填写单位；如同一单位有同名人员，请在活动页面录入。"
            );
        return null;
    }

    private List<DrillScore> ReadNewScores(
        Drill drill,
        DrillParticipant person,
        IEnumerable<TemplateColumn> columns,
        Cells cells,
        Dictionary<(string, string, string), decimal> storedScores
    )
    {
        var scores = new List<DrillScore>();
        foreach (var title in columns.Select(column => column.Title))
        {
            if (AbsenceWords.Contains(cells.AsTyped(title)) || cells.Number(title) is not { } score)
                continue;
            if (drill.Items.FirstOrDefault(each => each.Title == title && each.Measure is null) is not { } item)
                cells.AddFault(title, $"“{drill.Title}”没有该项目，请清空该单元格。");
            else if (DrillScore.ValidateScore(item, person.Id, score, db.Caller) is { } unfit)
                cells.AddFault(title, unfit.Message);
            else if (!storedScores.TryGetValue((drill.Id, person.Id, title), out var storedScore))
                scores.Add(
                    new()
                    {
                        DrillId = drill.Id,
                        PersonId = person.Id,
                        Item = title,
                        Score = score,
                    }
                );
            else if (storedScore != score)
                cells.AddFault(title, $"已经录入了{Gauge.FormatNumber(storedScore)}分；如需更正，请在活动页面录入。");
        }
        if (scores.Count == 0 && cells.IsGood)
            cells.MarkKnown(PersonColumn, "该行没有新的成绩，无需导入。");
        return scores;
    }
}
