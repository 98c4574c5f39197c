using System.Runtime.InteropServices;

namespace Qingjian.Host;

/// <summary>Gives back what the process has freed. SQLite fills and drops its caches on ever other threads, and glibc keeps for each of its arenas the most
/// that it ever held; under an even load the runtime leaves its oldest garbage for hours. Both look like a leak, and would hide one.</summary>
internal sealed class ReturnMemory(TimeProvider clock) : BackgroundService
{
    private const int MinutesBetweenCollections = 10;

    private delegate int Trim(nuint keep);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var trim = NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out var address)
            ? Marshal.GetDelegateForFunctionPointer<Trim>(address)
            : null;
        using var beat = new PeriodicTimer(TimeSpan.FromMinutes(1), clock);
        for (var minute = 1; await beat.WaitForNextTickAsync(stoppingToken); minute++)
        {
            if (minute % MinutesBetweenCollections == 0)
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            trim?.Invoke(0);
        }
    }
}
