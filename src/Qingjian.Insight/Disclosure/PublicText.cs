using Qingjian.Matters.Contract;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Insight.Disclosure;

/// <summary>One field of the explicit list of 办法30 art 62, before and after masking.</summary>
/// <param name="Key">Stable name.</param>
/// <param name="Label">Chinese.</param>
/// <param name="Before">As it stands in the decision.</param>
/// <param name="After">As it is published.</param>
/// <param name="Hits">What was hidden or is doubtful in <paramref name="Worded"/>, or in <paramref name="Before"/> if nobody reworded the field.</param>
/// <param name="Edited">A person reworded the field.</param>
/// <param name="Worded">As the person wrote it; masked like the decision's own words.</param>
internal sealed record PublicField(
    string Key,
    string Label,
    string Before,
    string After,
    IReadOnlyList<MaskHit> Hits,
    bool Edited = false,
    string? Worded = null
)
{
    /// <summary>The text to which the positions of the hits refer.</summary>
    public string Typed() => Worded ?? Before;
}

/// <summary>The public text of a decision. It is masked again whenever it may have changed, and finally on publication. So masking does not depend on who wrote
/// the text, on what the case file contained then, or on the build that prepared it, and no text has to be refused.</summary>
internal static class PublicText
{
    // These fields are copied without masking, unless a person rewords them.
    private static readonly string[] Whole = ["number", "party", "creditCode", "legalRepresentative", "agency", "decidedOn"];

    /// <summary>The fields of 办法30 art 62, and no others.</summary>
    public static List<PublicField> Of(DecisionText text)
    {
        var fields = new List<PublicField>
        {
            New("number", "行政处罚决定书文号", text.Number),
            New("party", text.IsOrganisation ? "当事人名称" : "当事人姓名", text.PartyName),
        };
        if (text.IsOrganisation)
        {
            fields.Add(New("creditCode", "统一社会信用代码", text.CreditCode ?? ""));
            fields.Add(New("legalRepresentative", text.RepresentativeWord, text.LegalRepresentative ?? ""));
        }
        fields.Add(New("cause", "违法行为类型", text.CauseName));
        fields.Add(New("facts", "主要违法事实", text.Facts));
        fields.Add(New("place", "违法地点", text.Place));
        fields.Add(New("basis", "处罚依据", text.Basis));
        fields.Add(New("result", "处罚结果", text.Result));
        fields.Add(New("agency", "作出决定的机关", text.Agency));
        fields.Add(New("decidedOn", "决定日期", text.DecidedOn.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)));
        return Masked(fields, text, []);

        static PublicField New(string key, string label, string value) => new(key, label, value, value, []);
    }

    /// <summary>Masks the fields again, using the current case data and masking choices.</summary>
    public static List<PublicField> Masked(IEnumerable<PublicField> fields, DecisionText text, IReadOnlyCollection<Decided> decided)
    {
        var rules = Rules(text) with { Decided = decided };
        return [.. fields.Select(field => Whole.Contains(field.Key) && !field.Edited ? field : Mask(field))];

        PublicField Mask(PublicField field)
        {
            // Fields edited under an earlier build have no stored wording, so their published text is used.
            var worded = field.Edited ? field.Worded ?? field.After : null;
            var masked = Platform.Documents.Masking.Mask.Text(worded ?? field.Before, rules);
            return field with { After = masked.After, Hits = masked.Hits, Worded = worded };
        }
    }

    /// <summary>The public text of a field; empty if there is no such field.</summary>
    public static string Said(this IEnumerable<PublicField> fields, string key) => fields.FirstOrDefault(field => field.Key == key)?.After ?? "";

    /// <summary>Records the digest of the fields' public text in the evidence log, and returns the digest.</summary>
    public static string Publishes(this UnitOfWork work, IEnumerable<PublicField> fields)
    {
        var bytes = Encoding.UTF8.GetBytes(
            JsonSerializer.Serialize(
                fields.Select(f => new
                {
                    f.Key,
                    f.Label,
                    f.After,
                }),
                StoredJson.Options
            )
        );
        var digest = Convert.ToHexStringLower(SHA256.HashData(bytes));
        work.AttachDigest(digest).Audit.AddEvidence("publish", digest, bytes.Length);
        return digest;
    }

    /// <summary>The rules for which people and organisations may be named in the public text of a decision.</summary>
    public static MaskRules Rules(DecisionText text)
    {
        string?[] keep =
        [
            text.PartyName,
            text.Agency,
            text.Number,
            .. text.IsOrganisation ? [text.CreditCode, text.LegalRepresentative] : Array.Empty<string?>(),
        ];
        return new([.. keep.OfType<string>()], text.OtherPersons) { Unnamed = text.OtherOrganisations };
    }
}
