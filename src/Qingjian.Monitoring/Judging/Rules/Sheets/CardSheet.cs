using System.Text.Json.Nodes;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Judging.Rules.Sheets;

/// <summary>黄红牌办法 as a sheet of one row.</summary>
internal sealed class CardSheet(FactorWords words, ISourceRules factors) : IRuleSheet
{
    private const string Share = "超标日均值比例（%）",
        Join = "与超总量的关系",
        Air = "废气因子",
        Water = "废水因子",
        Days = "整改天数";

    private static readonly (string Word, string Value)[] Joins = [("有一项即可", "either"), ("须同时具备", "both")];

    public RuleSheetKind Kind { get; } = new("card-rule", "黄红牌办法", "cards", "办法名称");

    public IReadOnlyList<TemplateColumn> Columns { get; } =
    [
        new(Share, "一个季度的有效日均值中超标的达到这个比例，就列为黄牌。每个排放口的每个因子每天算一个日均值，不是按天数计。", Required: true, Example: "20")
        {
            Also = ["超标天数比例（%）"],
        },
        new(Join, "超标比例和年排放量超过许可量，这两个条件的关系。", Required: true, Choices: Cells.Words(Joins)),
        new(Air, "计入的因子，用顿号隔开。", Example: "二氧化硫、氮氧化物、颗粒物", Width: 28),
        new(Water, "计入的因子，用顿号隔开。", Example: "化学需氧量、氨氮", Width: 24),
        new(Days, "责令整改没有另定期限时给的天数。", Required: true, Example: "30"),
    ];

    public IRuleRows Begin(string id, DateOnly from, Cells first) => new Row(words, factors);

    private sealed class Row(FactorWords words, ISourceRules factors) : IRuleRows
    {
        private JsonObject? body;

        public JsonObject Body() => body!;

        public void Add(Cells cells, ImportRow row)
        {
            if (body is not null)
                cells.AddFault("", "黄红牌办法只填一行。");
            var (share, days, join) = (cells.Percent(Share, 1), cells.ReadInteger(Days), cells.Choice(Join, Joins, ""));
            if (share is not (> 0 and <= 100))
                cells.AddFault(Share, "请填写1到100之间的比例。");
            if (days is not (> 0 and <= 365))
                cells.AddFault(Days, "请填写1到365之间的天数。");
            if (cells.Text(Join).Length == 0)
                cells.AddFault(Join, $"请选择{Join}。");
            if (cells.Text(Air).Length + cells.Text(Water).Length == 0)
                cells.AddFault(Air, "请至少填写一个因子。");
            body = new()
            {
                ["yellow_share"] = share / 100,
                ["yellow_join"] = join,
                ["air_factors"] = ReadFactorCodes(cells, Air, Medium.Air),
                ["water_factors"] = ReadFactorCodes(cells, Water, Medium.Water),
                ["correction_days"] = days,
            };
        }

        private JsonArray ReadFactorCodes(Cells cells, string column, Medium medium)
        {
            var codes = new JsonArray();
            foreach (var name in cells.Text(column).Split(['、', '，', ',', '；', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
                if (words.Code(name, medium).Try(out var code, out _) && factors.FindFactor(code)?.Medium == medium)
                    codes.Add((JsonNode)code);
                else
                    cells.AddFault(column, $"“{name}”不是{column}，请核对名称。");
            if (codes.Count > 0)
                cells.ReportStored(column, string.Join('、', codes.Select(code => factors.FindFactor((string)code!)!.Name)));
            return codes;
        }
    }
}
