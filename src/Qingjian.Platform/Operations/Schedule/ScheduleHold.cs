namespace Qingjian.Platform.Operations.Schedule;

/// <summary>While this is registered and not yet released, no recurring job starts and clock jumps are not checked. A demo city holds the schedule while it
/// replays its past, and a restored copy until it is declared the real system.</summary>
public sealed record ScheduleHold(Task Released);
