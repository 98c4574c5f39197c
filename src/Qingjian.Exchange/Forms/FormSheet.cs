using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Exchange.Forms;

/// <summary>A form as a table that people edit: one row for each of its columns.</summary>
internal static class FormSheet
{
    private const string Name = "列名",
        Code = "字段代码",
        Field = "取自",
        Text = "固定值",
        Required = "必填",
        Key = "回执标识",
        Most = "最多字数",
        Pattern = "格式",
        Codes = "代码对照";

    public static byte[] Write(UpwardForm form, IReportable rows)
    {
        using var file = new MemoryStream();
        SheetTemplate.Write(file, "报表的列", TemplateColumns(rows), form.Columns.Select(ToSheetRow));
        return file.ToArray();

        IReadOnlyList<SheetCell> ToSheetRow(UpwardColumn column) =>
            [
                new(column.Name),
                new(column.Code),
                new(column.Field),
                new(column.Text),
                new(column.Required ? "是" : null),
                new(column.Name == form.KnownBy ? "是" : null),
                new(column.Most),
                new(column.Pattern),
                new(string.Join('；', column.Codes?.Select(pair => $"{pair.Key}={pair.Value}") ?? [])),
            ];
    }

    /// <summary>Whether some cells hold the headings of such a table.</summary>
    public static bool IsHeadRow(IEnumerable<string> cells) => cells.Intersect([Name, Field]).Count() == 2;

    /// <returns>The columns, and the heading of the column by which receipts identify a row.</returns>
    public static Outcome<(List<UpwardColumn> Columns, string KnownBy)> Read(Stream content, IReportable rows)
    {
        if (!SheetReader.Read(content).Try(out var table, out var why))
            return why;
        if (table.FirstOrDefault(row => IsHeadRow(row.Cells)) is not { } head)
            return RefuseSheet($"未找到“{Name}”和“{Field}”两列。请下载一张现有报表，在其基础上修改；上级下发的空白表格请通过“添加报表”上传。");
        var (headings, titles) = (TemplateColumns(rows), head.Cells.ToList());
        var (columns, keys) = (new List<UpwardColumn>(), new List<string>());
        foreach (var line in table.Where(row => row.Number > head.Number))
        {
            var cells = new Cells(headings, new(line.Number, headings.ConvertAll(heading => line.Cell(titles.IndexOf(heading.Title)))));
            columns.Add(ParseColumn(cells));
            if (cells.Flag(Key))
                keys.Add(columns[^1].Name);
            if (cells.Faults.GroupByField().FirstOrDefault() is { Value: [var fault, ..] } wrong)
                return RefuseSheet($"第{line.Number}行“{wrong.Key}”：{fault}");
        }
        if (columns.Count > SheetReader.MaxColumns)
            return RefuseSheet($"一张报表最多{SheetReader.MaxColumns}列，请删去多余的行。");
        return keys is [var key] ? (columns, key) : RefuseSheet($"请在一行（只能一行）的“{Key}”填“是”：平台的回执用该列标识记录。");
    }

    private static UpwardColumn ParseColumn(Cells cells)
    {
        var (max, codes) = (cells.ReadInteger(Most), new Dictionary<string, string>());
        if (max < 1)
            cells.AddFault(Most, "应当大于0。");
        foreach (var pair in cells.Text(Codes).Split(['；', ';', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            if (pair.Split(['=', '＝'], StringSplitOptions.TrimEntries) is not [{ Length: > 0 } word, { Length: > 0 } code] || !codes.TryAdd(word, code))
                cells.AddFault(Codes, $"“{pair}”应填写为“在产=1”，每个词只写一次。");
        return new(
            cells.RequireLine(Name, 60),
            cells.Optional(Code),
            cells.Optional(Field),
            // Read as typed, because platforms do require a literal 无 or a stroke.
            cells.AsTyped(Text)
                is { Length: > 0 } text
                ? text
                : null,
            cells.Flag(Required),
            max,
            cells.Optional(Pattern),
            codes.Count > 0 ? codes : null
        );
    }

    private static Refusal RefuseSheet(string message) => Refusal.Of("form-sheet", message);

    private static List<TemplateColumn> TemplateColumns(IReportable rows) =>
        [
            new(Name, "平台模板中的列名，按模板的顺序每列一行。", Required: true, Example: "单位名称", Width: 24),
            new(Code, "平台的字段代码，用作CSV文件的表头；不填时用列名。", Example: "DWMC"),
            new(Field, "取值所用的本系统数据项。与固定值均不填时，可以逐条补填。", Choices: [.. rows.Fields], Width: 20),
            new(Text, "各行均相同的内容。"),
            new(Required, "平台要求必填的填“是”，缺该项的不会报出。", Choices: Cells.YesNo, Width: 8),
            new(Key, "在平台回执用于标识记录的列所对应的行填“是”。", Choices: Cells.YesNo, Width: 10),
            new(Most, "平台允许的长度。", Example: "200", Width: 10),
            new(Pattern, "整格内容应当符合的正则表达式，可以不填。", Example: "[0-9]{6}"),
            new(Codes, "按“本系统选项=上级平台代码”填写，多项用分号分隔；含未列出选项的记录不会上报。", Example: "在产=1；停产=2；关闭=3", Width: 40),
        ];
}
