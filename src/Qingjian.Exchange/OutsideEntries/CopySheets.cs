using Qingjian.Exchange.Forms;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.OutsideEntries;

/// <summary>A matter as it stands now, in the form of the other system.</summary>
/// <param name="Cells">By heading, with the personal ones in full.</param>
internal sealed record CopySheet(UpwardForm Form, MatterFields Fields, FormFiller Filler, List<string> Blanks, Dictionary<string, string> Cells)
{
    public bool IsPersonal(UpwardColumn column) => column.Field is { } field && Fields.Value(field) is PersonalField;

    /// <summary>The digest leaves out personal cells, because it could otherwise be used to test guesses at them.</summary>
    public string Digest =>
        Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(Form.Columns.Where(each => !IsPersonal(each)).Select(each => Cells[each.Name])))
        );
}

internal sealed class CopySheets(ExchangeDb db, UpwardForms forms)
{
    public async Task<Outcome<CopySheet>> LoadSheet(OutsideEntry entry, CancellationToken ct)
    {
        // A sealed case is never reported, not even by its own team.
        if (await db.CaseSeals.AnyAsync(seal => seal.ObjectId == entry.MatterId, ct))
            return Refusal.Of("entry-secret", "该事项属于保密的专案，不录入外部系统。");
        if (
            await forms.FindInAnyArea(entry.FormName, ct) is not { } form
            || await forms.FindReportable(form.Subject)!.Read(since: null, [entry.MatterId], ct).ToListAsync(ct) is not [var fields]
        )
            return Refusal.Of("entry-gone", "该事项已经撤回，或不再属于该系统，无需录入。如已经录入，请在对方系统中撤销。");
        if (fields.Hold is { } hold)
            return Refusal.Of("entry-held", $"该事项暂停录入。{hold}");
        var (filler, supplied) = (new FormFiller(form, includePersonal: true), await Supplement.LoadTexts(db, form.Name, [entry.MatterId], ct));
        var filled = filler.Fill(fields, heading => supplied.GetValueOrDefault((entry.MatterId, heading)));
        return new CopySheet(form, fields, filler, filled.Blanks, form.ByHeading(filled.Cells));
    }
}
