namespace Qingjian.Host;

/// <summary>Returns freed memory to the operating system. glibc retains its peak allocation, and under a steady load the runtime leaves its oldest garbage
/// uncollected for hours. Both look like a leak, and would hide a real one.</summary>
internal sealed class ReturnMemory(TimeProvider clock) : BackgroundService
{
    private const int MinutesBetweenCollections = 10;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var beat = new PeriodicTimer(TimeSpan.FromMinutes(1), clock);
        for (var minute = 1; await beat.WaitForNextTickAsync(stoppingToken); minute++)
        {
            if (minute % MinutesBetweenCollections == 0)
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            Allocator.Trim();
        }
    }
}
