using System.Buffers.Binary;
using System.IO.Compression;
using System.Xml.Linq;
using Org.BouncyCastle.Asn1.GM;

namespace Qingjian.Platform.Documents.Signing.Formats;

/// <summary>Seals an OFD. The signature that readers know covers the listed parts, but neither added parts nor the zip around them. The comment of the zip
/// therefore holds a further signature, over every byte before it.</summary>
public static class OfdSignature
{
    private const string Root = "OFD.xml";
    private const string ListPath = "Doc_0/Signs/Signatures.xml";
    private const string DescriptionPath = "Doc_0/Signs/Sign_0/Signature.xml";
    private const string SealPath = "Doc_0/Signs/Sign_0/Seal.esl";
    private const string ValuePath = "Doc_0/Signs/Sign_0/SignedValue.dat";
    private const int MaxParts = 5000;
    private const int MaxValueBytes = 4 << 20;

    private static ReadOnlySpan<byte> CommentHead => "Qingjian-Signature:"u8;

    /// <summary>An OFD that this program wrote, with the seal on it; or why the key did not sign.</summary>
    public static async Task<Outcome<byte[]>> Sign(byte[] unsignedOfd, ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken ct)
    {
        if (key.Certificate.CheckValidAt(at) is { } fault)
            return fault;
        return (await Write(unsignedOfd, key, mark, at, ct)).Try(out var file, out var why) ? SignedFile.EnsureVerified(file) : why;
    }

    internal static async Task<Outcome<byte[]>> Write(byte[] ofd, ISigningKey key, SealMark mark, DateTimeOffset at, CancellationToken ct)
    {
        if (!(await SesSignature.BuildSeal(key, mark, at, ct)).Try(out var seal, out var why))
            return why;
        using var source = new ZipArchive(new MemoryStream(ofd));
        var parts = source.Entries.Where(entry => entry.Name.Length > 0).ToDictionary(entry => entry.FullName, ReadEntry);
        parts.Add(SealPath, seal);
        AddDescription(parts, key.Certificate.Algorithm, mark, at);
        if (!(await SesSignature.Make(seal, parts[DescriptionPath], $"/{DescriptionPath}", key, at, ct)).Try(out var value, out why))
            return why;
        parts.Add(ValuePath, value);
        // The last two bytes of a zip are the length of its comment.
        var body = Pack(parts, at)[..^2];
        return (await key.Sign(body, ct)).Try(out var signature, out why) ? (byte[])[.. body, .. BuildComment(signature)] : why;
    }

    internal static SignatureCheck Check(byte[] file)
    {
        if (file.AsSpan().Count("PK\u0001\u0002"u8) > MaxParts)
            return SignatureCheck.Unreadable;
        var head = file.AsSpan().LastIndexOf(CommentHead);
        return (head < 0 ? null : Malformed.OrNull(() => CheckSealed(file, head)))
            ?? Malformed.OrNull(() => Classify(file))
            ?? (head < 0 ? SignatureCheck.Unreadable : SignatureCheck.Changed);
    }

    private static SignatureCheck CheckSealed(byte[] file, int head)
    {
        var body = head - 2;
        var end = head + BinaryPrimitives.ReadUInt16LittleEndian(file.AsSpan(body));
        var signature = Convert.FromHexString(Encoding.ASCII.GetString(file.AsSpan((head + CommentHead.Length)..end)));
        using var zip = new ZipArchive(new MemoryStream(file, 0, end));
        return
            file.AsSpan(body..end).SequenceEqual(BuildComment(signature))
            && SesSignature.Read(ReadSmallPart(zip, ValuePath), ReadSmallPart(zip, DescriptionPath)) is var (signer, at)
            && signer.Verifies(file.AsSpan(0, body), signature)
            ? SignatureCheck.OfSigned(signer, at, appended: end < file.Length)
            : SignatureCheck.Changed;
    }

    // Gives the verdict for a zip that has no readable signature in its comment.
    private static SignatureCheck Classify(byte[] file)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        return zip.GetEntry(Root) is null ? SignatureCheck.Unreadable
            : PartContains(DescriptionPath, SesSignature.Vendor) || PartContains(ValuePath, SesSignature.Vendor) ? SignatureCheck.Changed
            : PartContains(Root, "Signatures>") ? SignatureCheck.Foreign
            : SignatureCheck.NoSignature;

        bool PartContains(string path, string text) => ReadSmallPart(zip, path).AsSpan().IndexOf(Encoding.ASCII.GetBytes(text)) >= 0;
    }

    private static void AddDescription(Dictionary<string, byte[]> parts, KeyAlgorithm algorithm, SealMark mark, DateTimeOffset at)
    {
        var root = XElement.Load(new MemoryStream(parts[Root]));
        var ofd = root.Name.Namespace;
        var body = root.Elements(ofd + "DocBody").Single();
        var document = XElement.Load(new MemoryStream(parts[body.Element(ofd + "DocRoot")!.Value.TrimStart('/')]));
        var page = document.Element(ofd + "Pages")!.Elements().ElementAt(mark.Page).Attribute("ID")!.Value;
        body.SetElementValue(ofd + "Signatures", $"/{ListPath}");
        parts[Root] = ToXmlBytes(root);

        var references = parts.Select(part =>
            Tag("Reference", Attr("FileRef", $"/{part.Key}"), Tag("CheckValue", Convert.ToBase64String(KeyAlgorithms.Sm3(part.Value))))
        );
        var boundary = FormattableString.Invariant($"{mark.Left:0.###} {mark.Top:0.###} {mark.Width:0.###} {mark.Height:0.###}");
        var signed = Tag(
            "SignedInfo",
            Tag("Provider", Attr("ProviderName", SesSignature.Vendor)),
            Tag("SignatureMethod", algorithm.SignatureId().Algorithm.Id),
            Tag("SignatureDateTime", SesSignature.FormatUtc(at)),
            Tag("References", Attr("CheckMethod", GMObjectIdentifiers.sm3.Id), references),
            Tag("StampAnnot", Attr("ID", "s002"), Attr("PageRef", page), Attr("Boundary", boundary)),
            Tag("Seal", Tag("BaseLoc", $"/{SealPath}"))
        );
        var prefix = new XAttribute(XNamespace.Xmlns + "ofd", ofd.NamespaceName);
        var listed = Tag("Signature", Attr("ID", "s001"), Attr("Type", "Seal"), Attr("BaseLoc", $"/{DescriptionPath}"));
        parts.Add(DescriptionPath, ToXmlBytes(Tag("Signature", prefix, signed, Tag("SignedValue", $"/{ValuePath}"))));
        parts.Add(ListPath, ToXmlBytes(Tag("Signatures", prefix, Tag("MaxSignId", "s002"), listed)));

        XElement Tag(string name, params object[] content) => new(ofd + name, content);
        static XAttribute Attr(string name, string value) => new(name, value);
    }

    private static byte[] ToXmlBytes(XElement root) =>
        Encoding.UTF8.GetBytes("""<?xml version="1.0" encoding="UTF-8"?>""" + root.ToString(SaveOptions.DisableFormatting));

    private static byte[] BuildComment(byte[] signature)
    {
        byte[] comment = [0, 0, .. CommentHead, .. Encoding.ASCII.GetBytes(Convert.ToHexString(signature))];
        BinaryPrimitives.WriteUInt16LittleEndian(comment, (ushort)(comment.Length - 2));
        return comment;
    }

    private static byte[] Pack(Dictionary<string, byte[]> parts, DateTimeOffset at)
    {
        using var packed = new MemoryStream();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
            foreach (var (path, content) in parts)
            {
                var entry = zip.CreateEntry(path);
                entry.LastWriteTime = at.ToOffset(BeijingTime.Offset);
                using var stream = entry.Open();
                stream.Write(content);
            }
        return packed.ToArray();
    }

    private static byte[] ReadSmallPart(ZipArchive zip, string path) => zip.GetEntry(path) is { Length: <= MaxValueBytes } entry ? ReadEntry(entry) : [];

    private static byte[] ReadEntry(ZipArchiveEntry entry)
    {
        var content = new byte[entry.Length];
        using var stream = entry.Open();
        stream.ReadExactly(content);
        return content;
    }
}
