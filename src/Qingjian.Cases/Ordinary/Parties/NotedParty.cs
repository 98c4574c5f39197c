using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>The party as officers noted it on site, with its kind. What they left out is empty.</summary>
internal sealed record NotedParty(PartyForm Form, string Name, string CreditCode, string Representative, string IdNumber, string Address)
{
    public static NotedParty? Of(RecordContent? record) =>
        record is { PartyForm: { } form, PartyName.Length: > 0 }
            ? new(form, record.PartyName, record.CreditCode, record.LegalRepresentative, record.PartyIdentity ?? "", record.PartyAddress)
            : null;

    public static NotedParty? Of(Sighting? sighting) =>
        sighting is { PartyForm: { } form, PartyName.Length: > 0 }
            ? new(form, sighting.PartyName, sighting.CreditCode, sighting.Representative, sighting.PartyIdentity, sighting.Address)
            : null;

    /// <summary>Reads the party from the header of a served order, whichever version of the app produced the order.</summary>
    public static async Task<NotedParty?> LoadFromOrder(MattersDb db, SiteOrder order, CancellationToken ct)
    {
        if (await db.Set<Paper>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == order.PaperId, ct) is not { } paper)
            return null;
        var head = PaperContent.FromJson(paper.Content).Blocks.OfType<Paragraph>().TakeWhile(line => line.Kind == ParagraphKind.Flush);
        var valuesByLabel = head.Select(line => line.Text.Split('：', 2))
            .Where(parts => parts.Length == 2)
            .ToLookup(parts => parts[0], parts => parts[1].Trim());
        // The labels of the address and of the representative distinguish the four kinds of party.
        foreach (var form in Enum.GetValues<PartyForm>())
            if (
                PartyWords.Of(form) is var words
                && valuesByLabel.Contains(words.Address)
                && (words.Address != "住所" || valuesByLabel.Contains(words.Representative))
            )
            {
                var representative =
                    valuesByLabel.Contains(words.Representative) || form != PartyForm.IndividualBusiness ? GetValue(words.Representative) : order.PartyName;
                return new(
                    form,
                    order.PartyName,
                    GetValue("统一社会信用代码"),
                    representative,
                    GetValue("经营者身份证件号码") + GetValue("身份证件号码"),
                    GetValue(words.Address)
                );
            }
        return null;

        string GetValue(string word) => valuesByLabel[word].FirstOrDefault() ?? "";
    }

    /// <summary>The party, completed by what was known before.</summary>
    /// <param name="registered">The register lists the party with a credit code, so the registered name and code take precedence.</param>
    public Party MergeInto(Party known, bool registered)
    {
        var address = UserInput.Optional(Address) ?? known.Address;
        var number = UserInput.Optional(IdNumber) ?? (known.Name == Name ? known.IdNumber() : null);
        if (Form == PartyForm.NaturalPerson)
            return new(PartyKind.Person, Name, number, null, address, known.Phone) { Form = Form };
        var code = UserInput.Optional(CreditCode) ?? (known.Kind == PartyKind.Organisation ? known.CreditCode : null);
        var party = registered
            ? known.FillBlanks(Representative, Address)
            : new(PartyKind.Organisation, Name, code, UserInput.Optional(Representative) ?? known.LegalRepresentative, address, known.Phone);
        return party with { Form = Form, OperatorNumber = Form == PartyForm.IndividualBusiness ? number : null };
    }
}
