using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Notes;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Exports a bundle: describes what belongs to it, enters the export into the log with the digests of description and index, and writes the
/// zip.</summary>
internal sealed class WriteBundle(PlatformDb db, FileStore files, LocalEvidenceLog evidenceLog, Sequencer sequencer, Custody custody, ObjectWords words)
    : IEvidenceBundles
{
    private static readonly Refusal EntriesWaiting = Refusal.Of("evidence-waiting", "存证条目正在写入日志，请几秒后再试。");

    private sealed record Content(BundleFile File, BundleNote Note);

    public async Task<Outcome<long>> Write(BundleRequest request, Stream zip, CancellationToken ct)
    {
        if (evidenceLog.Current is null)
            return Refusal.Of("log-closed", "存证日志暂时不可用，请稍后再试；如长时间如此，请联系系统管理员。");
        var rows = await LoadEnteredRows([request.About, .. request.Further, .. request.Files.Select(static id => new EvidenceObject("file", id))], ct);
        rows.RemoveAll(row => request.Withheld.Contains(row.Id) || request.Withheld.Contains(row.Sha256));
        if (rows.Count == 0)
            return Refusal.Of("no-evidence", "该对象尚无存证条目，无法生成证据包。");
        if (rows.Exists(static row => row.LogIndex is null))
            return EntriesWaiting;

        var contents = await CollectContents(request, ct);
        var entries = rows.ConvertAll(row =>
            (Row: row, File: ToRecordFile(row) ?? (row.Salt.Length == 0 ? contents.GetValueOrDefault(row.Sha256)?.File : null))
        );
        var keys = evidenceLog.Keys;
        // The entry takes the area of the object. In the area of a caller who sees all areas, it would open the object to everybody.
        var areaRow = rows.FindLast(row => row.ObjectId == request.About.Id) ?? rows[^1];
        var audit = new AuditRecord("evidence.bundle", request.About.Type, request.About.Id, "下载证据包") { Area = (areaRow.Division, areaRow.EnterpriseId) };
        entries.AddRange(await RecordHandout(audit, await Describe(request, entries, contents, ct), keys, ct));
        if (await sequencer.SignUpTo(entries.Max(static each => each.Row.LogIndex ?? long.MaxValue), ct) is not { } head || evidenceLog.Current is not { } log)
            return EntriesWaiting;
        await BundleWriter.Write(
            new BundleContent
            {
                Subject = LogEntries.SubjectOf(request.About.Type, request.About.Id),
                Checkpoint = KeepCheckableSignatures(head, keys),
                Keys = keys,
                Entries = entries.ConvertAll(each => BuildEntry(each.Row.LogIndex!.Value, each.File)),
            },
            zip,
            ct
        );
        return entries.Count;

        BundleEntry BuildEntry(long index, BundleFile? file) => new(index, log.Entry(index), log.Inclusion(index, head.Checkpoint.Size), file);
    }

    // The bundle holds the entries that exist when it is asked for. It does not wait for those that colleagues or background work add meanwhile.
    private async Task<List<EvidenceRow>> LoadEnteredRows(List<EvidenceObject> objects, CancellationToken ct)
    {
        var rows = await LoadRows(objects, ct);
        if (rows.TrueForAll(static row => row.LogIndex is not null))
            return rows;
        await sequencer.CatchUp(ct);
        var requestedIds = rows.Select(static row => row.Id).ToHashSet();
        return (await LoadRows(objects, ct)).FindAll(row => requestedIds.Contains(row.Id));
    }

    private async Task<List<EvidenceRow>> LoadRows(IEnumerable<EvidenceObject> objects, CancellationToken ct)
    {
        var rows = new List<EvidenceRow>();
        foreach (var group in objects.Distinct().GroupBy(static o => o.Type, static o => o.Id))
        foreach (var ids in group.Chunk(500))
            rows.AddRange(await db.Evidence.AsNoTracking().Where(r => r.ObjectType == group.Key && ids.Contains(r.ObjectId)).ToListAsync(ct));
        return [.. rows.OrderBy(static row => row.LogIndex)];
    }

    // The contents are keyed by digest: besides the file's own entry, the entry of the action that attached the file refers to the same bytes.
    private async Task<Dictionary<string, Content>> CollectContents(BundleRequest request, CancellationToken ct)
    {
        var contents = new Dictionary<string, Content>(StringComparer.Ordinal);
        foreach (var placed in request.Placed)
        {
            var name = Path.GetFileName(placed.Path);
            contents.Add(placed.Sha256, new(new BundleFile(name, placed.Open) { Place = placed.Path }, new BundleNote(placed.Sha256, name, "文件", [])));
        }
        foreach (var file in await files.FindNamed([.. request.Files], ct))
            // The original of an informant's photo reveals where he stood. It is handed out only once a case has taken it in.
            if (request.About.Type != "file" || InformantFile.LoadBlanks(db, file.Id).Count == 0)
                contents.TryAdd(
                    file.Sha256,
                    new(new BundleFile(file.Name, () => files.Open(file)), new BundleNote(file.Sha256, file.Name, KindOf(file.Type), []))
                );
        foreach (var paper in request.Papers)
        {
            var note = new BundleNote(SaltedDigest.Of(paper.Bytes).ToHex(), Path.GetFileNameWithoutExtension(paper.Name), "文书", paper.Facts);
            contents.TryAdd(note.Sha256, new(InMemory(paper.Name, paper.Bytes), note));
        }
        return contents;
    }

    private async Task<BundleDescription> Describe(
        BundleRequest request,
        List<(EvidenceRow Row, BundleFile? File)> entries,
        Dictionary<string, Content> contents,
        CancellationToken ct
    )
    {
        var firstEntries = entries.Where(static each => each.File is not null).DistinctBy(static each => each.File).ToList();
        var paths = firstEntries.ToDictionary(static each => each.File!, static each => BundleWriter.PathOf(each.Row.LogIndex!.Value, each.File!));
        var notes = request.Notes.ToLookup(static note => note.Sha256);
        // In the order in which the module describes them: the record before its exhibits.
        var noteOrder = notes.Index().ToDictionary(static each => each.Item.Key, static each => each.Index);
        return new BundleDescription(
            request.Title ?? $"{words.GetLabel(request.About.Type)} {request.About.Id}",
            Custody.FormatPerson(db.Caller.Name, db.Caller.PostTitle),
            db.Now.ToOffset(BeijingTime.Offset),
            [
                .. firstEntries
                    .Where(static each => each.Row.Salt.Length == 0)
                    .OrderBy(each => noteOrder.GetValueOrDefault(each.Row.Sha256, int.MaxValue))
                    .Select(each => DescribeItem(each.Row, paths[each.File!])),
            ],
            await custody.DescribeEntries(entries.ConvertAll(each => (each.Row, each.File is null ? null : paths[each.File])), ct),
            [.. contents.Values.Where(content => !paths.ContainsKey(content.File)).Select(static content => content.Note.Name)]
        );

        DescribedItem DescribeItem(EvidenceRow row, string path)
        {
            List<BundleNote> itemNotes = [.. notes[row.Sha256], contents[row.Sha256].Note];
            var facts = itemNotes.SelectMany(static note => note.Facts).Where(static fact => !string.IsNullOrWhiteSpace(fact.Text)).Distinct();
            return new DescribedItem(
                itemNotes[0].Name,
                itemNotes[0].Kind,
                path,
                row.Sha256,
                row.Size,
                [.. facts.Select(static fact => new ItemFact(fact.Label, fact.Text!))]
            );
        }
    }

    // Description and index are entered under an object of their own, so that later bundles mention this export and need not carry them.
    private async Task<List<(EvidenceRow, BundleFile?)>> RecordHandout(AuditRecord audit, BundleDescription description, string keys, CancellationToken ct)
    {
        var (descriptionBytes, index) = (description.ToBytes(), BundleIndex.Of(description));
        var handout = Handout.Of(description.HandedOutBy, descriptionBytes, index, keys);
        var bundleAudit = new AuditRecord("evidence.bundle", "bundle", NewId.Make(), "证据包")
            .AddEvidence(EntryTypes.EvidenceAdded, handout.Members[BundleDescription.FileName], descriptionBytes.Length)
            .AddEvidence(EntryTypes.EvidenceAdded, handout.Members[BundleIndex.FileName], index.Length);
        audit.AddEvidence(EntryTypes.CaseStep, handout).Merge(bundleAudit);
        await db.Commit(audit, ct);
        await sequencer.CatchUp(ct);

        var digests = audit.Evidence.ConvertAll(static item => item.Sha256);
        var rows = await db
            .Evidence.AsNoTracking()
            .Where(row => digests.Contains(row.Sha256) && (row.ObjectId == audit.ObjectId || row.ObjectId == bundleAudit.ObjectId))
            .OrderBy(row => row.LogIndex)
            .ToListAsync(ct);
        return rows.ConvertAll<(EvidenceRow, BundleFile?)>(row =>
            (
                row,
                ToRecordFile(row)
                    ?? (row.Sha256 == digests[1] ? InMemory(BundleDescription.FileName, descriptionBytes) : InMemory(BundleIndex.FileName, index)) with
                    {
                        AtTop = true,
                    }
            )
        );
    }

    // Leaves out signatures that neither verifier can check, because they could be changed unnoticed. They stay in the published checkpoint.
    private static byte[] KeepCheckableSignatures(SignedCheckpoint head, string keys)
    {
        var known = KeyRing.Read(keys)!;
        var text = head.Checkpoint.Text() + "\n";
        var lines = Encoding
            .UTF8.GetString(head.Note.Span)[text.Length..]
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(static line => line + "\n");
        var checkable = lines.Where(line => Checkpoint.Open(Encoding.UTF8.GetBytes(text + line), known, out _) == NoteRefusal.None);
        return Encoding.UTF8.GetBytes(text + string.Concat(checkable));
    }

    private static BundleFile? ToRecordFile(EvidenceRow row) =>
        row.Content is { } text && !Custody.NamesInformant(row) ? InMemory($"{row.ObjectType}-{row.Type}.json", Encoding.UTF8.GetBytes(text)) : null;

    private static BundleFile InMemory(string name, byte[] bytes) => new(name, () => new MemoryStream(bytes));

    private static string KindOf(string mediaType) =>
        mediaType.Split('/')[0] switch
        {
            "image" => "图片",
            "video" => "录像",
            "audio" => "录音",
            _ => "文件",
        };
}
