using System.Collections.Concurrent;

namespace Qingjian.Platform.Core.Http;

/// <summary>Reads rows on one thread while another thread writes them out. The reader never gets far ahead of the writer.</summary>
internal static class ReadAhead
{
    private const int BatchSize = 250,
        MaxBatches = 4;

    /// <summary>Yields the same rows. An exception from reading is thrown after the last row, and reading has stopped once the enumerator is disposed
    /// of.</summary>
    public static IEnumerable<T> Of<T>(IAsyncEnumerable<T> rows, CancellationToken ct)
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(ct);
        using var batches = new BlockingCollection<T[]>(MaxBatches);
        var reading = Task.Run(Read, CancellationToken.None);
        try
        {
            foreach (var row in batches.GetConsumingEnumerable(ct).SelectMany(batch => batch))
                yield return row;
            reading.GetAwaiter().GetResult();
        }
        finally
        {
            cancellation.Cancel();
            reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }

        async Task Read()
        {
            try
            {
                await foreach (var batch in rows.Chunk(BatchSize).WithCancellation(cancellation.Token))
                    batches.Add(batch, cancellation.Token);
            }
            finally
            {
                batches.CompleteAdding();
            }
        }
    }
}
