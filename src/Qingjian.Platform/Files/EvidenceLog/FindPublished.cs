using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Finds the position of a published text in the log by its digest. Only published texts can be found: even the existence of other records is
/// confidential.</summary>
internal static class FindPublished
{
    public static void Map(RouteGroupBuilder log) => log.MapGet("/find", Handle).WithSummary("按摘要查找公开文本在存证日志中的位置");

    private static async Task<Outcome<StableLogPosition>> Handle(string sha256, PlatformDb db, CancellationToken ct)
    {
        if (sha256.Length != 64 || !sha256.All(char.IsAsciiHexDigit))
            return Refusal.OfField("digest", "sha256", "校验值应为 64 位十六进制数（0-9、a-f）。");
        var digest = sha256.ToLowerInvariant();
        // The log is public and belongs to no area.
        var found = await db
            .Evidence.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(r => r.Sha256 == digest && r.Type == EntryTypes.Publish)
            .OrderBy(r => r.Position)
            .Select(r => new StableLogPosition(r.LogIndex, r.At))
            .FirstOrDefaultAsync(ct);
        return found is null ? Refusal.NotFound : found;
    }
}
