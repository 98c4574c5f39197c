using Qingjian.Platform.Documents.OfficialSeals.Signatures;

namespace Qingjian.Cases.Archiving;

/// <summary>The counts of one entity in a volume at the time when the newest package was made. History entries and seals are only ever added or annulled, so
/// different counts mean that the package is out of date, whichever action caused it.</summary>
internal sealed class VolumeSource
{
    public const string ChangedMessage = "档案包制成以后，案件又有新的办理记录、签名或用印变化。";

    // Every publication ends after its term, and a linked case reports its own actions. Neither changes this case file.
    private static readonly string[] IgnoredStepKinds = ["case.published", "case.follow-linked"];

    public required string VolumeId { get; init; }
    public required string ObjectId { get; init; }
    public int Steps { get; set; }
    public int Stamps { get; set; }
    public int Annulled { get; set; }
    public int Signatures { get; set; }

    public static async Task<VolumeSource> CountCurrent(MattersDb db, string volumeId, string objectId, CancellationToken ct)
    {
        var stamps = await (
            from paper in db.Set<Paper>()
            where paper.OwnerId == objectId
            join stamp in db.Set<StampedPaper>() on paper.Id equals stamp.PaperId
            select stamp.AnnulledReason
        )
            .IgnoreQueryFilters()
            .ToListAsync(ct);
        return new()
        {
            VolumeId = volumeId,
            ObjectId = objectId,
            Steps = await db.Set<Step>().IgnoreQueryFilters().CountAsync(step => step.ObjectId == objectId && !IgnoredStepKinds.Contains(step.Kind), ct),
            Signatures = await db.QuerySignedOwnerIds().IgnoreQueryFilters().CountAsync(owner => owner == objectId, ct),
            Stamps = stamps.Count,
            Annulled = stamps.Count(reason => reason is not null),
        };
    }

    /// <summary>Ids of the volumes, of all areas, whose newest package is out of date.</summary>
    public static IQueryable<string> QueryOutdatedIds(MattersDb db)
    {
        var stamps = db.Set<Paper>()
            .Join(db.Set<StampedPaper>(), paper => paper.Id, stamp => stamp.PaperId, (paper, stamp) => new { paper.OwnerId, stamp.AnnulledReason });
        var signed = db.QuerySignedOwnerIds();
        return db.Set<VolumeSource>()
            .IgnoreQueryFilters()
            .Where(source =>
                source.Steps != db.Set<Step>().Count(step => step.ObjectId == source.ObjectId && !IgnoredStepKinds.Contains(step.Kind))
                || source.Signatures != signed.Count(owner => owner == source.ObjectId)
                || source.Stamps != stamps.Count(stamp => stamp.OwnerId == source.ObjectId)
                || source.Annulled != stamps.Count(stamp => stamp.OwnerId == source.ObjectId && stamp.AnnulledReason != null)
            )
            .Select(source => source.VolumeId);
    }
}
