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
        IReadOnlyList<GaugedReading> Readings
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
        ExhibitMedium Medium,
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
    internal sealed record GaugedReading(Measurement Measured, SiteData.Moment? Monitor, IReadOnlyList<string> Marks);

    public static void Map(RouteGroupBuilder field) =>
        field
            .MapGet("/tasks/{taskId}/progress", (string taskId, ReadProgress progress, CancellationToken ct) => progress.Handle(taskId, ct))
            .Requires(Permission.ReadClues)
            .WithSummary("任务的现场进展");

    private async Task<Outcome<Progress>> Handle(string taskId, CancellationToken ct) =>
        await db.Tasks.AsNoTracking().FirstOrDefaultAsync(task => task.Id == taskId, ct) is { } found ? await BuildProgress(found, ct) : Refusal.NotFound;

    public async Task<Progress> BuildProgress(FieldTask task, CancellationToken ct)
    {
        var notebooks = new List<ParsedNotebook>();
        foreach (
            var book in await db.Set<Notebook>()
                .AsNoTracking()
                .Where(book => book.TaskId == task.Id)
                .OrderByDescending(book => book.Writes)
                .ThenBy(book => book.FirstHeardAt)
                .ToListAsync(ct)
        )
            notebooks.Add(await ParsedNotebook.Load(db, book, ct));
        var firm = notebooks.Count > 0 && task.EnterpriseId is { } id ? await sources.FindEnterprise(id, ct) : null;
        Coordinates? site = firm is { Longitude: { } east, Latitude: { } north } ? new(east, north) : null;
        var sheets = notebooks.Where(parsed => parsed.Signatures.Any()).Select(parsed => parsed.Sheet).OfType<SignedSheet>().ToList();
        var (books, exhibits, readings) = (new List<Book>(), new List<Exhibit>(), new List<GaugedReading>());
        foreach (var parsed in notebooks)
        {
            var certificateWarning = (await officers.MayEnforceAt(parsed.Book.PersonId, parsed.Arrival?.At ?? db.Now, parsed.Book.Division, ct)).Try(
                out _,
                out _
            )
                ? null
                : "记录人当日没有有效的执法证";
            var coveredNotes = sheets
                .Select(sheet => PhoneCode.TryParse(sheet.Colleague))
                .LastOrDefault(code => code?.NotebookId == parsed.Book.Id && parsed.Rows.ElementAtOrDefault(code.Notes - 1)?.Sha256 == code.Head)
                ?.Notes
                ?? 0;
            books.Add(
                ToBook(
                    parsed,
                    parsed.Book.Writes || sheets.Count == 0
                        ? 0
                        : parsed.Notes.Count(note =>
                            note.N > coveredNotes && (note.Answer is not null || note.Exhibit is { Medium: not ExhibitMedium.Signature })
                        )
                )
            );
            exhibits.AddRange(
                await ListExhibits(
                    parsed,
                    site,
                    certificateWarning,
                    note => note.N <= coveredNotes || sheets.Exists(sheet => sheet.Exhibits.Any(each => each.FileId == note.Exhibit!.FileId)),
                    ct
                )
            );
            foreach (var each in parsed.BuildContent().Measurements)
            {
                var monitor =
                    each.Gauging is { OutletId: { } outlet, Factor: { } factor } && await sources.FindOutlet(outlet, ct) is not null
                        ? data.FindNearestValue(outlet, factor, each.At)
                        : null;
                readings.Add(new(each, monitor, [.. new[] { each.Gauging?.CheckCalibration(each.At), certificateWarning }.OfType<string>()]));
            }
        }
        return new(books, [.. exhibits.OrderBy(each => each.At)], [.. ListDifferences(notebooks)], readings);
    }

    private static Book ToBook(ParsedNotebook parsed, int uncovered)
    {
        var (book, asked) = (
            parsed.Book,
            parsed.Form?.ListAsked(parsed.Answers).Where(each => each.Question.AnswerType is not (AnswerType.Photo or AnswerType.Note)).ToList() ?? []
        );
        return new(
            book.Id,
            book.PersonName,
            book.Writes,
            book.State,
            parsed.Arrival?.At,
            book.HeardAt,
            asked.Count(each => each.Answer is { Answer.Length: > 0 }),
            asked.Count,
            [
                .. from each in parsed.Form?.ListFindings(parsed.Answers) ?? []
                select $"{each.Question.Question}：{each.Question.FormatAnswer(each.Answer.Answer)}。{each.Answer.Note}",
            ],
            [.. parsed.Signatures.Select(note => note.Signed!.Reason is null ? note.Signed.Name : $"{note.Signed.Name}（拒签）")],
            uncovered,
            book.Obstacle
        );
    }

    private async Task<List<Exhibit>> ListExhibits(
        ParsedNotebook parsed,
        Coordinates? site,
        string? certificateWarning,
        Func<FieldNote, bool> covered,
        CancellationToken ct
    )
    {
        var stored = (await files.Find([.. parsed.Files.Values.Select(file => file.StoredId).OfType<string>()], ct)).ToDictionary(file => file.Id);
        var form = parsed.Form;
        return
        [
            .. from note in parsed.Exhibits
            let exhibit = note.Exhibit!
            let file = parsed.Files[exhibit.FileId]
            let caption = parsed.FindCaption(exhibit.FileId)
            let row = parsed.Rows[note.N - 1]
            let oddities = Oddities.ListMarks(
                note,
                row.ReceivedAt,
                parsed.Notes.LastOrDefault(each => each.N < note.N && each.Fix is not null),
                site,
                law.GetRulesAt(row.ReceivedAt)
            )
            select new Exhibit(
                exhibit.FileId,
                exhibit.Medium,
                exhibit.Name,
                exhibit.Size,
                file.StoredId,
                file.ShownId,
                file.Sha256,
                stored.GetValueOrDefault(file.StoredId ?? "")?.Sm3,
                caption?.Subject,
                caption?.Proves,
                form?.Find(exhibit.ItemId)?.Question,
                parsed.Book.PersonName,
                parsed.Book.PhoneId,
                note.At,
                note.Clock,
                note.Fix,
                row.ReceivedAt,
                file.ReceivedAt,
                covered(note),
                [
                    .. oddities.Concat(
                        new[] { file.Fault, certificateWarning, row.CarriedBy is { } carrier ? $"由{carrier}从导出文件收入" : null }.OfType<string>()
                    ),
                ]
            ),
            .. from file in parsed.Files.Values
            where file.Remnant is not null
            let storedFile = stored.GetValueOrDefault(file.StoredId ?? "")
            where storedFile is not null
            let remnant = file.Remnant!
            select new Exhibit(
                file.FileId,
                remnant.Medium,
                remnant.Name,
                storedFile.Size,
                storedFile.Id,
                ShownFileId: null,
                storedFile.Sha256,
                storedFile.Sm3,
                Subject: null,
                Proves: null,
                form?.Find(remnant.ItemId)?.Question,
                parsed.Book.PersonName,
                parsed.Book.PhoneId,
                remnant.MadeAt,
                new(remnant.MadeAt, Offset: null),
                Fix: null,
                storedFile.At,
                file.ReceivedAt,
                Covered: false,
                [.. new[] { "保存完成前手机密钥丢失，此为已保存的部分；校验值由服务器计算，时间取自文件", file.Fault, certificateWarning }.OfType<string>()]
            ),
        ];
    }

    // Where two officers' answers differ, both are kept; the time of the answers does not decide between them.
    private static IEnumerable<Difference> ListDifferences(List<ParsedNotebook> notebooks) =>
        from parsed in notebooks
        from each in parsed.Form?.ListAsked(parsed.Answers) ?? []
        where each.Answer is { Answer.Length: > 0 }
        group (parsed.Book.PersonName, each.Question, each.Answer) by each.Question.Id into same
        where same.DistinctBy(each => each.Answer.Answer).Count() > 1
        select new Difference(
            same.First().Question.Question,
            [.. same.Select(each => $"{each.PersonName}：{each.Question.DescribeAnswer(each.Answer)} {each.Answer.Note}".Trim())]
        );
}
