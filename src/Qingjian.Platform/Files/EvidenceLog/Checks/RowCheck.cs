using System.Text.Json.Nodes;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Verification;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Checks the rows of a module that store what was entered into the log. Registered as a scoped service and called as the system user.</summary>
public interface IKeptEvidence
{
    /// <summary>Compares each such row with the log, and reports the differences to <paramref name="check"/>.</summary>
    Task Check(RowCheck check, CancellationToken ct);
}

/// <summary>Collects the findings of an integrity check. It queries the log's rows on a connection of its own, so a module may continue reading
/// meanwhile.</summary>
public sealed class RowCheck
{
    private readonly PlatformDb db;
    private readonly List<IntegrityFault> faults = [];

    internal RowCheck(PlatformDb db) => this.db = db;

    /// <summary>Damage that the administrator has acknowledged. It is listed but does not fail the check, or no backup would ever pass its drill
    /// again.</summary>
    public ICollection<IntegrityFault> Acknowledged { get; } = [];

    internal long Rows { get; set; }
    internal long FaultCount { get; private set; }
    internal IReadOnlyList<IntegrityFault> Faults => faults;

    /// <summary>Notes a fault.</summary>
    public void Add(IntegrityFault fault)
    {
        if (FaultCount++ < VerificationReport.MostFaults)
            faults.Add(fault);
    }

    /// <summary>Checks each row without loading all into memory. A value that can no longer be read is a fault, and ends the scan.</summary>
    /// <param name="table">Name of the table, for the place of a fault.</param>
    /// <param name="rows">The rows, ordered by their key.</param>
    /// <param name="key">Key of a row.</param>
    /// <param name="checkRow">Gets a row and its place.</param>
    /// <param name="ct">Cancels.</param>
    public async Task CheckEachRow<T>(string table, IQueryable<T> rows, Func<T, object> key, Func<T, string, Task> checkRow, CancellationToken ct)
        where T : class
    {
        string? place = null;
        try
        {
            await foreach (var row in rows.AsNoTracking().AsAsyncEnumerable().WithCancellation(ct))
            {
                Rows++;
                await checkRow(row, place = FormattableString.Invariant($"{table}/{key(row)}"));
            }
        }
        catch (Exception fault) when (IsDamage(fault))
        {
            Add(new IntegrityFault(place ?? table, Subject: null, place is null ? "第一行无法读取，该表未核对" : "该行或下一行无法读取，其后各行未核对"));
        }
    }

    /// <summary>Whether reading a row failed because of its content.</summary>
    public static bool IsDamage(Exception fault) =>
        fault
            is JsonException
                or FormatException
                or ArgumentException
                or InvalidOperationException
                or InvalidCastException
                or OverflowException
                or CryptographicException;

    /// <summary>Checks that a content has the digest that its row names.</summary>
    /// <returns>True when the digest matches.</returns>
    public bool CheckDigest(string place, string subject, string what, ReadOnlySpan<byte> content, string? sha256)
    {
        var found = SaltedDigest.Of(content).ToHex();
        if (found != sha256)
            Add(new IntegrityFault(place, subject, $"{what}与校验值不符", sha256, found));
        return found == sha256;
    }

    /// <summary>Checks that a digest was entered into the log.</summary>
    /// <param name="place">The place of the row.</param>
    /// <param name="subject">Object of the row.</param>
    /// <param name="what">The content, in Chinese.</param>
    /// <param name="sha256">Its plain digest.</param>
    /// <param name="objectId">The object under which it entered; null for any.</param>
    /// <param name="ct">Cancels.</param>
    public async Task CheckEntered(string place, string subject, string what, string? sha256, string? objectId, CancellationToken ct)
    {
        if (!await db.Evidence.AnyAsync(row => row.Sha256 == sha256 && (objectId == null || row.ObjectId == objectId), ct))
            Add(new IntegrityFault(place, subject, $"{what}的校验值不在存证日志中", Expected: null, sha256));
    }

    /// <summary>Finds where the current form of a record differs from the one that was entered. Fields that the entered record did not yet have are
    /// skipped.</summary>
    /// <returns>Paths such as <c>record.photos.2.proves</c>.</returns>
    public static IEnumerable<string> FindDifferences(JsonNode? entered, JsonNode? current, string path = "") =>
        (entered, current) switch
        {
            (JsonObject was, JsonObject now) => was.Where(field => now.ContainsKey(field.Key))
                .SelectMany(field => FindDifferences(field.Value, now[field.Key], $"{path}.{field.Key}")),
            (JsonArray was, JsonArray now) when was.Count == now.Count => was.SelectMany((each, i) => FindDifferences(each, now[i], $"{path}.{i}")),
            _ => JsonNode.DeepEquals(entered, current) || IsSameInstant(entered, current) ? [] : [path.TrimStart('.')],
        };

    // Rows store only milliseconds.
    private static bool IsSameInstant(JsonNode? one, JsonNode? other) =>
        one is JsonValue a
        && other is JsonValue b
        && a.TryGetValue<DateTimeOffset>(out var first)
        && b.TryGetValue<DateTimeOffset>(out var second)
        && first.ToUnixTimeMilliseconds() == second.ToUnixTimeMilliseconds();
}
