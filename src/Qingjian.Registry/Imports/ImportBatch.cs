using Microsoft.EntityFrameworkCore.Infrastructure;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>An uploaded table, kept as it came so that it can be checked again when it is taken. Seen by the person who sent it.</summary>
internal sealed class ImportBatch : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string PersonId { get; init; }
    public required string Kind { get; init; }
    public required string FileName { get; init; }

    /// <summary>Whether rows about existing entities change them.</summary>
    public bool Changes { get; init; }
    public DateTimeOffset At { get; init; }

    /// <summary>While the batch is being imported: the time until which the work counts as running without further news. Null when nothing runs.</summary>
    public DateTimeOffset? WorkingUntil { get; set; }

    /// <summary>The <see cref="TakeImports.Program"/> that claimed it last.</summary>
    public string? ClaimedBy { get; set; }

    /// <summary>An undo has begun and has not come to its end.</summary>
    public bool Undoing { get; set; }
    public DateTimeOffset? TakenAt { get; set; }
    public int Taken { get; set; }
    public long Version { get; set; }

    /// <summary>Marks the batch as being worked on; false while somebody else is working on it.</summary>
    public static async Task<bool> Claim(string id, RegistryDb db, CancellationToken ct)
    {
        var (now, until, program) = (db.Now, db.Now + TakeImport.ClaimDuration, db.GetService<TakeImports>().Program);
        var idle = db.Imports.Where(b => b.Id == id && (b.WorkingUntil == null || b.WorkingUntil <= now));
        return await idle.ExecuteUpdateAsync(set => set.SetProperty(b => b.WorkingUntil, until).SetProperty(b => b.ClaimedBy, program), ct) > 0;
    }

    public static Task Release(string id, RegistryDb db) =>
        db.Imports.Where(b => b.Id == id).ExecuteUpdateAsync(set => set.SetProperty(b => b.WorkingUntil, (DateTimeOffset?)null), CancellationToken.None);

    public static Refusal Busy { get; } = Refusal.Of("import-working", "该清单正在导入或撤销，请等待其完成。");

    /// <summary>A batch is found only by whoever uploaded it.</summary>
    public static Task<ImportBatch?> FindOwn(string id, RegistryDb db, CancellationToken ct)
    {
        var person = db.Caller.PersonId;
        return db.Imports.AsNoTracking().SingleOrDefaultAsync(b => b.Id == id && b.PersonId == person, ct);
    }
}

/// <summary>Some rows of a batch that are still to be imported, in the columns of the template. A long list is never held in memory whole.</summary>
internal sealed class ImportPart
{
    /// <summary>Rows of a part; those of one part are taken in together.</summary>
    public const int MaxRows = 200;

    public required string ImportId { get; init; }
    public int Number { get; init; }

    /// <summary>How many rows there are.</summary>
    public int Count { get; set; }

    [Encrypted("等待导入的表格")]
    public required IReadOnlyList<ImportRow> Rows { get; set; }

    /// <summary>All rows that wait in a short list.</summary>
    public static async Task<List<ImportRow>> LoadAllRows(RegistryDb db, string id, CancellationToken ct) =>
        [.. (await db.ImportParts.AsNoTracking().Where(p => p.ImportId == id).OrderBy(p => p.Number).ToListAsync(ct)).SelectMany(part => part.Rows)];

    /// <summary>The parts of a batch, one after the other.</summary>
    public static async IAsyncEnumerable<ImportPart> ReadParts(
        RegistryDb db,
        string id,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken ct = default
    )
    {
        foreach (var number in await db.ImportParts.Where(p => p.ImportId == id).OrderBy(p => p.Number).Select(p => p.Number).ToListAsync(ct))
            if (await db.ImportParts.AsNoTracking().SingleOrDefaultAsync(p => p.ImportId == id && p.Number == number, ct) is { } part)
                yield return part;
    }
}
