using System.Reflection;
using Microsoft.Extensions.Hosting;

namespace Qingjian.Platform;

/// <summary>Whether background work may run: not while the build reads the interface description from the program.</summary>
public static class Background
{
    /// <summary>False only inside the build's OpenAPI step.</summary>
    public static bool IsEnabled { get; } = Assembly.GetEntryAssembly()?.GetName().Name != "GetDocument.Insider";

    /// <summary>Completes when the program has started and its ports are open.</summary>
    public static async Task WaitUntilStarted(this IHostApplicationLifetime lifetime, CancellationToken ct)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using (lifetime.ApplicationStarted.Register(started.SetResult))
            await started.Task.WaitAsync(ct);
    }
}
