using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters.Assistance;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Documents.OfficialSeals.Signatures;
using Qingjian.Platform.Documents.Papers.Writing;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Binding;

/// <summary>One document of a case file.</summary>
/// <param name="Title">题名.</param>
/// <param name="Number">文号; null where it has none.</param>
/// <param name="By">责任者.</param>
/// <param name="Day">Its Beijing day.</param>
internal sealed record DossierItem(DossierPart Part, string Title, string? Number, string By, DateOnly Day)
{
    /// <summary>Whether the document is in the 副卷.</summary>
    public bool Side => Part >= DossierPart.Source;

    /// <summary>The paper, if the document is an issued paper.</summary>
    public Paper? Paper { get; init; }

    /// <summary>Set if that paper carries the official seal.</summary>
    public StampedPaper? Stamped { get; init; }

    /// <summary>The scans of that paper as it was signed or stamped by hand, which stand in place of its DOCX.</summary>
    public IReadOnlyList<StoredFile> SignedScans { get; init; } = [];

    /// <summary>Gives the DOCX of a paper or record; null for a file.</summary>
    public Func<Task<byte[]>>? Docx { get; init; }

    /// <summary>The evidence file as received; null for a paper.</summary>
    public StoredFile? File { get; init; }

    /// <summary>The id of a piece of evidence that has no file and that this document shows in full.</summary>
    public string? EvidenceId { get; init; }

    /// <summary>Whether the file is already shown in the sheets of the visit's record.</summary>
    public bool InRecord { get; init; }

    /// <summary>The page that opens the document's file, for a file that may have been uploaded in another area.</summary>
    public string? Path { get; init; }
}

/// <summary>案卷: everything of a case in the order in which it is bound.</summary>
internal sealed class Dossier(
    MattersDb db,
    FileStore files,
    PrintedRecord printed,
    RecordSheets sheets,
    IExpertAdvice advice,
    CaseRecords records,
    HeldResults results,
    DossierUploads uploads
)
{
    public const string ComplaintSource = "public_complaint";

    /// <summary>Lists the sealed records of the case's visits, oldest first.</summary>
    public async Task<IReadOnlyList<Inspection>> ListVisits(Case caseFile, CancellationToken ct)
    {
        var furtherVisitIds = db.Set<CaseEvidence>().Where(e => e.CaseId == caseFile.Id && e.Origin == "inspection").Select(e => e.OriginId);
        // An on-the-spot penalty refers to no record; it is based on the visit of its clue.
        var task = caseFile.OnTheSpot ? await db.Clues.Where(clue => clue.Id == caseFile.ClueId).Select(clue => clue.TaskId).SingleOrDefaultAsync(ct) : null;
        return await db
            .Inspections.AsNoTracking()
            .Where(i => i.State == InspectionState.Sealed && (i.Id == caseFile.InspectionId || i.TaskId == task || furtherVisitIds.Contains(i.Id)))
            .OrderBy(i => i.StartedAt)
            .ToListAsync(ct);
    }

    /// <summary>The case and its sub-procedures.</summary>
    public static List<EvidenceObject> ListEvidenceObjects(Case caseFile) =>
        [
            new(caseFile.OnTheSpot ? "spot-penalty" : "case", caseFile.Id),
            .. caseFile.ListCompanions().Select(track => new EvidenceObject(track.Type, track.Id)),
        ];

    /// <summary>Lists the documents in order. Each paper is followed by its notice, proof of service and corrections, and each file appears only
    /// once.</summary>
    public async Task<IReadOnlyList<DossierItem>> ListItems(Case caseFile, CancellationToken ct)
    {
        var visits = await ListVisits(caseFile, ct);
        var assistRequestIds = await db.Set<AssistRequest>().Where(each => each.ClueId == caseFile.ClueId).Select(each => each.Id).ToListAsync(ct);
        var samples = await results.ListSamples(caseFile, ct);
        List<string> owners =
        [
            caseFile.ClueId,
            .. caseFile.ListOwnerIds(),
            .. assistRequestIds,
            .. samples.Select(sample => sample.Id),
            .. visits.SelectMany(visit => new[] { visit.Id, visit.TaskId }),
        ];
        var opinions = await advice.ListFor(owners, ct);
        owners.AddRange(opinions.Select(each => each.Id));
        var papers = await db.Set<Paper>()
            .AsNoTracking()
            .Where(p => owners.Contains(p.OwnerId) && p.CancelledReason == null)
            .OldestFirst()
            .ThenBy(p => p.Code)
            .ToListAsync(ct);
        List<List<DossierItem>> groups = [.. await GroupPapers(caseFile, papers, ct)];
        groups.AddRange(await ListCopiedPapers(caseFile, [.. samples.Select(sample => sample.Report?.PaperId)], ct));
        foreach (var visit in visits)
            groups.Add(await ListVisitItems(caseFile, visit, ct));
        var fileItems = await uploads.ListItems(caseFile, papers, ct);
        // A report that is evidence follows its cover under its own title, and not under the name of its file.
        groups = groups.ConvertAll(group =>
            group.ConvertAll(item => fileItems.Find(each => each.Part == DossierPart.Evidence && each.File?.Id == item.File?.Id) ?? item)
        );
        groups.AddRange(fileItems.Select(item => new List<DossierItem> { item }));
        groups.AddRange((await records.ListSheets(caseFile, ct)).Select(item => new List<DossierItem> { item }));
        groups.AddRange(await ListEnclosures(opinions, ct));
        // The investigation report follows the evidence that it sums up, and the approval of a visit precedes its record.
        return
        [
            .. groups
                .OrderBy(group => group[0].Part)
                .ThenBy(group => group[0].Paper?.Code == PaperCode.InvestigationReport)
                .ThenBy(group => group[0].Day)
                .SelectMany(group => group)
                .DistinctBy(item => item.File?.Sha256 ?? new object()),
        ];
    }

    // An expert's opinion is advice to the agency, not evidence, so its enclosures go in the 副卷 with the opinion itself.
    private async Task<IEnumerable<List<DossierItem>>> ListEnclosures(IReadOnlyList<ExpertAdvice> opinions, CancellationToken ct)
    {
        var stored = await files.FindNamed([.. opinions.SelectMany(each => each.EnclosureIds)], ct);
        return opinions.Select(ToEnclosureItems).Where(group => group.Count > 0);

        List<DossierItem> ToEnclosureItems(ExpertAdvice opinion) =>
            [
                .. from each in stored
                where opinion.EnclosureIds.Contains(each.Id)
                select new DossierItem(DossierPart.Inner, $"专家意见附件：{NameOf(each)}", Number: null, opinion.Expert, BeijingTime.DayOf(each.At))
                {
                    File = each,
                    Path = opinion.Path,
                },
            ];
    }

    // Papers of another case that are evidence here, such as the orders behind a daily fine. They are copies, so that case's log entries are not included.
    // The signed reports of the bureau's own laboratory are bound in the same way.
    private async Task<IEnumerable<List<DossierItem>>> ListCopiedPapers(Case caseFile, List<string?> reportIds, CancellationToken ct)
    {
        var cited = db.Set<CaseEvidence>().Where(e => e.CaseId == caseFile.Id && (e.Origin == "paper" || e.Origin == "earlier")).Select(e => e.OriginId);
        var papers = await db.Set<Paper>().AsNoTracking().Where(p => cited.Contains(p.Id) || reportIds.Contains(p.Id)).OldestFirst().ToListAsync(ct);
        var proofs = papers.Select(paper => paper.Service?.ProofPaperId).OfType<string>().ToList();
        var receipts = db.Set<Paper>().AsNoTracking().Where(p => proofs.Contains(p.Id) || (p.CorrectsId != null && proofs.Contains(p.CorrectsId)));
        papers.AddRange((await receipts.ToListAsync(ct)).Where(p => proofs.Contains(p.CorrectsId ?? p.Id)).OldestFirst());
        return (await GroupPapers(caseFile, papers, ct)).Select(group =>
            group.ConvertAll(item =>
                item with
                {
                    Part = DossierPart.Evidence,
                    Title = reportIds.Contains(group[0].Paper?.Id ?? "") ? item.Title : $"{item.Title}（原案副本）",
                    Paper = null,
                }
            )
        );
    }

    private async Task<IEnumerable<List<DossierItem>>> GroupPapers(Case caseFile, List<Paper> papers, CancellationToken ct)
    {
        var ids = papers.ConvertAll(paper => paper.Id);
        var notices = await db.Set<Announcement>().Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, each => each.NoticeId, ct);
        var proofs = await FindFilesById(papers.Select(paper => paper.Service?.ProofFileId), ct);
        var (stamped, signatures) = (await db.FindStamped(ids, ct), await db.LoadSignaturePages(papers, ct));
        var copies = await db.FindSignedCopies(ids, ct);
        var scans = await FindFilesById(copies.Values.SelectMany(fileIds => fileIds), ct);
        var followers = papers.SelectMany(FollowersOf).ToHashSet();
        return papers.Where(paper => !followers.Contains(paper)).Select(paper => ToItems(paper, PartOf(paper, caseFile, papers)).ToList());

        IEnumerable<Paper> FollowersOf(Paper paper) =>
            papers.Where(each => each.Id == notices.GetValueOrDefault(paper.Id) || each.Id == paper.Service?.ProofPaperId || each.CorrectsId == paper.Id);

        IEnumerable<DossierItem> ToItems(Paper paper, DossierPart part)
        {
            // The confirmation of an address is the party's own statement.
            var author = paper.Code == PaperCode.ServiceAddress ? caseFile.Party.Name : caseFile.Agency.Name;
            var copy = copies.GetValueOrDefault(paper.Id, []).ConvertAll(fileId => scans[fileId]);
            yield return new(part, paper.Title, paper.Number, author, paper.PrintedOn)
            {
                SignedScans = copy.FindAll(BoundFile.IsScan),
                Paper = paper,
                Stamped = stamped.GetValueOrDefault(paper.Id),
                Docx = () => db.Set<PaperFile>().Where(each => each.PaperId == paper.Id).Select(each => each.Docx).SingleAsync(ct),
            };
            // A party may return its confirmation as a file that cannot be bound.
            foreach (var file in copy.Where(file => !BoundFile.IsScan(file)))
                yield return new(part, $"{paper.Title}（签章件）", Number: null, author, BeijingTime.DayOf(file.At)) { File = file };
            if (signatures.TryGetValue(paper.Id, out var sheet))
                yield return new(part, $"签名页（{paper.Title}）", Number: null, caseFile.Agency.Name, BeijingTime.DayOf(sheet.At))
                {
                    Docx = () => Task.FromResult(PaperWriter.Write(sheet.Page, PaperLook.Official, sheet.At, checkAddress: null)),
                    Path = $"/papers/{paper.Id}",
                };
            // The notice of a visit has only the signed receipt, without a proof-of-service paper.
            if (paper.Service is { ProofPaperId: "", ProofFileId: { } receiptFileId } && proofs.TryGetValue(receiptFileId, out var signed))
                yield return new(part, $"送达凭证（{paper.Title}）", Number: null, caseFile.Agency.Name, paper.Service.ReceivedOn) { File = signed };
            foreach (var next in FollowersOf(paper))
            {
                foreach (var item in ToItems(next, part))
                    yield return item;
                if (paper.Service is { ProofFileId: { } id } service && next.Id == service.ProofPaperId && proofs.TryGetValue(id, out var proof))
                    yield return new(part, $"送达凭证（{paper.Title}）", Number: null, caseFile.Agency.Name, service.ReceivedOn) { File = proof };
            }
        }
    }

    // A kind of paper without a part of its own goes with the other papers of its track. Papers not meant for outsiders stay in the 副卷, as does an approval
    // that repeats a complaint.
    private static DossierPart PartOf(Paper paper, Case caseFile, List<Paper> papers) =>
        (
            paper.Code == PaperCode.VisitApproval && (caseFile.SourceCode == ComplaintSource || caseFile.OnTheSpot)
                ? DossierPart.Source
                : BindingOrder.FindPart(paper.Code)
        )
        ?? (paper.OwnerId == caseFile.Id ? null : PartOfOwner(paper.OwnerId, papers))
        ?? (paper.ForParty ? DossierPart.Other : DossierPart.Inner);

    public static DossierPart? PartOfOwner(string owner, List<Paper> papers) =>
        papers
            .Where(each => each.OwnerId == owner)
            .Select(each => BindingOrder.FindPart(each.Code))
            .FirstOrDefault(part => part is not null and not DossierPart.Decision);

    private async Task<List<DossierItem>> ListVisitItems(Case caseFile, Inspection record, CancellationToken ct)
    {
        List<DossierItem> items =
        [
            new(DossierPart.Evidence, "现场检查（勘察）笔录", record.Number, caseFile.Agency.Name, BeijingTime.DayOf(record.StartedAt))
            {
                Docx = () => printed.RenderDocx(record, ct),
            },
        ];
        foreach (var sheet in await sheets.ListSheets(record, ct))
        {
            items.Add(new(DossierPart.Evidence, sheet.Name, sheet.Content.Number, sheet.By, sheet.Day) { Docx = () => sheets.RenderDocx(record, sheet, ct) });
            var reports = await FindFilesById(sheet.Files.Select(each => each.Id), ct);
            items.AddRange(
                reports.Values.Select(report => new DossierItem(DossierPart.Evidence, NameOf(report), Number: null, sheet.By, sheet.Day) { File = report })
            );
        }
        return items;
    }

    public static string NameOf(StoredFile file) => Path.GetFileNameWithoutExtension(file.Name);

    private async Task<Dictionary<string, StoredFile>> FindFilesById(IEnumerable<string?> ids, CancellationToken ct) =>
        (await files.FindNamed([.. ids.OfType<string>()], ct)).ToDictionary(each => each.Id);
}
