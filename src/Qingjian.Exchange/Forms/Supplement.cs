using Qingjian.Platform.Messaging.Upward;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Exchange.Forms;

/// <summary>补填: a value that a platform requires for a matter and this program has no field for. It is sent with every later row.</summary>
internal sealed class Supplement
{
    public required string FormName { get; init; }
    public required string MatterId { get; init; }
    public required string Heading { get; init; }

    /// <summary>Empty once it is taken back.</summary>
    [Encrypted("向上级平台上报的内容")]
    public required string Text { get; set; }

    /// <summary>The texts of a form by matter and heading.</summary>
    /// <param name="matterIds">Ids of the matters; null for all.</param>
    public static Task<Dictionary<(string MatterId, string Heading), string>> LoadTexts(
        ExchangeDb db,
        string form,
        IReadOnlyList<string>? matterIds,
        CancellationToken ct
    )
    {
        var all = db.Supplements.AsNoTracking().Where(one => one.FormName == form);
        return (matterIds is null ? all : all.Where(one => matterIds.Contains(one.MatterId))).ToDictionaryAsync(
            one => (one.MatterId, one.Heading),
            one => one.Text,
            ct
        );
    }

    /// <summary>Stages a supplied text without committing. A value that the program has must be corrected in the matter itself, so that both agree.</summary>
    /// <param name="blanks">The headings for which the program has no value.</param>
    /// <returns>What was done, for the audit log.</returns>
    public static async Task<Outcome<string>> SetText(
        ExchangeDb db,
        string form,
        ReportedMatter matter,
        List<string> blanks,
        string heading,
        string? typed,
        CancellationToken ct
    )
    {
        if (!blanks.Contains(heading))
            return Refusal.OfField("not-blank", "heading", "只能补填本系统没有的内容。已有的内容，请到事项的页面更正。");
        var text = UserInput.Text(typed);
        if (await db.Supplements.FindAsync([form, matter.Id, heading], ct) is { } existing)
            existing.Text = text;
        else
            db.Add(
                new Supplement
                {
                    FormName = form,
                    MatterId = matter.Id,
                    Heading = heading,
                    Text = text,
                }
            );
        return $"为“{form}”{(text.Length > 0 ? "补填" : "撤回补填：")}{matter.Title}的{heading}";
    }
}
