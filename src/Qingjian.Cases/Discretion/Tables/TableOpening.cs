using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>Reports to the opening guide whether a real table, not just an example, is available for assessing fines.</summary>
internal sealed class TableOpening(MattersDb db, Rulebook book) : IOpeningSource
{
    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var states = await db.Set<OwnTable>().Where(each => !each.ExampleOnly && !each.IsItem).Select(each => each.State).Distinct().ToListAsync(ct);
        var hasRealTable = states.Contains(OwnTableState.Confirmed) || book.DiscretionTables.Any(table => !table.ExampleOnly);
        const string why = "没有本省的裁量基准，罚款数额只能由承办人在法定幅度内提出并说明理由。";
        OpeningLack lack = states.Contains(OwnTableState.Drafted)
            ? new("裁量表在等法制审核确认", why, "核对并确认", "/discretion", Permission.ConfirmRules)
            : new("没有本省的裁量表", why, "导入裁量表", "/discretion", Permission.DispatchTasks);
        return
        [
            new(
                OpeningStep.Law,
                hasRealTable ? 1 : 0,
                1,
                "项",
                hasRealTable ? "已有裁量表" : "",
                "/local-rules",
                Permission.ConfirmRules,
                hasRealTable ? [] : [lack]
            ),
        ];
    }
}
