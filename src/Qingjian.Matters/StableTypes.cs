using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters;

// The requests and answers of the stable interface. Other programs rely on their names and fields, except those marked [PagesOnly].

/// <param name="PatrolId">The patrol on which the clue was found. The area then defaults to that of the patrol's grid, and an unknown target is named by
/// the place.</param>
internal sealed record StableClueRequest(
    [FormField<Clue>] string SourceCode,
    [FormField("来源细分", Optional = true)] string? SourceSubcode,
    [FormField<Clue>] DateTimeOffset FoundAt,
    [FormField<Clue>("被反映的企业", Optional = true, Hint = "可输入部分名称、拼音首字母、统一社会信用代码。如不在库中，请留空并填写下方的对象。")]
        string? EnterpriseId,
    [FormField("排放口", Optional = true, Hint = "同一排放口在办的线索将自动关联。", Example = "不指明")] string? OutletId,
    [FormField<Clue>("被反映对象", Optional = true, Example = "单位、个人或地点")] string? Target,
    [FormField<Clue>(Optional = true)] string? Division,
    [FormField<Clue>(Optional = true)] string? Place,
    [FormField<Clue>] string Element,
    [FormField<Clue>(Hint = "时间、地点和具体情况。")] string Content,
    [FormField("附件", Optional = true)] IReadOnlyList<string>? FileIds,
    [property: PagesOnly] string? PatrolId = null,
    double? Longitude = null,
    double? Latitude = null
);

internal sealed record StableCreatedClue(string Id, string Number);
