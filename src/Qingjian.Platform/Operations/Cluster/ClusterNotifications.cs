using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Npgsql;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>Change notifications between the programs of an installation, by <c>LISTEN</c> and <c>NOTIFY</c>. A notification carries a topic and at most ids.
/// Sent many times within 50 ms, it may be received once; what is sent while a connection is broken is lost, so after a break every handler is called. A
/// standalone program sends and receives nothing.</summary>
public sealed class ClusterNotifications(MainDatabase database, Node node, ILogger<ClusterNotifications> log) : BackgroundService
{
    /// <summary>The most bytes that fit into one notification after a short prefix. PostgreSQL refuses 8,000.</summary>
    public const int MaxPayloadBytes = 7800;

    private const string CommitTopic = "commit";
    private const string WrittenPrefix = "written.";
    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly string senderPrefix = Guid.NewGuid().ToString("N") + ' ';
    private readonly ConcurrentDictionary<string, bool> pendingTopics = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<(string Prefix, Action<string?> Hear)> listeners = new();
    private readonly WakeSignal signal = new();

    /// <summary>Notifies the other programs soon, without waiting. Call it after the commit that it is about.</summary>
    /// <param name="topic">Within <see cref="MaxPayloadBytes"/>, such as <c>law</c> or <c>live.orders</c>.</param>
    public void Notify(string topic)
    {
        if (node.Clustered && pendingTopics.TryAdd(topic, true))
            signal.Ring();
    }

    /// <summary>Subscribes to the notifications of other programs for as long as this program runs.</summary>
    /// <param name="prefix">The topic, or its beginning.</param>
    /// <param name="handler">Returns at once. Gets the rest of the topic, or null when anything may have been missed.</param>
    public void On(string prefix, Action<string?> handler) => listeners.Enqueue((prefix, handler));

    /// <summary>Keeps data in this program's memory in sync with the main database: reads now, and again whenever another program publishes the topic or
    /// notifications may have been missed. A failed read is repeated. In a standalone program it returns at once.</summary>
    public async Task Follow(string topic, Func<CancellationToken, Task> reload, CancellationToken ct)
    {
        if (!node.Clustered)
            return;
        var heard = new WakeSignal();
        On(topic, _ => heard.Ring());
        while (true)
            try
            {
                await reload(ct);
                await heard.Wait(Timeout.InfiniteTimeSpan, ct);
            }
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogWarning(fault, "What was told of {Topic} could not be read; trying again.", topic);
                await Task.Delay(5 * RetryDelay, ct);
            }
    }

    /// <inheritdoc />
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.Clustered)
            return Task.CompletedTask;
        database.Committed.Own += () => Notify(CommitTopic);
        database.Writes.Own += write => Notify(WrittenPrefix + write);
        On(WrittenPrefix, database.Writes.Note);
        On(CommitTopic, _ => database.Committed.Ring());
        return Task.WhenAll(KeepConnected(Listen, stoppingToken), KeepConnected(SendPending, stoppingToken));
    }

    private async Task KeepConnected(Func<NpgsqlConnection, CancellationToken, Task> use, CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
            try
            {
                // Notifications are useless after a crash, so the session does not wait for a disk or a standby.
                await using var session = await database.OpenOwnSession($"qingjian {node.Name} news", "-c synchronous_commit=off", ct);
                await use(session, ct);
            }
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogDebug(fault, "The line for news broke.");
                await Task.Delay(RetryDelay, ct);
            }
    }

    private async Task Listen(NpgsqlConnection session, CancellationToken ct)
    {
        session.Notification += (_, notification) =>
        {
            if (!notification.Payload.StartsWith(senderPrefix, StringComparison.Ordinal))
                Deliver(notification.Payload[(notification.Payload.IndexOf(' ', StringComparison.Ordinal) + 1)..]);
        };
        await using var listen = new NpgsqlCommand("LISTEN qingjian", session);
        await listen.ExecuteNonQueryAsync(ct);
        Deliver(null);
        while (true)
            // Repeating LISTEN detects a connection that has silently died.
            if (!await session.WaitAsync(TimeSpan.FromSeconds(5), ct))
                await listen.ExecuteNonQueryAsync(ct);
    }

    private void Deliver(string? topic)
    {
        foreach (var (prefix, handler) in listeners)
            if (topic is null || topic.StartsWith(prefix, StringComparison.Ordinal))
                try
                {
                    handler(topic?[prefix.Length..]);
                }
                catch (Exception fault)
                {
                    log.LogError(fault, "A listener to {Prefix} failed.", prefix);
                }
    }

    private async Task SendPending(NpgsqlConnection session, CancellationToken ct)
    {
        while (true)
        {
            if (pendingTopics.IsEmpty)
                await signal.Wait(TimeSpan.FromMinutes(1), ct);
            var topics = pendingTopics.Keys.Where(topic => pendingTopics.TryRemove(topic, out _)).ToArray();
            await using var notifyCommand = new NpgsqlCommand("SELECT pg_notify('qingjian', $1 || topic) FROM unnest($2) topic", session);
            notifyCommand.Parameters.Add(new() { Value = senderPrefix });
            notifyCommand.Parameters.Add(new() { Value = topics });
            try
            {
                await notifyCommand.ExecuteNonQueryAsync(ct);
            }
            catch
            {
                Array.ForEach(topics, Notify);
                throw;
            }
            await Task.Delay(BatchDelay, ct);
        }
    }
}
