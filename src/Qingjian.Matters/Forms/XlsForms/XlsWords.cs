using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>The column names and keywords shared by the XLSForm reader and writer.</summary>
internal static class XlsWords
{
    /// <summary>Columns of the survey sheet with their widths: those of the standard, then this program's own.</summary>
    public static readonly (string Name, double Width)[] Survey =
    [
        ("type", 22),
        ("name", 14),
        ("label", 50),
        ("hint", 44),
        ("required", 9),
        ("relevant", 30),
        ("constraint", 24),
        ("constraint_message", 24),
        ("default", 12),
        ("finding", 20),
        ("unit", 12),
        ("factor", 9),
        ("article", 26),
        ("violation_codes", 16),
        ("evidence", 16),
        ("evidence_on_no", 15),
        ("same_as", 14),
        ("says_part", 22),
        ("says_yes", 60),
        ("says_no", 60),
        ("says_value", 50),
        ("facts", 70),
    ];

    public static readonly string[] Choices = ["list_name", "name", "label"];

    public static readonly string[] Settings = ["form_title", "form_id", "version", "industries"];

    public static readonly (string Name, string Word)[] YesNoNa = [("yes", "是"), ("no", "否"), ("na", "不适用")];

    public static readonly (string Name, string Word)[] Evidence =
    [
        ("photo", "照片"),
        ("video", "录像"),
        ("sample", "采样"),
        ("data", "数据"),
        ("copy", "复印件"),
        ("interview", "询问"),
    ];

    public static readonly (RecordPart Part, string Word)[] Parts =
    [
        (RecordPart.Production, "建设和生产情况"),
        (RecordPart.Permits, "环保手续"),
        (RecordPart.Treatment, "产污和治污设施运行情况"),
        (RecordPart.Sampling, "采样及拍摄情况"),
        (RecordPart.Other, "其他"),
    ];

    /// <summary>The types that need no choice list. If several types map to one kind, the writer uses the first.</summary>
    public static readonly (string Type, AnswerType Kind)[] Types =
    [
        ("text", AnswerType.Text),
        ("string", AnswerType.Text),
        ("phone number", AnswerType.Text),
        ("barcode", AnswerType.Text),
        ("decimal", AnswerType.Number),
        ("integer", AnswerType.Number),
        ("int", AnswerType.Number),
        ("range", AnswerType.Number),
        ("date", AnswerType.Day),
        ("time", AnswerType.Time),
        ("dateTime", AnswerType.Moment),
        ("date time", AnswerType.Moment),
        ("geopoint", AnswerType.Position),
        ("gps", AnswerType.Position),
        ("location", AnswerType.Position),
        ("image", AnswerType.Photo),
        ("photo", AnswerType.Photo),
        ("video", AnswerType.Photo),
        ("note", AnswerType.Note),
    ];

    public static readonly (string Sign, FormComparison Comparison)[] Signs =
    [
        ("=", FormComparison.Equal),
        ("<", FormComparison.Less),
        ("<=", FormComparison.AtMost),
        (">", FormComparison.Greater),
        (">=", FormComparison.AtLeast),
    ];

    /// <summary>Maps older and Chinese column names to the current ones.</summary>
    public static readonly Dictionary<string, string> OlderColumns = new()
    {
        ["relevance"] = "relevant",
        ["value"] = "name",
        ["tag"] = "name",
        ["caption"] = "label",
        ["command"] = "type",
        ["constraining_message"] = "constraint_message",
        ["jr:constraintmsg"] = "constraint_message",
        ["title"] = "form_title",
        ["set_form_title"] = "form_title",
        ["id_string"] = "form_id",
        ["set_form_id"] = "form_id",
        ["类型"] = "type",
        ["题型"] = "type",
        ["名称"] = "name",
        ["标签"] = "label",
        ["提示"] = "hint",
        ["必填"] = "required",
        ["列表名"] = "list_name",
        ["列表名称"] = "list_name",
    };
}
