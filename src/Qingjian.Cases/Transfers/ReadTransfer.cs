using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Transfers;

/// <summary>What both sides read beside a transfer: its materials, its deadlines, and each item that was handed over.</summary>
internal static class ReadTransfer
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    /// <param name="Source">The article that lists the materials.</param>
    internal sealed record Parts(string Source, IReadOnlyList<MaterialLine> Materials, IReadOnlyList<ClockLine> Clocks);

    /// <summary>The police and procuratorate at the agency's own level, where the installation knows them.</summary>
    internal sealed record Addressees(string? Police, string? Procuratorate);

    public static void Map<T>(RouteGroupBuilder transfers, Permission reads)
        where T : Transfer
    {
        transfers.MapGet("/{id}/parts", Handle<T>).Requires(reads).WithSummary("移送的材料、期限和交接");
        MapEnclosures<T>(transfers, reads);
    }

    public static void MapAddressees<T>(RouteGroupBuilder transfers)
        where T : Transfer => transfers.MapGet("/{id}/addressees", Address<T>).Requires(Permission.ReadCases).WithSummary("可选的接收机关");

    public static void MapEnclosures<T>(RouteGroupBuilder tracks, Permission reads)
        where T : Correspondence => tracks.MapGet("/{id}/enclosures/{item}", Open<T>).Requires(reads).WithSummary("下载附件");

    private static async Task<Outcome<Parts>> Handle<T>(string id, MattersDb db, Materials materials, CancellationToken ct)
        where T : Transfer =>
        await db.Set<T>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } transfer
            ? new Parts(
                    CaseText.Article(materials.SetOf(transfer).Source),
                    await materials.Of(transfer, ct),
                    await db.Set<DeadlineInstance>()
                        .AsNoTracking()
                        .Where(clock => clock.OwnerId == id)
                        .OrderBy(clock => clock.Position)
                        .ThenBy(clock => clock.OpenedAt)
                        .Select(clock => ClockLine.Of(clock))
                        .ToListAsync(ct)
                )
            : Refusal.NotFound;

    private static async Task<Outcome<Addressees>> Address<T>(string id, MattersDb db, IOutsideBodies bodies, CancellationToken ct)
        where T : Transfer =>
        await db.Set<Case>()
            .AsNoTracking()
            .SingleOrDefaultAsync(caseFile => db.Set<T>().Where(each => each.Id == id).Select(each => each.CaseId).Contains(caseFile.Id), ct)
            is { Agency.Division: var area }
            ? new Addressees(await bodies.Name(Role.Police, area, ct), await bodies.Name(Role.Prosecutor, area, ct))
            : Refusal.NotFound;

    private static async Task<Outcome<IResult>> Open<T>(
        string id,
        string item,
        MattersDb db,
        Materials materials,
        PrintedRecord records,
        FileStore files,
        HttpContext http,
        CancellationToken ct
    )
        where T : Correspondence
    {
        if (await db.Set<T>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } procedure)
            return Refusal.NotFound;
        var all = procedure.Enclosed().Concat(procedure is Transfer transfer ? (await materials.Of(transfer, ct)).SelectMany(line => line.Items) : []);
        switch (all.FirstOrDefault(each => each.Id == item)?.Kind)
        {
            case EnclosureKind.Paper:
                var sent = await ReadPaper.AsSent(db, await db.Set<Paper>().AsNoTracking().SingleAsync(paper => paper.Id == item, ct), ct);
                return sent.Try(out var whole, out var refusal) ? whole : refusal;
            case EnclosureKind.Record:
                var record = await db.Inspections.AsNoTracking().SingleAsync(each => each.Id == item, ct);
                return TypedResults.File(await records.Docx(record, ct), Word, $"现场检查（勘察）笔录 {record.Number}.docx");
            case EnclosureKind.File or EnclosureKind.Upload when (await files.ShowNamed(item, http, ct)) is FileStreamHttpResult shown:
                return shown;
            default:
                return Refusal.NotFound;
        }
    }
}
