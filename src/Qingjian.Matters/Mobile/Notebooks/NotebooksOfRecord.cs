using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>A record's bundle includes all notes and files of the phones that were on its visit, even those that the record does not list.</summary>
internal sealed class NotebooksOfRecord(MattersDb db, ReadProgress progress) : IRecordAnnexSource
{
    public async Task<RecordAnnex> LoadAnnex(Inspection record, CancellationToken ct)
    {
        var books = await db.Set<Notebook>()
            .AsNoTracking()
            .Where(book => book.TaskId == record.TaskId)
            .ToDictionaryAsync(book => book.Id, book => book.PersonName, ct);
        var ids = books.Keys.ToList();
        var notes = await db.Set<NotebookNote>()
            .AsNoTracking()
            .Where(note => ids.Contains(note.NotebookId))
            .OrderBy(note => note.NotebookId)
            .ThenBy(note => note.N)
            .ToListAsync(ct);
        var files = await db.Set<NotebookFile>().AsNoTracking().Where(file => ids.Contains(file.NotebookId)).ToListAsync(ct);
        var task = books.Count == 0 ? null : await db.Tasks.AsNoTracking().FirstOrDefaultAsync(each => each.Id == record.TaskId, ct);
        var exhibits = task is null ? [] : (await progress.BuildProgress(task, ct)).Exhibits;
        return new(
            [.. ids.Select(id => new EvidenceObject("notebook", id))],
            [.. files.SelectMany(file => new[] { file.StoredId, file.ShownId }).OfType<string>()],
            [.. notes.Select(note => new BundlePaper($"现场记录-{books[note.NotebookId]}-{note.N}.json", Encoding.UTF8.GetBytes(note.Text)))]
        )
        {
            Notes =
            [
                .. exhibits.Select(ToBundleNote),
                .. notes.Select(note => new BundleNote(note.Sha256, $"{books[note.NotebookId]}的第 {note.N} 条现场记录", "手机记录", [])),
            ],
        };
    }

    private static BundleNote ToBundleNote(ReadProgress.Exhibit each) =>
        new(
            each.Sha256,
            each.Subject is { Length: > 0 } subject ? subject : each.Name,
            each.Medium.InChinese(),
            [
                ("证明内容", each.Proves),
                ("拍摄人", each.PersonName),
                ("拍摄时间", FormatTime(each.At)),
                ("手机时钟", FormatTime(each.Clock.Device)),
                ("服务器收到校验值", FormatTime(each.NotedAt)),
                ("签名", each.Covered ? "在笔录签名的范围内" : "不在笔录签名的范围内"),
                ("标注", string.Join('；', each.Marks)),
            ]
        );

    private static string FormatTime(DateTimeOffset at) => FormattableString.Invariant($"{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm:ss}");
}
