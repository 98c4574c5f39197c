using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>举报奖励标准 as a sheet: one row for each grade.</summary>
internal sealed class RewardSheet : IRuleSheet
{
    private const string Days = "领取天数",
        Grade = "等级",
        Percent = "罚款的比例（%）",
        Most = "最高金额（元）",
        WithoutFine = "没有罚款时的金额（元）";

    private static readonly (string Word, HelpGrade? Value)[] Grades = [("一级", HelpGrade.First), ("二级", HelpGrade.Second), ("三级", HelpGrade.Third)];

    public RuleSheetKind Kind { get; } = new("reward-rule", "举报奖励标准", "complaint-rewards", "办法名称");

    public IReadOnlyList<TemplateColumn> Columns { get; } =
    [
        new(Days, "批准后多少天内领取，在第一行填写。", Required: true, Example: "60", Width: 10),
        new(Grade, "每个等级一行。", Required: true, Choices: Cells.Words(Grades), Width: 8),
        new(Percent, "奖励按罚款的百分之几计算。", Required: true, Example: "5"),
        new(Most, "一次奖励的上限。", Required: true, Example: "10000"),
        new(WithoutFine, "不奖励的填0。", Required: true, Example: "500", Width: 24),
    ];

    public IRuleRows Begin(string id, DateOnly from, Cells first)
    {
        var days = first.ReadInteger(Days);
        if (days is not (> 0 and <= 1_000))
            first.AddFault(Days, "请填写1到1000之间的天数。");
        return new Rows(days ?? 0);
    }

    private sealed class Rows(int days) : IRuleRows
    {
        private readonly List<RewardGrade> grades = [];

        public JsonObject Body() => JsonSerializer.SerializeToNode(new RewardRule(days, grades), OwnLaw.Json)!.AsObject();

        public void Add(Cells cells, ImportRow row)
        {
            var grade = cells.Choice(Grade, Grades, null);
            if (cells.Text(Grade).Length == 0 || grades.Exists(each => each.Grade == grade))
                cells.AddFault(Grade, "请填写等级，每个等级只填一行。");
            var (percent, max, without) = (cells.Percent(Percent, 0.1m), ReadYuan(cells, Most), ReadYuan(cells, WithoutFine));
            if (percent is not (> 0 and <= 100))
                cells.AddFault(Percent, "请填写大于0、不超过100的比例。");
            if (grade is { } known)
                grades.Add(new(known, percent ?? 0, new(max), new(without)));
        }

        private static decimal ReadYuan(Cells cells, string column)
        {
            if (cells.Number(column) is { } yuan and >= 0 and <= 10_000_000 && yuan == decimal.Truncate(yuan))
                return yuan;
            cells.AddFault(column, "请填写整数的金额。");
            return 0;
        }
    }
}
