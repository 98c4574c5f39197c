using Qingjian.Exchange.Returns;

namespace Qingjian.Exchange.Batches;

/// <summary>补填: gives a column for which the house has nothing. What the house does know is mended at the matter, so that both say the same.</summary>
internal static class SupplyUpwardRow
{
    internal sealed record Request(
        [Asks("补填项目")] string Heading,
        [Asks("内容", Optional = true, Most = 2000, Hint = "填错的可以再改，清空后保存即为撤回")] string? Text = null
    );

    public static async Task<Results<NoContent, ProblemHttpResult>> Handle(string id, Request request, ExchangeDb db, CancellationToken stop)
    {
        if (await db.Rows.AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, stop) is not { } row)
            return Problems.NotFound();
        if ((row.Matter.NotFor(db.Caller) ?? AskedFields.Fault(request)) is { } why)
            return why.ToProblem();
        if (!row.Blanks.Contains(request.Heading))
            return Refusal.OfField("not-blank", "heading", "只能补填本系统没有的内容。已有的内容，请到事项的页面更正。").ToProblem();
        var text = Typed.Text(request.Text);
        if (await db.Supplements.FindAsync([row.FormName, row.MatterId, request.Heading], stop) is { } given)
            given.Text = text;
        else
            db.Add(
                new Supplement
                {
                    FormName = row.FormName,
                    MatterId = row.MatterId,
                    Heading = request.Heading,
                    Text = text,
                }
            );
        var did = text.Length > 0 ? "补填" : "撤回补填：";
        await db.Commit(new Act("upward-row.supply", "upward-row", id, $"为“{row.FormName}”{did}{row.Matter.Title}的{request.Heading}"), stop);
        return TypedResults.NoContent();
    }
}
