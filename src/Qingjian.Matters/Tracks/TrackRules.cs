using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Tracks;

/// <summary>How tracks are recorded, read and kept, as <c>law/track-rules</c> says.</summary>
/// <param name="TrackDays">Days after which a point is removed.</param>
/// <param name="EverySeconds">The phone takes a point after so many seconds.</param>
/// <param name="EveryMetres">Or after so many metres.</param>
/// <param name="GapSeconds">A longer time without a point is a gap.</param>
/// <param name="VagueMetres">A point of worse accuracy is marked.</param>
/// <param name="JumpKmh">A point that only a faster journey reaches is marked.</param>
/// <param name="ReturnHours">Hours after the feedback that still belong to the task: the way back.</param>
/// <param name="FenceMetres">Radius of the fence of a plant whose area is not known.</param>
/// <param name="FenceMarginMetres">Added to the radius that follows from a known area.</param>
/// <param name="NearbyMetres">Anything within this distance of a task's site can be visited on the same trip.</param>
internal sealed record TrackRules(
    int TrackDays,
    int EverySeconds,
    int EveryMetres,
    int GapSeconds,
    int VagueMetres,
    int JumpKmh,
    int ReturnHours,
    int FenceMetres,
    int FenceMarginMetres,
    int NearbyMetres
)
{
    /// <summary>The oldest instant that is still kept.</summary>
    public DateTimeOffset RetentionStart(DateTimeOffset now) => now.AddDays(-TrackDays);
}

/// <summary>The rules in force today: a shorter retention period also applies to older points.</summary>
internal sealed class TrackLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<TrackRules> table = new(storage.Value, "track-rules");

    public TrackRules Rules => On(BeijingTime.DayOf(clock.GetUtcNow()));

    public TrackRules On(DateOnly day) => table.On(day).Body;
}
