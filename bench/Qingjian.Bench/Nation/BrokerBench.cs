using System.Buffers;
using System.Diagnostics;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Simulator.Loggers;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Qingjian.Bench.Nation;

/// <summary>What a queue before the database would cost: the same packets confirmed by quorum queues on three nodes and consumed again, and committed to
/// PostgreSQL with two standbys and read again.</summary>
internal static class BrokerBench
{
    private const string Exchange = "packets";
    private const int Loggers = 1000,
        Queues = 3,
        AckEvery = 100,
        InOneCommit = 500;

    private static readonly DateTime Begin = new(2026, 7, 1);
    private static readonly (string Mn, byte[] Frame)[] Packets = [.. Enumerable.Range(0, Loggers).Select(Packet)];

    /// <param name="args">Packets; port of one node; with commas between, the process ids of the nodes and those of the standbys.</param>
    public static async Task<int> Run(string[] args)
    {
        var rounds = Math.Max(1, IngestLoad.Int(args[1]) / Loggers);
        await Broker(rounds, IngestLoad.Int(args[2]), new Processor(Ids(args[3])));
        await Database(rounds, Ids(args[4]));
        return 0;

        static int[] Ids(string text) => [.. text.Split(',').Select(IngestLoad.Int)];
    }

    private static async Task Broker(int rounds, int port, Processor processor)
    {
        await using var connection = await new ConnectionFactory { HostName = "127.0.0.1", Port = port }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true));
        await channel.ExchangeDeclareAsync(Exchange, "x-consistent-hash", durable: true);
        var quorum = new Dictionary<string, object?> { ["x-queue-type"] = "quorum", ["x-single-active-consumer"] = true };
        for (var queue = 0; queue < Queues; queue++)
        {
            await channel.QueueDeclareAsync($"lane{queue}", durable: true, exclusive: false, autoDelete: false, quorum);
            await channel.QueueBindAsync($"lane{queue}", Exchange, "10");
        }
        var idle = processor.ServerBytes;
        await Publish(5);
        await Consume(connection, 5 * Loggers);
        var empty = processor.ServerBytes;
        await Time($"RabbitMQ, {rounds * Loggers:N0} packets of {Packets[0].Frame.Length} bytes confirmed", rounds, processor, () => Publish(rounds));
        Console.WriteLine($"  three nodes: {idle >> 20} MB when idle, {(processor.ServerBytes - empty) / (rounds * Loggers)} bytes more a waiting packet");
        await Time("RabbitMQ, consumed and acknowledged", rounds, processor, () => Consume(connection, rounds * Loggers));

        // Each logger waits for its confirm, as it would for its answer.
        Task Publish(int each) =>
            Task.WhenAll(
                Packets.Select(async packet =>
                {
                    for (var round = 0; round < each; round++)
                        await channel.BasicPublishAsync(Exchange, packet.Mn, mandatory: true, new BasicProperties { Persistent = true }, packet.Frame);
                })
            );
    }

    private static async Task Consume(IConnection connection, int packets)
    {
        await using var channel = await connection.CreateChannelAsync();
        await channel.BasicQosAsync(0, 1000, global: false);
        var (consumer, all) = (new AsyncEventingBasicConsumer(channel), new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        consumer.ReceivedAsync += async (_, delivery) =>
        {
            var last = --packets == 0;
            if (last || delivery.DeliveryTag % AckEvery == 0)
                await channel.BasicAckAsync(delivery.DeliveryTag, multiple: true);
            if (last)
                all.SetResult();
        };
        for (var queue = 0; queue < Queues; queue++)
            await channel.BasicConsumeAsync($"lane{queue}", autoAck: false, consumer);
        await all.Task;
        await channel.CloseAsync();
    }

    private static async Task Database(int rounds, int[] standbys)
    {
        using var ground = new Ground("postgres");
        using var raw = ground.OpenRaw();
        var (processor, batch, qn) = (Processor.Beside(ground.Database, standbys), new RawBatch(), RawEntry.LocalMilliseconds(Begin));
        Commit(5);
        var at = raw.LastChunk;
        await Time("PostgreSQL with two standbys, committed", rounds, processor, () => Task.Run(() => Commit(rounds)));
        await Time("PostgreSQL, read again", rounds, processor, () => Task.Run(Read));

        void Commit(int each)
        {
            for (var round = 0; round < each; round++, qn += 60_000)
                foreach (var some in Packets.Chunk(InOneCommit))
                {
                    batch.Clear();
                    foreach (var (mn, frame) in some)
                        batch.Add(
                            new RawEntry
                            {
                                Mn = mn,
                                Peer = [127, 0, 0, 1],
                                QnTime = qn,
                                Cn = 2011,
                                ReceivedAt = qn,
                                Hash = RawEntry.HashOf(frame),
                            },
                            frame
                        );
                    raw.Commit(batch);
                }
        }

        void Read()
        {
            while (raw.Next(at) is { } chunk)
                at = chunk.Last;
        }
    }

    private static async Task Time(string what, int rounds, Processor processor, Func<Task> work)
    {
        var (before, watch, packets) = (processor.Now, Stopwatch.StartNew(), rounds * Loggers);
        await work();
        var cost = (processor.Now - before) * (1e6 / packets);
        Console.WriteLine(
            FormattableString.Invariant(
                $"{what}: {packets / watch.Elapsed.TotalSeconds:N0}/s; processor a packet: servers {cost.Servers:0.0} us, client {cost.Own:0.0} us"
            )
        );
    }

    private static (string Mn, byte[] Frame) Packet(int place)
    {
        var (plant, frame) = (CrowdInstallation.PlantAt(place), new ArrayBufferWriter<byte>());
        new Uploads(plant, place).Realtime(frame, Begin);
        return (plant.Mn, frame.WrittenSpan.ToArray());
    }
}
