namespace Qingjian.Platform.Operations.Schedule;

/// <summary>Where this is registered, no recurring job begins and no jump of the clock is looked for until it is released. A demo city holds them while
/// it plays its past, and a restored copy until it is declared the real system.</summary>
public sealed record ScheduleHold(Task Released);
