using System.Collections.Concurrent;
using System.Data.Common;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Saves the answers of all examinees. Each answer is one statement that checks owner, state and time itself; answers that arrive while a transaction
/// waits for the disk share the next one. A thousand people thus use one connection and few flushes, and no request returns before its text is
/// stored.</summary>
internal sealed class AnswerWriter(MainDatabase store) : IDisposable
{
    private const int MaxAtOnce = 200;

    // In a cluster each transaction takes this lock in shared mode, so that the program collecting a paper can wait for the other programs' writes.
    private const string LockKeySql = "hashtextextended('answers', 1)";

    private const string Upsert = """
        INSERT INTO staff_draft_answer (sitting_id, place, text, turn)
        SELECT id, @place, @text, @turn FROM staff_sitting WHERE id = @id AND person_id = @person AND state = 'Writing' AND ends_at > @at AND length > @place
        ON CONFLICT (sitting_id, place) DO UPDATE SET
          text = CASE WHEN excluded.turn < staff_draft_answer.turn THEN staff_draft_answer.text ELSE excluded.text END,
          turn = CASE WHEN excluded.turn < staff_draft_answer.turn THEN staff_draft_answer.turn ELSE excluded.turn END
        """;

    private sealed record PendingAnswer(DraftAnswer Answer, string PersonId, DateTimeOffset At, TaskCompletionSource<bool> Saved);

    private readonly ConcurrentQueue<PendingAnswer> queue = new();
    private readonly SemaphoreSlim writeLock = new(1);

    /// <summary>Saves an answer; false when the person has no such question in an open sitting at that instant.</summary>
    public async Task<bool> Save(DraftAnswer answer, string personId, DateTimeOffset at)
    {
        var pending = new PendingAnswer(answer, personId, at, new(TaskCreationOptions.RunContinuationsAsynchronously));
        queue.Enqueue(pending);
        await writeLock.WaitAsync();
        try
        {
            while (!pending.Saved.Task.IsCompleted)
                await WriteNextBatch();
        }
        finally
        {
            writeLock.Release();
        }
        return await pending.Saved.Task;
    }

    /// <summary>Returns once the pending answers are written.</summary>
    public async Task Flush()
    {
        await writeLock.WaitAsync();
        writeLock.Release();
        if (!store.Shared)
            return;
        await using var command = store.Postgres.CreateCommand($"SELECT pg_advisory_xact_lock({LockKeySql})");
        await command.ExecuteNonQueryAsync();
    }

    public void Dispose() => writeLock.Dispose();

    private async Task WriteNextBatch()
    {
        List<PendingAnswer> batch = [];
        while (batch.Count < MaxAtOnce && queue.TryDequeue(out var next))
            batch.Add(next);
        try
        {
            foreach (var (each, saved) in batch.Zip(await Write(batch)))
                each.Saved.SetResult(saved);
        }
        catch (Exception fault)
        {
            foreach (var each in batch)
                each.Saved.TrySetException(fault);
        }
    }

    // No request may cancel this write, because the batch contains other people's answers.
    private async Task<List<bool>> Write(List<PendingAnswer> batch)
    {
        await using var connection = await store.Open(CancellationToken.None);
        await using var transaction = await connection.BeginTransactionAsync();
        await using var command = connection.CreateCommand();
        (command.Transaction, command.CommandText) = (transaction, $"SELECT pg_advisory_xact_lock_shared({LockKeySql})");
        if (store.Shared)
            await command.ExecuteNonQueryAsync();
        command.CommandText = Upsert;
        List<bool> saved = [];
        foreach (var (answer, person, at, _) in batch)
        {
            command.Parameters.Clear();
            AddParameters(
                command,
                ("id", answer.SittingId),
                ("place", answer.Place),
                ("text", answer.Text),
                ("turn", answer.Turn),
                ("person", person),
                ("at", at.ToUnixTimeMilliseconds())
            );
            saved.Add(await command.ExecuteNonQueryAsync() == 1);
        }
        await transaction.CommitAsync();
        return saved;
    }

    private static void AddParameters(DbCommand command, params ReadOnlySpan<(string Name, object Value)> values)
    {
        foreach (var (name, value) in values)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, value);
            command.Parameters.Add(parameter);
        }
    }
}
