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
    Bindery bindery,
    PieceReader reader,
    IEvidenceBundles bundles,
    FileStore files,
    MainDatabase database,
    LiveSignals live
)
{
    private int told = -1;

    /// <returns>Why no package was made; null if it was made or is no longer requested.</returns>
    public Task<Refusal?> Pack(string id, CancellationToken ct) => Pack(id, [], ct);

    /// <summary>Packs with extra documents, which a performance measurement uses to make a large case file.</summary>
    public async Task<Refusal?> Pack(string id, IReadOnlyList<DossierItem> further, CancellationToken ct)
    {
        if (await db.Set<CaseVolume>().FindAsync([id], ct) is not { State: VolumeState.Packing } volume)
            return null;
        if (await volumes.CaseOf(volume.CaseId, ct) is not { } caseFile)
            return Volumes.NoCase;
        if (await volumes.Held(caseFile, ct) is { } held)
            return held;
        await Tell(id, 1, ct);
        // The sources are counted first, so that anything that happens during packing marks the package as out of date.
        var visits = await dossier.Visits(caseFile, ct);
        var sources = new List<VolumeSource>();
        foreach (var owner in caseFile.Owners().Union(visits.Select(visit => visit.Id)))
            sources.Add(await VolumeSource.Now(db, id, owner, ct));
        List<DossierItem> items = [.. further, .. await bindery.Items(caseFile, ct)];
        var line = await bindery.Line(caseFile, sign: true, ct);
        if (line.Lost > 0 || line.Steps.Any(step => step.Proof == StepProof.Differs))
            return Refusal.Of("steps-differ", $"办案经过{ProvedSteps.Finding(line)}");
        var proof = await bindery.Bundle(caseFile, items.FindAll(item => !item.Side), items.FindAll(item => item.Side), ct);
        List<string> papers = [.. items.Select(item => item.Paper?.Id).OfType<string>()];
        proof = proof with { Further = [.. proof.Further, .. await db.RequestsOn(papers, ct)] };
        var signatures = visits.SelectMany(visit => visit.Signatures).Select(each => each.FileId).OfType<string>();
        items.InsertRange(items.FindLastIndex(item => item.Part <= DossierPart.Evidence) + 1, await Exhibits(caseFile, items, proof, signatures, ct));
        if (
            !(await reader.Read(items.ConvertAll(item => Catalogued(item, items)), percent => Tell(id, 5 + percent * 7 / 10, ct), ct)).Try(
                out var pieces,
                out var why
            )
        )
            return why;

        var description = new VolumeDescription(volume, caseFile, await volumes.FondsOf(volume.Division, ct), pieces, db.Now);
        var checks = PackageChecks.Of(description, line, await db.UnsignedAmong(papers, ct), await Absent(caseFile, items, ct));
        List<PlacedContent> placed = [.. pieces.SelectMany(piece => piece.Files).Distinct(), .. CatalogueFiles.Of(description, checks)];
        if (!(await Write(volume, proof, placed, ct)).Try(out var stored, out why))
            return why;
        await Remember(id, sources, ct);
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
    private static DossierItem Catalogued(DossierItem item, List<DossierItem> all) =>
        item.Paper is { Code: "DOC36" } receipt && all.Find(each => each.Paper?.Service?.ProofPaperId == (receipt.CorrectsId ?? receipt.Id)) is { } served
            ? item with
            {
                Title = $"{item.Title}（{served.Title}）",
            }
            : item;

    // Lists the names of valid evidence that is wholly or partly missing from the package.
    private async Task<List<string>> Absent(Case caseFile, List<DossierItem> items, CancellationToken ct)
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
                    e.Origin is not ("inspection" or "interview" or "paper")
                    && stored.All(each => each.Id != e.FileId)
                    && !items.Exists(item => item.EvidenceId == e.Id)
                )
                .Select(e => e.Name),
        ];
    }

    // Photos and recordings of the visits that nobody listed as evidence of the case.
    private async Task<IEnumerable<DossierItem>> Exhibits(
        Case caseFile,
        List<DossierItem> items,
        BundleRequest proof,
        IEnumerable<string> but,
        CancellationToken ct
    )
    {
        var stored = await files.FindNamed([.. proof.Files.Except(but)], ct);
        return
        [
            .. from each in stored.ExceptBy(items.Select(item => item.File?.Sha256), each => each.Sha256)
            let name = proof.Notes.FirstOrDefault(note => note.Sha256 == each.Sha256)?.Name ?? Path.GetFileNameWithoutExtension(each.Name)
            select new DossierItem(DossierPart.Evidence, name, null, caseFile.Agency.Name, BeijingTime.DayOf(each.At)) { File = each },
        ];
    }

    private async Task<Outcome<StoredFile>> Write(CaseVolume volume, BundleRequest proof, List<PlacedContent> placed, CancellationToken ct)
    {
        var entering = new AuditRecord("case-volume.contents", ArchivePackage.ObjectType, volume.Id, $"{volume.Number} 存证档案包的{placed.Count}个文件");
        placed.ForEach(each => entering.AddEvidence(EntryTypes.EvidenceAdded, each.Sha256, each.Size));
        await db.Commit(entering, ct);
        var request = proof with
        {
            About = new(ArchivePackage.ObjectType, volume.Id),
            Further = [proof.About, .. proof.Further],
            Title = $"档案 {volume.Number} 第{volume.Edition + 1}版 {volume.Title}",
            Placed = placed,
            Withheld = proof.Withheld.Except(placed.Select(each => each.Sha256)).ToHashSet(),
        };
        await using var zip = TemporaryFile.Open(Path.Combine(database.Folder, "tmp"));
        if (!(await bundles.Write(request, zip, ct)).Try(out _, out var why))
            return why;
        await Tell(volume.Id, 85, ct);
        var report = new VerificationReport();
        BundleVerification.Run(zip, [], report);
        var wrong = report
            .Faults.Select(fault => $"{fault.File}：{fault.Words}")
            .Concat(placed.Select(each => each.Path).Except(report.Items.Select(item => item.File)));
        if (wrong.FirstOrDefault() is { } first)
            return Refusal.Of("package-broken", $"档案包没有通过核验（{first}）。请告知审计管理员。");
        await Tell(volume.Id, 90, ct);
        zip.Position = 0;
        return await files.Save(zip, VolumeEdition.NameOf(volume.Number, volume.Edition + 1), volume.Division, null, long.MaxValue, ct);
    }

    private async Task Remember(string id, List<VolumeSource> sources, CancellationToken ct)
    {
        var known = await db.Set<VolumeSource>().Where(each => each.VolumeId == id).ToDictionaryAsync(each => each.ObjectId, ct);
        foreach (var source in sources)
            if (known.Remove(source.ObjectId, out var old))
                db.Entry(old).CurrentValues.SetValues(source);
            else
                db.Add(source);
        db.RemoveRange(known.Values);
    }

    private async Task Tell(string id, int percent, CancellationToken ct)
    {
        if (percent / 5 == told)
            return;
        told = percent / 5;
        await db.Set<CaseVolume>().Where(each => each.Id == id).ExecuteUpdateAsync(set => set.SetProperty(each => each.Progress, percent), ct);
        live.Raise(ArchivingModule.Topic);
    }
}
