using System.Text.Json.Nodes;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Judging.Rules.Sheets;

/// <summary>噪声排放标准 as a sheet: one row for each zone.</summary>
internal sealed class NoiseSheet(StandardSheet standards) : IRuleSheet
{
    private const string Zone = "功能区或者测点",
        Daytime = "昼间限值（分贝）",
        Night = "夜间限值（分贝）",
        FrequentPeak = "夜间频发噪声最大声级可高出（分贝）",
        OccasionalPeak = "夜间偶发噪声最大声级可高出（分贝）",
        Wind = "风速应低于（米每秒）",
        Calibration = "前后校准偏差不大于（分贝）";

    // The law defines the night as the hours from 22 to 6.
    private const int DayBegins = 6,
        NightBegins = 22;

    public RuleSheetKind Kind { get; } = new("noise-standard", "噪声排放标准", "noise-emission", "标准名称", "标准号");

    public IReadOnlyList<TemplateColumn> Columns { get; } =
    [
        new(Zone, "每个声环境功能区一行；标准不分区的只填一行。", Required: true, Example: "建筑施工场界", Width: 20),
        new(Daytime, "等效声级，照原文填写。", Required: true, Width: 18),
        new(Night, "等效声级，照原文填写。", Required: true, Width: 18),
        new(Wind, "测量的气象条件，在第一行填写。", Required: true, Width: 22),
        new(Calibration, "在第一行填写。", Required: true, Width: 28),
        new(FrequentPeak, "在第一行填写；如标准不区分频发和偶发，两列请填写同一个数。", Width: 36),
        new(OccasionalPeak, "在第一行填写；标准没有规定的不填。", Width: 36),
    ];

    public string IdOf(string document) => standards.IdOf(document);

    public IRuleRows Begin(string id, DateOnly from, Cells first) =>
        new Rows(
            new()
            {
                ["day_begins"] = DayBegins,
                ["night_begins"] = NightBegins,
                ["wind_below"] = ReadCondition(first, Wind, most: 20),
                ["calibration_within"] = ReadCondition(first, Calibration, most: 3),
                ["frequent_peak"] = first.Text(FrequentPeak).Length == 0 ? null : ReadDecibels(first, FrequentPeak, least: 1, most: 30),
                ["occasional_peak"] = first.Text(OccasionalPeak).Length == 0 ? null : ReadDecibels(first, OccasionalPeak, least: 1, most: 30),
            }
        );

    private static decimal ReadCondition(Cells cells, string column, int most)
    {
        if (cells.Number(column) is > 0 and var figure && figure <= most)
            return figure;
        cells.AddFault(column, $"请填写大于0、不超过{most}的数。");
        return 0;
    }

    private static int ReadDecibels(Cells cells, string column, int least, int most)
    {
        if (cells.ReadInteger(column) is { } level && level >= least && level <= most)
            return level;
        cells.AddFault(column, $"请填写{least}到{most}之间的整数。");
        return 0;
    }

    private sealed class Rows(JsonObject conditions) : IRuleRows
    {
        private readonly List<(string Name, int Daytime, int Night)> zones = [];

        public void Add(Cells cells, ImportRow row)
        {
            var name = cells.RequireLine(Zone, 30);
            if (zones.Exists(zone => zone.Name == name))
                cells.AddFault(Zone, "该功能区与上方重复，每个功能区仅填一行。");
            var (daytime, night) = (ReadDecibels(cells, Daytime, least: 20, most: 120), ReadDecibels(cells, Night, least: 20, most: 120));
            if (daytime > 0 && night > daytime)
                cells.AddFault(Night, "夜间限值高于昼间限值，请核对是否填反。");
            zones.Add((name, daytime, night));
        }

        public JsonObject Body()
        {
            conditions["zones"] = new JsonArray([
                .. zones.Select(zone => new JsonObject
                {
                    ["name"] = zone.Name,
                    ["daytime"] = zone.Daytime,
                    ["night"] = zone.Night,
                }),
            ]);
            return conditions;
        }
    }
}
