using System.IO.Compression;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Binding;

/// <summary>The progress of binding a case file.</summary>
/// <param name="Done">Documents that are ready.</param>
/// <param name="Total">All documents. When all are ready, only the catalogue and the binding remain.</param>
internal sealed record BindingProgress(int Done, int Total);

/// <summary>Makes the three forms of a case file: a zip of the originals, one PDF, and the bundle for a court.</summary>
internal sealed partial class CaseFileExporter(
    MattersDb db,
    Dossier dossier,
    DossierCatalogue catalogue,
    BoundFile binder,
    FileStore files,
    StepProofs proofs,
    InspectionBundle inspections,
    HeldResults results,
    IEvidenceBundles bundles
)
{
    [GeneratedRegex(@"[\\/:*?""<>|\p{C}]")]
    private static partial Regex ForbiddenChars { get; }

    // Matches the actions whose records show the agency's internal discussions, or where the case came from.
    [GeneratedRegex("review|discuss|return|propose-filing|hearing-report")]
    private static partial Regex InternalActionPattern { get; }

    /// <summary>Builds a valid file name from 案卷, the case number and the party.</summary>
    public static string BuildFileName(Case caseFile) =>
        ToSafeFileName($"案卷 {(caseFile.Number.Length > 0 ? caseFile.Number : caseFile.ClueNumber)} {caseFile.Party.Name}");

    /// <summary>Checks the steps of the case, its tracks, its visits and its samples against the evidence log.</summary>
    public async Task<ProvedLine> ProveSteps(Case caseFile, bool sign, CancellationToken ct) =>
        await proofs.VerifyHistory(
            [
                .. Dossier.ListEvidenceObjects(caseFile),
                .. (await dossier.ListVisits(caseFile, ct)).Select(visit => new EvidenceObject("inspection", visit.Id)),
                .. await ListSampleObjects(caseFile, ct),
            ],
            sign,
            ct
        );

    private async Task<IEnumerable<EvidenceObject>> ListSampleObjects(Case caseFile, CancellationToken ct) =>
        (await results.ListSamples(caseFile, ct)).Select(sample => new EvidenceObject("field-sample", sample.Id));

    /// <summary>Writes a zip of every document as it was issued or received.</summary>
    public async Task WriteZip(Case caseFile, Stream into, CancellationToken ct)
    {
        var items = await ListItems(caseFile, ct);
        var names = items
            .Select((item, at) => $"{(item.Side ? "副卷" : "正卷")}/{at + 1:000} {ToSafeFileName($"{item.Title} {item.Number}".Trim())}{ExtensionOf(item)}")
            .ToList();
        var writeCatalogue = await catalogue.LoadWriter(caseFile, items, DossierCatalogue.NameHeading, ct);
        await using var archive = new ZipArchive(into, ZipArchiveMode.Create, leaveOpen: true);
        await AddZipEntry(archive, "卷内目录.docx", new MemoryStream(writeCatalogue(names)), ct);
        foreach (var (item, name) in items.Zip(names))
        {
            await AddZipEntry(archive, name, item.Docx is { } docx ? new MemoryStream(await docx()) : files.Open(item.File!), ct);
            foreach (var (at, scan) in item.SignedScans.Index())
                await AddZipEntry(archive, Path.ChangeExtension(name, null) + NameSignedScan(item, at), files.Open(scan), ct);
            if (item.Stamped is not { } stamped)
                continue;
            var signed = await db.LoadStampedFiles(stamped, ct);
            await AddZipEntry(archive, Path.ChangeExtension(name, ".pdf"), new MemoryStream(signed.Pdf), ct);
            await AddZipEntry(archive, Path.ChangeExtension(name, ".ofd"), new MemoryStream(signed.Ofd), ct);
        }
    }

    /// <summary>正卷 and 副卷 as one PDF.</summary>
    public async Task<Outcome<byte[]>> BindPdf(Case caseFile, Func<BindingProgress, Task> reportProgress, CancellationToken ct) =>
        await Bind(caseFile, await ListItems(caseFile, ct), reportProgress, ct);

    /// <summary>Writes a zip of the 正卷 as a PDF and the bundle that proves it. Neither contains anything about the 副卷, the clue or the informant.</summary>
    /// <param name="scratch">An empty file for the inner zip.</param>
    /// <returns>Why the zip could not be made; null if it was written.</returns>
    public async Task<Refusal?> WriteCourtPackage(Case caseFile, Stream into, Stream scratch, Func<BindingProgress, Task> reportProgress, CancellationToken ct)
    {
        var all = await ListItems(caseFile, ct);
        var mainItems = all.FindAll(item => !item.Side);
        if (!(await Bind(caseFile, mainItems, reportProgress, ct)).Try(out var pdf, out var why))
            return why;
        if (!(await bundles.Write(await BuildBundleRequest(caseFile, mainItems, all.FindAll(item => item.Side), ct), scratch, ct)).Try(out _, out why))
            return why;
        scratch.Position = 0;
        await using var archive = new ZipArchive(into, ZipArchiveMode.Create, leaveOpen: true);
        await AddZipEntry(archive, "正卷.pdf", new MemoryStream(pdf), ct);
        await AddZipEntry(archive, "证据包.zip", scratch, ct);
        return null;
    }

    /// <summary>The documents, with the verified history at the end of the 正卷.</summary>
    public async Task<List<DossierItem>> ListItems(Case caseFile, CancellationToken ct)
    {
        var items = (await dossier.ListItems(caseFile, ct)).ToList();
        var line = ProvedSteps.WriteDocx(caseFile, await ProveSteps(caseFile, sign: true, ct), db.Now);
        items.Insert(
            items.Count(item => !item.Side),
            new(DossierPart.Other, ProvedSteps.Title, Number: null, caseFile.Agency.Name, db.Today) { Docx = () => Task.FromResult(line) }
        );
        return items;
    }

    private async Task<Outcome<byte[]>> Bind(Case caseFile, List<DossierItem> items, Func<BindingProgress, Task> reportProgress, CancellationToken ct)
    {
        await reportProgress(new(0, items.Count));
        var sheets = new List<BoundSheet>();
        foreach (var item in items)
            sheets.Add(
                new($"{(item.Side ? "副卷 " : "")}{item.Title}", item.Docx is { } docx ? await docx() : null, item.InRecord ? null : item.File)
                {
                    IsGenerated = item.Paper is null,
                    StampedPdf = item.Stamped is { } stamped ? (await db.LoadStampedFiles(stamped, ct)).Pdf : null,
                    SignedScans = item.SignedScans,
                }
            );
        var writeCatalogue = await catalogue.LoadWriter(caseFile, items, DossierCatalogue.PageHeading, ct);
        return await binder.Bind(sheets, pages => writeCatalogue([.. pages.Zip(items, FormatPage)]), done => reportProgress(new(done, items.Count)), ct);
    }

    /// <summary>Builds the proof for the documents shown, leaving out the records that reveal anything about the 副卷.</summary>
    public async Task<BundleRequest> BuildBundleRequest(Case caseFile, List<DossierItem> mainItems, List<DossierItem> sideItems, CancellationToken ct)
    {
        var visits = new List<BundleRequest>();
        foreach (var visit in await dossier.ListVisits(caseFile, ct))
            visits.Add((await inspections.Gather(visit.Id, ct))!);
        var papers = new List<BundlePaper>();
        foreach (var item in mainItems.Where(item => item.Paper is not null))
        {
            papers.Add(new($"{item.Title}{item.Number}.docx", await item.Docx!()));
            if (item.Stamped is { } stamped)
                papers.AddRange((await db.LoadStampedFiles(stamped, ct)).ToBundlePapers($"{item.Title}{item.Number}"));
        }
        List<EvidenceObject> objects =
        [
            .. Dossier.ListEvidenceObjects(caseFile),
            .. visits.SelectMany(visit => visit.Further.Prepend(visit.About)),
            .. await ListSampleObjects(caseFile, ct),
            .. mainItems.Select(item => item.Paper).OfType<Paper>().Select(paper => new EvidenceObject(paper.OwnerType, paper.OwnerId)),
        ];
        var sideDigests = sideItems
            .SelectMany(item => new[] { item.Paper?.DocxSha256 ?? item.File?.Sha256, item.Stamped?.PdfSha256, item.Stamped?.OfdSha256 })
            .Concat(sideItems.SelectMany(item => item.SignedScans).Select(scan => scan.Sha256))
            .OfType<string>()
            .ToHashSet();
        var ids = objects.ConvertAll(each => each.Id);
        var steps = await db.Set<Step>().AsNoTracking().Where(step => ids.Contains(step.ObjectId)).ToListAsync(ct);
        // Only a task's papers are included, because its steps repeat the clue.
        var withheldSteps = steps.Where(step =>
            step.ObjectType == "task" || InternalActionPattern.IsMatch(step.Kind) || sideDigests.Contains(step.Sha256 ?? "")
        );
        var signedCopies = from item in mainItems where item.Paper is not null from scan in item.SignedScans select ToExhibit(item, scan);
        var exhibits = mainItems.Where(item => item.File is not null).Concat(signedCopies).ToList();
        return new(
            objects[0],
            objects[1..],
            [.. exhibits.Select(item => item.File!.Id).Union(visits.SelectMany(visit => visit.Files))],
            [.. papers, .. visits.SelectMany(visit => visit.Papers)]
        )
        {
            Title = $"{caseFile.Title} {caseFile.Number}（正卷）",
            Notes =
            [
                .. visits.SelectMany(visit => visit.Notes),
                .. exhibits.Select(item => new BundleNote(item.File!.Sha256, item.Title, item.Part.InChinese(), [("提供者", item.By)])),
            ],
            Withheld = withheldSteps.Select(step => step.EntryId).OfType<string>().Concat(sideDigests).ToHashSet(),
        };
    }

    /// <summary>What follows the name of a paper in the name of one of its signed scans, with the extension.</summary>
    public static string NameSignedScan(DossierItem item, int at) =>
        $"（签章件{(item.SignedScans.Count > 1 ? $"{at + 1:00}" : "")}）{FileKinds.EndingOf(item.SignedScans[at].Type)}";

    private static DossierItem ToExhibit(DossierItem paper, StoredFile scan) => paper with { Title = $"{paper.Title}（签章件）", File = scan };

    private static async Task AddZipEntry(ZipArchive archive, string name, Stream content, CancellationToken ct)
    {
        await using (content)
        await using (var entry = await archive.CreateEntry(name, CompressionLevel.Fastest).OpenAsync(ct))
            await content.CopyToAsync(entry, ct);
    }

    private static string FormatPage(int? first, DossierItem item) =>
        first is { } page ? $"{page}"
        : item.InRecord ? "见笔录"
        : "电子件";

    private static string ExtensionOf(DossierItem item) =>
        item.Docx is not null ? ".docx" : ToSafeFileName(Path.GetExtension(item.File!.Name).ToLowerInvariant());

    /// <summary>Removes the characters that file systems reject, and limits the length.</summary>
    public static string ToSafeFileName(string name, int max = 80)
    {
        var plain = ForbiddenChars.Replace(name, "");
        return plain.Length > max ? plain[..max] : plain;
    }
}
