using Qingjian.Matters.Rectification;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>整改台账: imports problems that were closed and problems still being rectified, each in the state that it has reached.</summary>
internal sealed class ImportPastProblems(PastImportServices office, Workflow<Problem> workflow) : PastImport<Problem>(office, workflow)
{
    private const string Number = "问题编号",
        Target = "对象",
        Matter = "问题",
        Source = "来源",
        Found = "发现日期",
        Place = "地点",
        State = "状态",
        Owner = "责任单位",
        Demand = "整改要求",
        MendBy = "整改期限",
        Mending = "整改情况",
        Closed = "销号日期",
        ClosedBy = "验收人";

    private static readonly ProblemState[] OfferedStates = [.. Enum.GetValues<ProblemState>().Except([ProblemState.Withdrawn])];
    private static readonly (string, ProblemState?)[] States =
    [
        .. OfferedStates.Select(each => (each.InChinese(), (ProblemState?)each)),
        ("已完成", ProblemState.Closed),
        ("已办结", ProblemState.Closed),
        ("正在整改", ProblemState.Assigned),
        ("未完成", ProblemState.Assigned),
    ];

    public override PastKind Kind => PastKind.Problem;
    public override string Key => "past-problems";
    public override string Name => "历史问题台账";
    public override string Path => "/problems";
    protected override string Type => "problem";
    protected override (string Key, string Party) Titles => (Number, Target);
    protected override IQueryable<string> ListedNumbers => Db.Set<Problem>().Select(each => each.Number);

    public override Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Target, "单位全称，或工地、点位的名称。", Required: true, Width: 32) { Also = ["企业名称", "单位名称", "问题单位", "点位名称"] },
            new(Matter, "问题所在地点和具体情况。", Required: true, Width: 50) { Also = ["存在问题", "问题描述", "问题内容", "具体问题"] },
            new(Source, "发现单位或人员。", Required: true, Choices: ImportProblems.SourceNames, Width: 12) { Also = ["问题来源", "发现渠道"] },
            new(Found, "发现或交办的日期。", Required: true, Example: "2025-03-01", Width: 12) { Also = ["检查日期", "交办日期", "交办时间", "日期"] },
            new(Number, "原来的编号；不填时，同一对象同一天的相同问题算一个。", Width: 22) { Also = ["编号"] },
            .. PastReader.PartyColumns,
            new(Place, "不填时取企业地址。", Width: 30) { Also = ["详细地址", "地址", "位置"] },
            new(State, "有销号日期的可以不填。", Width: 10) { Also = ["整改状态", "完成情况"], Offers = [.. OfferedStates.Select(each => each.InChinese())] },
            new(Owner, "仍在整改时必填。", Width: 24) { Also = ["整改单位", "牵头单位", "责任主体"] },
            new(Demand, "整改要求。", Width: 40) { Also = ["整改措施", "整改目标"] },
            new(MendBy, "仍在整改时必填；也可以写成“2026年6月底前”。", Example: "2026-06-30", Width: 12) { Also = ["整改时限", "完成时限", "完成期限"] },
            new(Mending, "已采取的措施。", Width: 40) { Also = ["整改进展", "整改完成情况"] },
            new(Closed, "验收销号的日期；不详的留空。", Width: 12) { Also = ["销号时间", "验收日期", "完成日期"] },
            new(ClosedBy, "姓名或单位。", Width: 12),
        ]);

    protected override async Task<Func<Cells, Task<PastRow<Problem>>>> CreateRowReader(CancellationToken ct)
    {
        var nativeNumbers = await Db.Set<Problem>().IgnoreQueryFilters().Where(each => each.ImportedOn == null).Select(each => each.Number).ToListAsync(ct);
        var nativeKeys = nativeNumbers.Select(PastNumbers.KeyOf).ToHashSet();
        return cells => Task.FromResult(Row(cells, nativeKeys, ct));
    }

    private PastRow<Problem> Row(Cells cells, HashSet<string> nativeKeys, CancellationToken ct)
    {
        var (party, day) = (Reader.ReadParty(cells, Target), Reader.ReadDay(cells, Found, required: true));
        PastReader.NoteUnregistered(cells, Target, party);
        var (number, matter) = (cells.ReadLine(Number, 60), ReadOptionalText(Matter));
        if (nativeKeys.Contains(PastNumbers.KeyOf(number)))
            cells.AddFault(Number, "本系统已经有该编号的问题，不必导入；如不是同一个问题，请更换编号或留空。");
        if (matter is null)
            cells.AddFault(Matter, "请填写问题。");
        if (cells.Optional(Source) is null)
            cells.AddFault(Source, "请填写来源。");
        var (source, closed) = (cells.Choice(Source, ImportProblems.Sources, default), Reader.ReadDay(cells, Closed, after: (Found, day)));
        var state = cells.Choice(State, States, closed is null ? null : ProblemState.Closed);
        var (place, owner, demand, mending, closedBy) = (
            ReadOptionalText(Place),
            ReadOptionalText(Owner),
            ReadOptionalText(Demand),
            ReadOptionalText(Mending),
            ReadOptionalText(ClosedBy)
        );
        var due = cells.Deadline(MendBy, day, allowsWords: state is null or ProblemState.Closed or ProblemState.Listed);
        if (due is null && cells.Optional(MendBy) is { } term)
        {
            demand = $"{demand}\n{MendBy}：{ReadOptionalText(MendBy)}".Trim();
            cells.ReportStored(MendBy, "没有日期", $"“{term}”按原文记入整改要求中。");
        }
        if (cells.Optional(State) is null && closed is null)
            cells.AddFault(State, "请填写状态，或销号日期。");
        else if (closed is not null && state != ProblemState.Closed)
            cells.AddFault(State, "有销号日期，但状态不是已销号，请核对。");
        cells.AddFault(new[] { ProblemRules.DueAfterFinding }.ListRefusals((day, due)), ("mendBy", MendBy));
        if (state is not (null or ProblemState.Listed or ProblemState.Closed) && (owner is null || due is null))
            cells.AddFault(owner is null ? Owner : MendBy, "还没有销号的问题，请填写责任单位和整改期限；如尚未交办，状态请填写待交办。");
        else if (state is { } open && ProblemStateMachine.Open.Contains(open) && due < Db.Today)
            cells.Note(MendBy, "期限已过，导入后显示为逾期；系统不会为此自动发出督办、约谈文书。");
        cells.ReportFilled(Place, party.Source?.Address, "未填写，取企业地址。", byDefault: true);
        cells.ReportFilled(State, state?.InChinese(), "未填写，有销号日期。");
        var key =
            day is not { } on ? null
            : number.Length > 0 ? PastNumbers.KeyOf(number, on)
            : $"{on.DayNumber}:{PastNumbers.Digest($"{party.Name}/{matter}")}";
        return new(key, party, day ?? default, async (id, formerNumber) =>
        {
            var problem = new Problem
            {
                Id = id,
                Number = await Numbers.AssignNumber(number, "问题", day!.Value, party.Division, formerNumber, ct),
                Division = party.Division,
                State = state!.Value,
                ImportedOn = Db.Today,
                Source = source,
                EnterpriseId = party.Source?.Id,
                Target = party.Source?.Name ?? party.Name,
                Place = place ?? party.Source?.Address ?? "未记载",
                Matter = matter!,
                FoundOn = day.Value,
                ListedAt = BeijingTime.StartOf(day.Value),
                ListedBy = "历史导入",
                Owner = owner,
                Demand = demand,
                MendBy = due,
                Mending = mending,
                ClosedBy = closedBy,
                ClosedAt = closed is { } done ? BeijingTime.StartOf(done) : null,
            };
            return (problem, problem.Number);
        });

        // An old ledger is accepted as written, so each of its texts may be as long as the description of the problem.
        string? ReadOptionalText(string title) => cells.ReadField<Problem>(title, nameof(Problem.Matter), optional: true) is { Length: > 0 } text ? text : null;
    }
}
