using Qingjian.Exchange.Forms;
using Qingjian.Exchange.Returns;

namespace Qingjian.Exchange.Batches;

/// <summary>补填: supplies a column for which the program has no value.</summary>
internal static class SupplyUpwardRow
{
    internal sealed record Request(
        [FormField("补填项目")] string Heading,
        [FormField("内容", Optional = true, MaxLength = 2000, Hint = "如填写有误，可以修改，清空后保存即为撤回")] string? Text = null
    );

    public static async Task<Refusal?> Handle(string id, Request request, ExchangeDb db, CancellationToken ct)
    {
        if (await db.Rows.AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, ct) is not { } row)
            return Refusal.NotFound;
        if ((row.Matter.CheckMayCorrect(db.Caller) ?? FormFields.Validate(request)) is { } why)
            return why;
        if (await db.Batches.IgnoreQueryFilters().Where(batch => batch.Id == row.BatchId).Select(batch => batch.Form).SingleAsync(ct) is { Partner: not null })
            return Refusal.Of("batch-for-partner", "发给协作单位的内容取自线索，不能补填。请在线索上更正或记录答复。");
        if (!(await Supplement.SetText(db, row.FormName, row.Matter, row.Blanks, request.Heading, request.Text, ct)).Try(out var auditTitle, out var refusal))
            return refusal;
        await db.Commit(new AuditRecord("upward-row.supply", "upward-row", id, auditTitle), ct);
        return null;
    }
}
