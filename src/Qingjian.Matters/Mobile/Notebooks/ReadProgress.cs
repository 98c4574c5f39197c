using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Packs;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>What the phones of a task have sent so far: how far the visit is, every exhibit with its three clocks, and where the two officers differ.</summary>
internal sealed class ReadProgress(MattersDb db, ISources sources, IOfficers officers, FileStore files, SiteData data, FieldLaw law)
{
    internal sealed record Progress(
        IReadOnlyList<Book> Notebooks,
        IReadOnlyList<Exhibit> Exhibits,
        IReadOnlyList<Difference> Differences,
        IReadOnlyList<Gauged> Readings
    );

    /// <param name="Findings">Questions answered with 否, and what was seen.</param>
    /// <param name="Uncovered">The number of notes from a second phone that the signed record does not include.</param>
    internal sealed record Book(
        string Id,
        string PersonName,
        bool Writes,
        NotebookState State,
        DateTimeOffset? ArrivedAt,
        DateTimeOffset HeardAt,
        int Answered,
        int Questions,
        IReadOnlyList<string> Findings,
        IReadOnlyList<string> Signed,
        int Uncovered,
        string? Obstacle
    );

    /// <param name="FileId">The stored original; null while it is on its way.</param>
    /// <param name="At">Device time corrected by <paramref name="Clock"/>'s offset.</param>
    /// <param name="NotedAt">When the server had its hash.</param>
    /// <param name="ReceivedAt">When the server had the file.</param>
    /// <param name="Covered">The signatures of the record cover it.</param>
    internal sealed record Exhibit(
        string Key,
        Carrier Medium,
        string Name,
        long Size,
        string? FileId,
        string? ShownFileId,
        string Sha256,
        string? Sm3,
        string? Subject,
        string? Proves,
        string? Question,
        string PersonName,
        string PhoneId,
        DateTimeOffset At,
        FieldNote.Clocks Clock,
        FieldNote.Position? Fix,
        DateTimeOffset NotedAt,
        DateTimeOffset? ReceivedAt,
        bool Covered,
        IReadOnlyList<string> Marks
    );

    /// <param name="Answers">Each with the name of who gave it.</param>
    internal sealed record Difference(string Question, IReadOnlyList<string> Answers);

    /// <param name="Monitor">What the automatic monitor said in that minute; null when it said nothing.</param>
    internal sealed record Gauged(Measurement Measured, SiteData.Moment? Monitor, IReadOnlyList<string> Marks);

    public static void Map(RouteGroupBuilder field) =>
        field
            .MapGet("/tasks/{taskId}/progress", (string taskId, ReadProgress progress, CancellationToken ct) => progress.Handle(taskId, ct))
            .Requires(Permission.ReadClues)
            .WithSummary("任务的现场进展");

    private async Task<Outcome<Progress>> Handle(string taskId, CancellationToken ct) =>
        await db.Tasks.AsNoTracking().FirstOrDefaultAsync(task => task.Id == taskId, ct) is { } found
            ? await Of(found, ct)
            : Refusal.NotFound;

    public async Task<Progress> Of(FieldTask task, CancellationToken ct)
    {
        var all = new List<Noted>();
        foreach (
            var book in await db.Set<Notebook>()
                .AsNoTracking()
                .Where(book => book.TaskId == task.Id)
                .OrderByDescending(book => book.Writes)
                .ThenBy(book => book.FirstHeardAt)
                .ToListAsync(ct)
        )
            all.Add(await Noted.Of(db, book, ct));
        var firm = all.Count > 0 && task.EnterpriseId is { } id ? await sources.Enterprise(id, ct) : null;
        Coordinates? site = firm is { Longitude: { } east, Latitude: { } north } ? new(east, north) : null;
        var sheets = all.Where(noted => noted.Signatures.Any()).Select(noted => noted.Sheet).OfType<SignedSheet>().ToList();
        var (books, exhibits, readings) = (new List<Book>(), new List<Exhibit>(), new List<Gauged>());
        foreach (var noted in all)
        {
            var card = (await officers.MayEnforceAt(noted.Book.PersonId, noted.Arrival?.At ?? db.Now, noted.Book.Division, ct)).Try(out _, out _)
                ? null
                : "记录人当日没有有效的执法证";
            var taken = sheets
                .Select(sheet => PhoneCode.Of(sheet.Colleague))
                .LastOrDefault(code => code?.NotebookId == noted.Book.Id && noted.Rows.ElementAtOrDefault(code.Notes - 1)?.Sha256 == code.Head)
                ?.Notes
                ?? 0;
            books.Add(
                BookOf(
                    noted,
                    noted.Book.Writes || sheets.Count == 0
                        ? 0
                        : noted.Notes.Count(note => note.N > taken && (note.Answer is not null || note.Exhibit is { Medium: not Carrier.Signature }))
                )
            );
            exhibits.AddRange(
                await Exhibits(
                    noted,
                    site,
                    card,
                    note => note.N <= taken || sheets.Exists(sheet => sheet.Exhibits.Any(each => each.FileId == note.Exhibit!.FileId)),
                    ct
                )
            );
            foreach (var each in noted.Content().Measurements)
            {
                var monitor =
                    each.Gauging is { OutletId: { } outlet, Factor: { } factor } && await sources.Outlet(outlet, ct) is not null
                        ? data.At(outlet, factor, each.At)
                        : null;
                readings.Add(new(each, monitor, [.. new[] { each.Gauging?.Unfit(each.At), card }.OfType<string>()]));
            }
        }
        return new(books, [.. exhibits.OrderBy(each => each.At)], [.. Differences(all)], readings);
    }

    private static Book BookOf(Noted noted, int uncovered)
    {
        var (book, asked) = (
            noted.Book,
            noted.Form?.Asked(noted.Answers).Where(each => each.Question.AnswerType is not (AnswerType.Photo or AnswerType.Note)).ToList() ?? []
        );
        return new(
            book.Id,
            book.PersonName,
            book.Writes,
            book.State,
            noted.Arrival?.At,
            book.HeardAt,
            asked.Count(each => each.Answer is { Answer.Length: > 0 }),
            asked.Count,
            [
                .. from each in noted.Form?.Findings(noted.Answers) ?? []
                select $"{each.Question.Question}：{each.Question.InWords(each.Answer.Answer)}。{each.Answer.Note}",
            ],
            [.. noted.Signatures.Select(note => note.Signed!.Reason is null ? note.Signed.Name : $"{note.Signed.Name}（拒签）")],
            uncovered,
            book.Obstacle
        );
    }

    private async Task<List<Exhibit>> Exhibits(Noted noted, Coordinates? site, string? card, Func<FieldNote, bool> covered, CancellationToken ct)
    {
        var stored = (await files.Find([.. noted.Files.Values.Select(file => file.StoredId).OfType<string>()], ct)).ToDictionary(file => file.Id);
        var form = noted.Form;
        return
        [
            .. from note in noted.Exhibits
            let taken = note.Exhibit!
            let file = noted.Files[taken.FileId]
            let said = noted.CaptionOf(taken.FileId)
            let row = noted.Rows[note.N - 1]
            let odd = Oddities.Of(
                note,
                row.ReceivedAt,
                noted.Notes.LastOrDefault(each => each.N < note.N && each.Fix is not null),
                site,
                law.At(row.ReceivedAt)
            )
            select new Exhibit(
                taken.FileId,
                taken.Medium,
                taken.Name,
                taken.Size,
                file.StoredId,
                file.ShownId,
                file.Sha256,
                stored.GetValueOrDefault(file.StoredId ?? "")?.Sm3,
                said?.Subject,
                said?.Proves,
                form?.Find(taken.ItemId)?.Question,
                noted.Book.PersonName,
                noted.Book.PhoneId,
                note.At,
                note.Clock,
                note.Fix,
                row.ReceivedAt,
                file.ReceivedAt,
                covered(note),
                [.. odd.Concat(new[] { file.Fault, card, row.CarriedBy is { } carrier ? $"由{carrier}从导出文件收入" : null }.OfType<string>())]
            ),
            .. from file in noted.Files.Values
            where file.Remnant is not null
            let kept = stored.GetValueOrDefault(file.StoredId ?? "")
            where kept is not null
            let remnant = file.Remnant!
            select new Exhibit(
                file.FileId,
                remnant.Medium,
                remnant.Name,
                kept.Size,
                kept.Id,
                null,
                kept.Sha256,
                kept.Sm3,
                null,
                null,
                form?.Find(remnant.ItemId)?.Question,
                noted.Book.PersonName,
                noted.Book.PhoneId,
                remnant.MadeAt,
                new(remnant.MadeAt, null),
                null,
                kept.At,
                file.ReceivedAt,
                false,
                [.. new[] { "没有存完时手机的钥匙丢失，这是已存的部分；摘要由服务器算出，时间是文件自带的", file.Fault, card }.OfType<string>()]
            ),
        ];
    }

    // Where two officers' answers differ, both are kept; the time of the answers does not decide between them.
    private static IEnumerable<Difference> Differences(List<Noted> all) =>
        from noted in all
        from each in noted.Form?.Asked(noted.Answers) ?? []
        where each.Answer is { Answer.Length: > 0 }
        group (noted.Book.PersonName, each.Question, each.Answer) by each.Question.Id into same
        where same.DistinctBy(each => each.Answer.Answer).Count() > 1
        select new Difference(
            same.First().Question.Question,
            [.. same.Select(each => $"{each.PersonName}：{each.Question.Said(each.Answer)} {each.Answer.Note}".Trim())]
        );
}
