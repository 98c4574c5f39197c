namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>A PAdES signature over a whole PDF. PDFsharp's own signing is not used, because it fixes the sub-filter and reads the system clock.</summary>
public static partial class PdfSignature
{
    private const string TimeFormat = "yyyyMMddHHmmss";

    /// <summary>The PDF with the seal as the appearance of its signature, or why the key did not sign.</summary>
    public static async Task<Outcome<byte[]>> Sign(byte[] pdf, ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken ct)
    {
        if (key.Certificate.CheckValidAt(at) is { } fault)
            return fault;
        return (await Write(pdf, key, mark, at, ct)).Try(out var file, out var why) ? SignedFile.EnsureVerified(file) : why;
    }

    internal static async Task<Outcome<byte[]>> Write(byte[] pdf, ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken ct)
    {
        var digits = 2 * (key.Certificate.Chain.Sum(each => each.GetEncoded().Length) + key.Certificate.Own.IssuerDN.GetEncoded().Length + 1024);
        var blankEntries = Entries(key.Certificate, at, 0, 0, 0);
        var reason = PdfSealField.ToPdfString($"加盖{mark.Name}{(key.Certificate.View.Trial ? "（试用，自签名证书）" : "")}");
        var dictionary = $"<</Type/Sig/Filter/Adobe.PPKLite/SubFilter/ETSI.CAdES.detached/Reason{reason}{blankEntries}<{new string('0', digits)}> >>";
        var file = PdfSealField.Add(pdf, mark, dictionary);
        var start = file.AsSpan().LastIndexOf(Encoding.ASCII.GetBytes(blankEntries));
        var (from, to) = (start + blankEntries.Length, start + blankEntries.Length + digits + 2);
        Encoding.ASCII.GetBytes(Entries(key.Certificate, at, from, to, file.Length - to)).CopyTo(file, start);
        if (!(await CadesSignature.Make([.. file.AsSpan(0, from), .. file.AsSpan(to)], key, ct)).Try(out var signature, out var why))
            return why;
        Encoding.ASCII.GetBytes(Convert.ToHexString(signature), file.AsSpan(from + 1, digits));
        return file;
    }

    internal static SignatureCheck Check(byte[] file)
    {
        var start = file.AsSpan().LastIndexOf("/QJ_Chain<"u8);
        if (start < 0)
            return file.AsSpan().IndexOf("/QJ_Chain"u8) >= 0 ? SignatureCheck.Changed
                : file.AsSpan().IndexOf("/ByteRange"u8) >= 0 ? SignatureCheck.Foreign
                : file.AsSpan().IndexOf("%%EOF"u8) >= 0 ? SignatureCheck.NoSignature
                : SignatureCheck.Unreadable;
        var found = EntriesPattern().Match(Encoding.Latin1.GetString(file, start, Math.Min(file.Length - start, 256 << 10)));
        if (!found.Success)
            return SignatureCheck.Changed;
        var (from, to, rest, hex) = (ReadNumber("from"), ReadNumber("to"), ReadNumber("rest"), found.Groups["hex"]);
        // Nothing but the signature itself may be left out of what is signed.
        if (from != start + hex.Index - 1 || to != start + found.Length || rest > file.Length - to)
            return SignatureCheck.Changed;
        var signer = CadesSignature.FindSigner([.. file.AsSpan(0, from), .. file.AsSpan(to, rest)], Convert.FromHexString(hex.ValueSpan));
        if (signer is null || CadesSignature.ChainDigest(signer) != found.Groups["chain"].Value)
            return SignatureCheck.Changed;
        var at = BeijingTime.InstantOf(DateTime.ParseExact(found.Groups["at"].Value, TimeFormat, CultureInfo.InvariantCulture));
        return SignatureCheck.OfSigned(signer, at, appended: to + rest < file.Length);

        int ReadNumber(string name) => int.Parse(found.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
    }

    // These entries have a fixed order and length, so that they can be filled in after saving, and found without parsing the PDF.
    private static string Entries(SignerCertificate certificate, DateTimeOffset at, int from, int to, int rest) =>
        $"/QJ_Chain<{CadesSignature.ChainDigest(certificate)}>/M(D:{BeijingTime.ClockOf(at).ToString(TimeFormat, CultureInfo.InvariantCulture)}+08'00')"
        + $"/ByteRange[0 {from} {to} {rest}]".PadRight(48)
        + "/Contents";

    [GeneratedRegex(
        @"^/QJ_Chain<(?<chain>\w{64})>/M\(D:(?<at>\d{14})\+08'00'\)/ByteRange\[0 (?<from>\d+) (?<to>\d+) (?<rest>\d+)\] */Contents<(?<hex>[0-9A-F]+)>"
    )]
    private static partial Regex EntriesPattern();
}
