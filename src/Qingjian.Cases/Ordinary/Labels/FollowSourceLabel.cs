namespace Qingjian.Cases.Ordinary.Labels;

/// <summary>Updates the conditions of case labels when a source label is renamed, so that they still select the same sources.</summary>
[StoredName("CaseLabelsFollowLabel", Title = "案件标签的条件随之改名")]
internal sealed class FollowSourceLabel(MattersDb db, PutCaseLabels labeller) : IHandle<LabelRenamed>
{
    public async Task HandleEvent(LabelRenamed message, CancellationToken ct)
    {
        foreach (var label in (await db.Set<CaseLabel>().ToListAsync(ct)).Where(each => each.Rule.Segment == message.From))
        {
            label.Rule = label.Rule with { Segment = message.To };
            await labeller.ApplyLabel(
                label,
                new AuditRecord("case.label.put", "case-label", label.Id, $"案件标签“{label.Name}”的条件：“{message.From}”改名为“{message.To}”"),
                ct
            );
        }
    }
}
