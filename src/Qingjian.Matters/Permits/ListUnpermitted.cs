namespace Qingjian.Matters.Permits;

/// <summary>The sources that may need a permit and have none on file.</summary>
internal static class ListUnpermitted
{
    /// <param name="Path">The page of the request or the clue.</param>
    internal sealed record Row(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string DivisionName,
        string IndustryName,
        PermitLack Lack,
        string Why,
        string Facts,
        string Request,
        PermitQuestionState State,
        string? Remark,
        DateOnly? AskAgainOn,
        string? Path
    )
    {
        internal bool Waits => State is PermitQuestionState.Open or PermitQuestionState.Answered or PermitQuestionState.Unanswered;
    }

    internal sealed record Filter(string? EnterpriseId = null);

    public static readonly ListDefinition<Row, Row> Definition = new(
        "是否应当持证",
        Permission.ReadClues,
        ("permit.missing-export", "list", "permit-missing"),
        LoadRows
    )
    {
        Topic = "permits",
        IsSelectable = true,
        SearchTexts = [row => row.EnterpriseName, row => row.IndustryName],
        Tabs = new()
        {
            { "needed", "应持证或已到期", row => row.Waits && (row.Lack == PermitLack.Needed || row.Lack == PermitLack.Expired) },
            { "depends", "视规模和工艺", row => row.Waits && row.Lack == PermitLack.Depends },
            { "incomplete", "许可信息待补全", row => row.Waits && row.Lack == PermitLack.Incomplete },
            { "asked", "等企业说明", row => row.State == PermitQuestionState.Asked },
            { "done", "已处理", row => row.State == PermitQuestionState.Clue || row.State == PermitQuestionState.Settled },
            { "all", row => true },
        },
        ["enterpriseName"] = new("企业", 32),
        ["industryName"] = new("行业", 20),
        ["state"] = new("状态", 14) { FormatAs = CellKind.State },
        ["why"] = new("列出原因", 52),
        ["remark"] = new("处理情况", 28),
        ["askAgainOn"] = new("再问日期") { Hidden = true },
        ["divisionName"] = new("区县", 16) { Hidden = true },
    };

    private static async Task<List<Row>> LoadRows(Filter filter, MattersDb db, FindUnpermitted unpermitted, CancellationToken ct)
    {
        var notes = await PermitNotes.Read(db, filter.EnterpriseId, ct);
        return (await unpermitted.ListUnpermitted(filter.EnterpriseId, ct))
            .OrderBy(each => notes.GetStatus(each).State is PermitQuestionState.Clue or PermitQuestionState.Settled)
            .ToList()
            .ConvertAll(each =>
            {
                var (firm, (state, note, path)) = (each.Firm, notes.GetStatus(each));
                return new Row(
                    each.Id,
                    firm.Id,
                    firm.Name,
                    firm.Division,
                    firm.DivisionName,
                    firm.IndustryName,
                    each.Lack,
                    each.Why,
                    each.Facts,
                    each.Request,
                    state,
                    note?.Describe(),
                    note?.AskAgainOn,
                    path
                );
            });
    }
}
