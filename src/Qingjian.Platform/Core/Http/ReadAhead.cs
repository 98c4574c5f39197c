using System.Collections.Concurrent;

namespace Qingjian.Platform.Core.Http;

/// <summary>Reads rows on one thread while another thread writes them out. The reader never gets far ahead of the writer.</summary>
internal static class ReadAhead
{
    private const int Batch = 250,
        MaxBatches = 4;

    /// <summary>Yields the same rows. An exception from reading is thrown after the last row, and reading has stopped once the enumerator is disposed
    /// of.</summary>
    public static IEnumerable<T> Of<T>(IAsyncEnumerable<T> rows, CancellationToken ct)
    {
        using var left = CancellationTokenSource.CreateLinkedTokenSource(ct);
        using var ready = new BlockingCollection<T[]>(MaxBatches);
        var reading = Task.Run(Read, CancellationToken.None);
        try
        {
            foreach (var row in ready.GetConsumingEnumerable(ct).SelectMany(some => some))
                yield return row;
            reading.GetAwaiter().GetResult();
        }
        finally
        {
            left.Cancel();
            reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }

        async Task Read()
        {
            try
            {
                await foreach (var some in rows.Chunk(Batch).WithCancellation(left.Token))
                    ready.Add(some, left.Token);
            }
            finally
            {
                ready.CompleteAdding();
            }
        }
    }
}
