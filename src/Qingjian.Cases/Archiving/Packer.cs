using Qingjian.Cases.Binding;
using Qingjian.Cases.Ordinary;
using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Documents.OfficialSeals;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Cases.Archiving;

/// <summary>Makes the package of one volume: an evidence bundle whose files are in 正卷 and 副卷, with a catalogue and a report. The package is written to disk,
/// checked by the verifier's code, and only then stored.</summary>
internal sealed class Packer(
    MattersDb db,
    Workflow<CaseVolume> workflow,
    Volumes volumes,
    Dossier dossier,
    CaseFileExporter bindery,
    PieceReader reader,
    IEvidenceBundles bundles,
    FileStore files,
    MainDatabase database,
    LiveSignals live
)
{
    private int lastProgressStep = -1;

    /// <returns>Why no package was made; null if it was made or is no longer requested.</returns>
    public Task<Refusal?> Pack(string id, CancellationToken ct) => Pack(id, [], ct);

    /// <summary>Packs with extra documents, which a performance measurement uses to make a large case file.</summary>
    public async Task<Refusal?> Pack(string id, IReadOnlyList<DossierItem> extraItems, CancellationToken ct)
    {
        if (await db.Set<CaseVolume>().FindAsync([id], ct) is not { State: VolumeState.Packing } volume)
            return null;
        if (await volumes.FindCase(volume.CaseId, ct) is not { } caseFile)
            return Volumes.NoCase;
        if (await volumes.CheckMayLeave(caseFile, ct) is { } refusal)
            return refusal;
        await ReportProgress(id, 1, ct);
        // The sources are counted first, so that anything that happens during packing marks the package as out of date.
        var visits = await dossier.ListVisits(caseFile, ct);
        var sources = new List<VolumeSource>();
        foreach (var owner in caseFile.ListOwnerIds().Union(visits.Select(visit => visit.Id)))
            sources.Add(await VolumeSource.CountCurrent(db, id, owner, ct));
        List<DossierItem> items = [.. extraItems, .. await bindery.ListItems(caseFile, ct)];
        var line = await bindery.ProveSteps(caseFile, sign: true, ct);
        if (line.Lost > 0 || line.Steps.Any(step => step.Proof == StepProof.Differs))
            return Refusal.Of("steps-differ", $"办案经过{ProvedSteps.DescribeFinding(line)}");
        var proof = await bindery.BuildBundleRequest(caseFile, items.FindAll(item => !item.Side), items.FindAll(item => item.Side), ct);
        List<string> papers = [.. items.Select(item => item.Paper?.Id).OfType<string>()];
        proof = proof with { Further = [.. proof.Further, .. await db.ListRequestsOn(papers, ct)] };
        var signatures = visits.SelectMany(visit => visit.Signatures).Select(each => each.FileId).OfType<string>();
        items.InsertRange(
            items.FindLastIndex(item => item.Part <= DossierPart.Evidence) + 1,
            await ListUnlistedExhibits(caseFile, items, proof, signatures, ct)
        );
        if (
            !(await reader.Read(items.ConvertAll(item => AddReceiptSubject(item, items)), percent => ReportProgress(id, 5 + percent * 7 / 10, ct), ct)).Try(
                out var pieces,
                out var why
            )
        )
            return why;

        var description = new VolumeDescription(volume, caseFile, await volumes.FindFonds(volume.Division, ct), pieces, db.Now);
        var checks = PackageChecks.RunAll(description, line, await db.FindUnsignedIds(papers, ct), await ListAbsentEvidence(caseFile, items, ct));
        List<PlacedContent> contents = [.. pieces.SelectMany(piece => piece.Files).Distinct(), .. CatalogueFiles.BuildFiles(description, checks)];
        if (!(await WritePackage(volume, proof, contents, ct)).Try(out var stored, out why))
            return why;
        await SaveSources(id, sources, ct);
        db.Add(
            new VolumeEdition
            {
                Id = NewId.Make(),
                VolumeId = id,
                Ordinal = ++volume.Edition,
                Number = volume.Number,
                Title = volume.Title,
                Term = volume.Term,
                MadeAt = description.At,
                FileId = stored.Id,
                Sha256 = stored.Sha256,
                Size = stored.Size,
                Pieces = pieces.Count,
                Pages = description.Pages,
                Checks = checks,
            }
        );
        return await workflow.Run<MoveVolume, MoveVolume.To>(volume, new(VolumeState.Packed, $"制成档案包第{volume.Edition}版", Sha256: stored.Sha256), ct);
    }

    // An archive describes each piece separately, so a service receipt's title names the paper that was served.
    private static DossierItem AddReceiptSubject(DossierItem item, List<DossierItem> all) =>
        item.Paper is { Code: PaperCode.ProofOfService } receipt
        && all.Find(each => each.Paper?.Service?.ProofPaperId == (receipt.CorrectsId ?? receipt.Id)) is { } served
            ? item with
            {
                Title = $"{item.Title}（{served.Title}）",
            }
            : item;

    // Lists the names of valid evidence that is wholly or partly missing from the package.
    private async Task<List<string>> ListAbsentEvidence(Case caseFile, List<DossierItem> items, CancellationToken ct)
    {
        var evidence = await db.Set<CaseEvidence>()
            .AsNoTracking()
            .Where(e => e.CaseId == caseFile.Id && e.Excluded == null)
            .OrderBy(e => e.Ordinal)
            .ToListAsync(ct);
        var stored = await files.FindNamed([.. evidence.Select(e => e.FileId).OfType<string>()], ct);
        return
        [
            .. evidence
                .Where(e =>
                    e.Origin is not ("inspection" or "interview" or "reading" or "paper" or "earlier")
                    && e is not { Origin: "sample" or "report" or "result-notice", FileId: null }
                    && stored.All(each => each.Id != e.FileId)
                    && !items.Exists(item => item.EvidenceId == e.Id)
                )
                .Select(e => e.Name),
        ];
    }

    // Photos and recordings of the visits that nobody listed as evidence of the case.
    private async Task<IEnumerable<DossierItem>> ListUnlistedExhibits(
        Case caseFile,
        List<DossierItem> items,
        BundleRequest proof,
        IEnumerable<string> excludedFileIds,
        CancellationToken ct
    )
    {
        var stored = await files.FindNamed([.. proof.Files.Except(excludedFileIds)], ct);
        return
        [
            .. from each in stored.ExceptBy(items.Select(item => item.File?.Sha256), each => each.Sha256)
            let name = proof.Notes.FirstOrDefault(note => note.Sha256 == each.Sha256)?.Name ?? Path.GetFileNameWithoutExtension(each.Name)
            select new DossierItem(DossierPart.Evidence, name, Number: null, caseFile.Agency.Name, BeijingTime.DayOf(each.At)) { File = each },
        ];
    }

    private async Task<Outcome<StoredFile>> WritePackage(CaseVolume volume, BundleRequest proof, List<PlacedContent> contents, CancellationToken ct)
    {
        var audit = new AuditRecord("case-volume.contents", ArchivePackage.ObjectType, volume.Id, $"{volume.Number} 存证档案包的{contents.Count}个文件");
        contents.ForEach(each => audit.AddEvidence(EntryTypes.EvidenceAdded, each.Sha256, each.Size));
        await db.Commit(audit, ct);
        var request = proof with
        {
            About = new(ArchivePackage.ObjectType, volume.Id),
            Further = [proof.About, .. proof.Further],
            Title = $"档案 {volume.Number} 第{volume.Edition + 1}版 {volume.Title}",
            Placed = contents,
            Withheld = proof.Withheld.Except(contents.Select(each => each.Sha256)).ToHashSet(),
        };
        await using var zip = TemporaryFile.Open(Path.Combine(database.Folder, "tmp"));
        if (!(await bundles.Write(request, zip, ct)).Try(out _, out var why))
            return why;
        await ReportProgress(volume.Id, 85, ct);
        var report = new VerificationReport();
        BundleVerification.Run(zip, [], report);
        var problems = report
            .Faults.Select(fault => $"{fault.File}：{fault.Words}")
            .Concat(contents.Select(each => each.Path).Except(report.Items.Select(item => item.File)));
        if (problems.FirstOrDefault() is { } first)
            return Refusal.Of("package-broken", $"档案包未通过核验（{first}）。请联系审计管理员。");
        await ReportProgress(volume.Id, 90, ct);
        zip.Position = 0;
        return await files.Save(zip, VolumeEdition.NameOf(volume.Number, volume.Edition + 1), volume.Division, enterpriseId: null, long.MaxValue, ct);
    }

    private async Task SaveSources(string id, List<VolumeSource> sources, CancellationToken ct)
    {
        var storedSources = await db.Set<VolumeSource>().Where(each => each.VolumeId == id).ToDictionaryAsync(each => each.ObjectId, ct);
        foreach (var source in sources)
            if (storedSources.Remove(source.ObjectId, out var old))
                db.Entry(old).CurrentValues.SetValues(source);
            else
                db.Add(source);
        db.RemoveRange(storedSources.Values);
    }

    private async Task ReportProgress(string id, int percent, CancellationToken ct)
    {
        if (percent / 5 == lastProgressStep)
            return;
        lastProgressStep = percent / 5;
        await db.Set<CaseVolume>().Where(each => each.Id == id).ExecuteUpdateAsync(set => set.SetProperty(each => each.Progress, percent), ct);
        live.Raise(ArchivingModule.Topic);
    }
}
