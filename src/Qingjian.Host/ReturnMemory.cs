namespace Qingjian.Host;

/// <summary>Returns freed memory to the operating system. glibc retains its peak allocation, and under a steady load the runtime leaves its oldest garbage
/// uncollected for hours. Both look like a leak, and would hide a real one.</summary>
internal sealed class ReturnMemory(TimeProvider clock) : BackgroundService
{
    private const int MinutesBetweenCollections = 10;

    // Compacting a heap of this size stops the program for about a third of a second.
    private const long LargestHeapToCompact = 400 << 20;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var beat = new PeriodicTimer(TimeSpan.FromMinutes(1), clock);
        for (var minute = 1; await beat.WaitForNextTickAsync(stoppingToken); minute++)
        {
            // The start leaves more garbage than an office makes in hours.
            if (minute == 1 && GC.GetTotalMemory(forceFullCollection: false) < LargestHeapToCompact)
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            else if (minute % MinutesBetweenCollections == 0)
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            Allocator.Trim();
        }
    }
}
