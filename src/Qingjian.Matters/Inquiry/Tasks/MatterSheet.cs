using System.Text.Json.Nodes;
using Qingjian.Judgement.Forms;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>执法事项目录 as a sheet: one row for each matter.</summary>
internal sealed class MatterSheet(InquiryLaw law, IDivisions divisions, TimeProvider clock) : IRuleSheet
{
    private const string Name = "事项名称",
        Responsible = "实施主体",
        Basis = "实施依据",
        Element = "环境要素",
        Kinds = "检查对象",
        Industries = "行业代码",
        Percent = "每年检查比例（%）",
        Questions = "现场检查内容";

    private const int MaxQuestions = 50;

    private DateOnly Today => BeijingTime.DayOf(clock.GetUtcNow());
    private List<(string Word, string Value)> Elements => [.. law.Sources(Today).Elements.Select(each => (each.Name, each.Code))];

    public RuleSheetKind Kind { get; } = new("enforcement-matters", "执法事项目录", "enforcement-matters", "目录名称");

    public IReadOnlyList<TemplateColumn> Columns =>
        [
            new(Name, "照原文填写。", Required: true, Example: "排污许可执行情况", Width: 40) { Also = ["事项", "执法事项", "检查事项", "抽查事项"] },
            new(Responsible, "由谁负责。", Required: true, Example: "县（区）执法大队", Width: 20) { Also = ["责任主体", "责任部门", "检查主体"] },
            new(Basis, "法律、法规的条款。", Width: 40) { Also = ["设定依据", "法律依据", "检查依据"] },
            new(Element, "不填为其他。", Choices: Cells.Words(Elements), Width: 10),
            new(Kinds, "哪些种类的污染源，用顿号隔开。不填的事项不列入年度计划和随机抽查，派任务时仍可以选。", Example: "企业事业单位", Width: 24)
            {
                Offers = [.. law.SourceKinds(Today).Select(each => each.Name)],
            },
            new(Industries, "只查某些行业时填写，两位到四位，用顿号隔开。", Example: "26、3011", Width: 16),
            new(Percent, "每年检查这些对象的百分之几；不列入年度计划的不填。", Example: "20", Width: 18) { Also = ["抽查比例（%）"] },
            new(Questions, "写成能回答是或者否的句子，符合要求答“是”；几项用分号或者换行隔开。", Example: "废水治理设施正常运行", Width: 50)
            {
                Also = ["检查内容"],
            },
        ];

    public IRuleRows Begin(string id, DateOnly from, Cells first) =>
        new Rows(law.Matters(Today).Body, Elements, law.SourceKinds(Today), [.. divisions.IndustryCodes.Where(code => char.IsAsciiDigit(code[0]))]);

    private sealed class Rows(
        MatterCatalogue currentCatalogue,
        List<(string Word, string Value)> elements,
        IReadOnlyList<SourceKind> kinds,
        HashSet<string> industries
    ) : IRuleRows
    {
        private readonly List<EnforcementMatter> matters = [];

        public JsonObject Body() => JsonSerializer.SerializeToNode(new MatterCatalogue(currentCatalogue.QuarterPercents, matters), OwnLaw.Json)!.AsObject();

        public void Add(Cells cells, ImportRow row)
        {
            var name = cells.RequireLine(Name, 300);
            if (name.Length > 0 && matters.Exists(each => each.Name == name))
                cells.AddFault(Name, "该事项与上方重复。同一事项的多项检查内容请填写在同一单元格中。");
            // Tasks name their matters by code, so a matter keeps its code from version to version.
            var existingMatter = currentCatalogue.Matters.FirstOrDefault(each => each.Name == name);
            var code = existingMatter?.Code ?? ShortHash(name);
            var kindNames = cells.ReadChoices(Kinds, [.. kinds.Select(each => each.Name)]);
            var percent = cells.Percent(Percent, 1) ?? 0;
            if (percent is < 0 or > 100 || percent != decimal.Truncate(percent))
                cells.AddFault(Percent, "请填写0到100之间的整数。");
            else if (percent > 0 && cells.Text(Kinds).Length == 0)
                cells.AddFault(Kinds, "填写了每年检查比例，请同时填写检查对象。");
            var codes = SplitValues(UserInput.ToHalfWidth(cells.Text(Industries)), '、', ',', ';', ' ', '\n');
            foreach (var unknownCode in codes.Where(each => !industries.Contains(each)))
                cells.AddFault(Industries, $"没有行业代码“{unknownCode}”，请填写两位到四位数字，如26、3011。");
            var questions = SplitValues(cells.Text(Questions), '；', ';', '\n');
            if (questions.Count > MaxQuestions || questions.Exists(each => each.Length > 200))
                cells.AddFault(Questions, $"最多{MaxQuestions}项，每项不超过200字，请用分号隔开。");
            matters.Add(
                new(
                    code,
                    name,
                    cells.Choice(Element, elements, "other"),
                    cells.RequireLine(Responsible, 100),
                    [.. kinds.Where(each => kindNames.Contains(each.Name)).Select(each => each.Code)],
                    codes,
                    (int)Math.Clamp(percent, 0, 100),
                    questions.ConvertAll(text =>
                        existingMatter?.Form.FirstOrDefault(each => each.Question == text)
                        ?? new($"{code}-{ShortHash(text)}", text, AnswerType.YesNoNa, Key: true)
                    )
                )
                {
                    Basis = cells.ReadLines(Basis, 4_000) is { Length: > 0 } basis ? basis : null,
                }
            );
        }

        private static List<string> SplitValues(string text, params char[] separators) =>
            [.. text.Split(separators, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct()];

        private static string ShortHash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..10];
    }
}
