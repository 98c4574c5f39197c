using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>What the second officer's phone shows to the first: <c>QJ:V:about:person:notebook:notes:files:last hash:phone:signature</c>.</summary>
/// <param name="About">Id of the notebook that it joins, or digest of the sheet that it signs.</param>
/// <param name="Notes">How many notes the second phone had at that time; <paramref name="Head"/> is the hash of the last.</param>
internal sealed record PhoneCode(string About, string PersonId, string NotebookId, int Notes, string Head, string PhoneId)
{
    /// <summary>Parses a code; null if the text is not such a code.</summary>
    public static PhoneCode? TryParse(string? text) =>
        text?.Split(':') is ["QJ", "V", var about, var person, var notebook, var notes, _, var head, var phone, _]
        && int.TryParse(notes, CultureInfo.InvariantCulture, out var count)
            ? new(about, person, notebook, count, head, phone)
            : null;

    /// <summary>Whether the text is a code about the given subject, signed by an enrolled phone of this person.</summary>
    public static async Task<bool> IsValid(MattersDb db, IPostHolders holders, string text, string about, string personId, CancellationToken ct)
    {
        if (TryParse(text) is not { } code || code.About != about || code.PersonId != personId)
            return false;
        // The second officer may belong to a different office from the user who uploads the notebook.
        var phone = await db.Set<Phone>().IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(each => each.Id == code.PhoneId, ct);
        var signatureAt = text.LastIndexOf(':');
        return phone?.HasSigned(text[..signatureAt], text[(signatureAt + 1)..]) == true && (await phone.FindOwner(holders, ct)).PersonId == personId;
    }
}
