using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>载入工作日历: an administrator loads a year. Every open deadline that depends on that year is recalculated in the same action; the deadlines that moved
/// are listed, and the earlier date stays in the history.</summary>
internal static class LoadCalendarYear
{
    /// <param name="Text">The table as csv or JSON text; empty with <paramref name="File"/>.</param>
    /// <param name="Provisional">True for a year without a notice: dates on it are marked 暂定.</param>
    /// <param name="Document">The notice, e.g. 国务院办公厅关于2027年部分节假日安排的通知.</param>
    /// <param name="File">The table as it was saved (xlsx, xls, csv, JSON), in base64.</param>
    internal sealed record Request(string? Text, bool Provisional, string Document, byte[]? File = null);

    /// <param name="Year">The year.</param>
    /// <param name="Moved">What moved.</param>
    internal sealed record Loaded(int Year, bool Provisional, IReadOnlyList<MovedDeadline> Moved);

    /// <param name="File">As in <see cref="Request"/>.</param>
    internal sealed record Table(byte[] File);

    /// <param name="Days">Holidays, and weekend days that are worked.</param>
    internal sealed record Understood(int Year, IReadOnlyList<SpecialDay> Days);

    internal sealed record SpecialDay(DateOnly Date, bool Workday, string Name);

    private static readonly SemaphoreSlim OneAtATime = new(1);

    public static void Map(RouteGroupBuilder calendar)
    {
        calendar.MapPost("/", Handle).Requires(Permission.ManageSettings).ForWholeInstallation().WithSummary("载入一年的节假日安排");
        calendar.MapPost("/preview", Preview).Requires(Permission.ManageSettings).WithSummary("载入之前看日历文件读成了什么");
    }

    private static Outcome<Understood> Preview(Table table) =>
        CalendarTable.Read(table.File).Try(out var days, out var why) && CalendarText.Write(days, provisional: false, "").Try(out var written, out why)
            ? new Understood(written.Year, [.. CalendarText.SelectSpecialDays(days).Select(day => new SpecialDay(day.Date, day.Workday, day.Name))])
            : why;

    private static async Task<Outcome<Loaded>> Handle(
        Request request,
        MattersDb db,
        ILawInForce law,
        IEnumerable<IRunningDeadlines> running,
        LiveSignals live,
        ClusterNotifications news,
        CancellationToken ct
    )
    {
        if (string.IsNullOrWhiteSpace(request.Document))
            return Refusal.OfField(
                "document-missing",
                "document",
                request.Provisional
                    ? "请填写暂定日历的推算依据，例如：按周末和固定日期的节日推算。"
                    : "请填写放假安排的通知，例如：国务院办公厅关于2027年部分节假日安排的通知。"
            );
        if (
            !CalendarTable.Read(request.File ?? Encoding.UTF8.GetBytes(request.Text ?? "")).Try(out var days, out var why)
            || !CalendarText.Write(days, request.Provisional, request.Document.Trim()).Try(out var written, out why)
        )
            return why;

        var (year, text) = written;
        var file = new LawFile(CalendarText.PathOf(year), Encoding.UTF8.GetBytes(text));
        await OneAtATime.WaitAsync(ct);
        try
        {
            if (request.Provisional && law.Book.Calendar.Years.FirstOrDefault(each => each.Year == year) is { Provisional: false })
                return Refusal.OfField(
                    "calendar-published",
                    "provisional",
                    $"{year}年已经载入正式的工作日历，不能用暂定日历替换；如安排有变动，请按新的通知载入。"
                );
            if (!law.TryWithFiles(file).Try(out var book, out why))
                return why;

            var sha256 = Convert.ToHexStringLower(SHA256.HashData(file.Bytes.Span));
            var because = $"{year}年{(request.Provisional ? "暂定" : "")}工作日历载入";
            var moved = new List<MovedDeadline>();
            foreach (var kind in running)
                moved.AddRange(await kind.Recount(book, because, ct));
            // The latest loading applies, so this loading must sort after the others even if the clock was set back. The audit record has the clock's time.
            var earlier = await db.Set<CalendarYearRow>().Where(row => row.Year == year).Select(row => row.LoadedAt).ToListAsync(ct);
            db.Add(
                new CalendarYearRow
                {
                    Id = NewId.Make(),
                    Year = year,
                    Provisional = request.Provisional,
                    Document = request.Document.Trim(),
                    Text = text,
                    Sha256 = sha256,
                    Moved = moved,
                    LoadedBy = db.Caller.PersonId,
                    LoadedByName = db.Caller.Name,
                    LoadedAt = earlier.Select(at => at.AddMilliseconds(1)).Append(db.Now).Max(),
                }
            );
            var audit = new AuditRecord(
                "calendar.load",
                "calendar",
                $"{year}",
                $"载入{year}年{(request.Provisional ? "暂定" : "")}工作日历，重算期限 {moved.Count} 项"
            )
            {
                Reason = request.Document.Trim(),
            };
            audit
                .AddEvidence(
                    "config",
                    new
                    {
                        year,
                        request.Provisional,
                        request.Document,
                        sha256,
                        text,
                        moved,
                        db.Caller.PersonId,
                        db.Caller.Name,
                        at = db.Now,
                    }
                )
                .Publish(new CalendarYearLoaded(year));
            await db.Commit(audit, ct);
            // Scopes that begin from here on use the new year; open deadlines were recalculated above.
            law.AddFiles(file);
            news.Notify(LoadedYears.Topic);
            foreach (var topic in new[] { "rules", "calendar", "cases", "clues", "inbox" })
                live.Raise(topic);
            return new Loaded(year, request.Provisional, moved);
        }
        finally
        {
            OneAtATime.Release();
        }
    }
}
