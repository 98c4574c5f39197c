using Qingjian.Platform.Messaging.Upward;
using static Qingjian.Matters.Inquiry.Clues.CluesForPartner;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Processes the rows of a partner's parcel: a clue is registered, and a receipt or result is recorded on the clue that was transferred to that
/// partner. A row received twice does not create a second clue.</summary>
[StoredName("CluesFromPartner", Title = "登记外地发来的线索和办理结果")]
internal sealed class CluesFromPartner(
    MattersDb db,
    ISources sources,
    IUnits units,
    InquiryLaw law,
    InformantFiles informantFiles,
    IClueInformants informants,
    FileStore files,
    EnterClue entry,
    Workflow<Clue> workflow
) : IPartnerRows, IHandle<PartnerRow>
{
    public IReportable GetReportable(Partner partner) => new CluesForPartner(partner, db, sources, units, law, informantFiles, informants);

    public async Task<TakenRow> FindOutcome(PartnerRow row, CancellationToken ct) =>
        await FindClue(row, ct) is { } clue ? new($"/clues/{clue.Id}", Refused: null)
        : Cell(row, Kind) == Handed ? new(Path: null, Refused: null)
        : new(Path: null, $"未找到移送给{row.From.Name}的线索{Cell(row, TheirNumber)}，可能已改送其他单位。");

    public async Task HandleEvent(PartnerRow message, CancellationToken ct)
    {
        var clue = await FindClue(message, ct);
        if (Cell(message, Kind) == Handed)
        {
            var work = clue is null
                ? workflow.BeginCreate(
                    clue = await CreateClue(message, ct),
                    "register",
                    $"收到{message.From.Name}用交换包移送的线索{Cell(message, Number)}",
                    ct
                )
                : workflow.BeginChange(clue, "sent-again", $"{message.From.Name}重新发来该条线索，请核对是否有更正", ct);
            foreach (var file in await files.FindNamed(message.FileIds, ct))
                work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
            string[] told =
                db.Entry(clue).State == EntityState.Added ? [Found, Reason, CluesForPartner.Findings, Attached] : [Target, Place, Content, Reason, Attached];
            var historyLines = told.Where(heading => Cell(message, heading).Length > 0).Select(heading => $"{heading}：{Cell(message, heading)}");
            await workflow.Commit(clue, work.WithReason(string.Join('\n', historyLines)));
        }
        else if (clue is not null && new HearFromPartner.Told(ReadDay(message, Received) ?? db.Today, Cell(message, Outcome)) is var told && told.IsNewTo(clue))
            await workflow.Run<HearFromPartner, HearFromPartner.Told>(clue, told, ct);
    }

    private async Task<Clue?> FindClue(PartnerRow row, CancellationToken ct)
    {
        var (area, key, number) = (DivisionScope.Prefix(row.Division), KeyOf(row.From, Cell(row, Number)), Cell(row, TheirNumber));
        var clues = db.Clues.IgnoreQueryFilters().Where(clue => clue.Division.StartsWith(area));
        if (Cell(row, Kind) == Handed)
            return await clues.FirstOrDefaultAsync(clue => clue.ParcelKey == key, ct);
        var handed = await clues.FirstOrDefaultAsync(clue => clue.Number == number && clue.State == ClueState.Transferred, ct);
        return handed is not null && WasTransferredTo(row.From, handed, await units.LoadBook(ct)) ? handed : null;
    }

    // For this bureau the time to file runs from the day on which it learns of the matter.
    private async Task<Clue> CreateClue(PartnerRow row, CancellationToken ct)
    {
        var (area, code, name) = (DivisionScope.Prefix(row.Division), Cell(row, Code), UserInput.NameKey(Cell(row, Target)));
        var matchingFirms = (await sources.AllEnterprises(ct))
            .Where(each => each.Division.StartsWith(area, StringComparison.Ordinal) && UserInput.NameKey(each.Name) == name)
            .Where(each => code.Length == 0 || each.CreditCode is null || each.CreditCode == code)
            .ToList();
        var firm = matchingFirms is [var only] ? only : null;
        var clue = await entry.Make(
            new NewClue
            {
                SourceCode = "dept_transfer",
                FoundAt = db.Now,
                EnterpriseId = firm?.Id,
                Target = firm?.Name ?? Cell(row, Target),
                Division = firm?.Division ?? row.Division,
                Place = Cell(row, Place),
                Longitude = ReadDegrees(row, Longitude),
                Latitude = ReadDegrees(row, Latitude),
                Element = law.Sources(db.Today).Elements.FirstOrDefault(each => each.Name == Cell(row, Element))?.Code ?? "other",
                Content = Cell(row, Content),
                FileIds = row.FileIds,
            },
            ct
        );
        (clue.ParcelKey, clue.SentBy, clue.SentNumber) = (KeyOf(row.From, Cell(row, Number)), row.From.Name, UserInput.Optional(Cell(row, Letter)));
        var defaultDue = law.Steps(db.Today).Body.TransferOutcomeDays is { } days ? db.Today.AddDays(days) : (DateOnly?)null;
        (clue.SentReceivedOn, clue.AnswerBy) = (db.Today, ReadDay(row, Due) is { } due && due >= db.Today ? due : defaultDue);
        return clue;
    }

    private static string Cell(PartnerRow row, string heading) => row.Cells.GetValueOrDefault(heading, "");

    private static DateOnly? ReadDay(PartnerRow row, string heading) =>
        DateOnly.TryParseExact(Cell(row, heading), "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : null;

    private static double? ReadDegrees(PartnerRow row, string heading) =>
        UserInput.ReadDegrees(Cell(row, heading)).Try(out var degrees, out _) ? degrees : null;
}

/// <summary>Records from the partner's parcel that the partner received the clue, or what the result was. A later result replaces an earlier one.</summary>
internal sealed class HearFromPartner : EntityAction<Clue, HearFromPartner.Told>
{
    /// <param name="Outcome">Empty while there is no result.</param>
    internal sealed record Told(DateOnly ReceivedOn, string Outcome)
    {
        public bool IsNewTo(Clue clue) => clue.TransferReceivedOn is null || (Outcome.Length > 0 && Outcome != clue.TransferOutcome);
    }

    public override Task<Refusal?> Execute(Clue entity, Told request, UnitOfWork work)
    {
        entity.TransferReceivedOn ??= request.ReceivedOn;
        if (request.Outcome.Length > 0)
            work.WithReason(entity.TransferOutcome = request.Outcome);
        work.AddHistory($"{entity.TransferredTo}用交换包{(request.Outcome.Length > 0 ? "反馈办理结果" : "签收")}");
        return Task.FromResult<Refusal?>(null);
    }
}
