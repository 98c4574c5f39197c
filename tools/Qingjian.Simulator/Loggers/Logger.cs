using System.Buffers;
using System.Net.Sockets;
using Qingjian.Hj212;
using Qingjian.Simulator.Plants;

namespace Qingjian.Simulator.Loggers;

/// <summary>Counts of all loggers of a run.</summary>
internal sealed class Tally
{
    public long Sent;
    public long Answered;
    public long Unanswered;
    public int Connected;
    public long Messages;
}

/// <summary>A logger's behaviour: connect, fill in history, then send as time goes by and obey the host; connect again when cut off.</summary>
internal sealed class Logger(Plant plant, int place, string host, int port, TimeProvider clock, Tally tally)
{
    private const int Window = 32;
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);
    private readonly Uploads uploads = new(plant, place);

    /// <summary>One logger of twenty-three has a clock that runs eight minutes ahead until the host sets it.</summary>
    private TimeSpan WrongClock => place % 23 == 11 ? TimeSpan.FromMinutes(8) : TimeSpan.Zero;

    /// <summary>A logger of 2025 makes the five-minute means of the furnace itself; one of 2017 sends its probes every five minutes.</summary>
    private bool SendsFurnaceMeans => plant.Version == ProtocolVersion.V2025 && plant.Factors.Any(factor => factor.Code == "a01901");

    /// <summary>One logger of thirty falls silent for ten minutes of each hour.</summary>
    private bool SilentNow(DateTime local) => place % 30 == 17 && local.Minute is >= 20 and < 30;

    private readonly TaskCompletionSource history = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource lastDays = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The history before the last two days is held back until this completes, and live data go on meanwhile.</summary>
    public Task HoldsOlderUntil { get; init; } = Task.CompletedTask;

    /// <summary>Completes when the last two days of the history have been sent.</summary>
    public Task LastDays => lastDays.Task;

    /// <summary>Completes when the history has been sent.</summary>
    public Task History => history.Task;

    public async Task Run(int historyDays, CancellationToken ct)
    {
        // History is sent while live data go on: it writes into a buffer of its own.
        var obey = new Obey(plant, new Uploads(plant, place), Now);
        var held = new List<(int Command, DateTime Start)>();
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await using var link = await Link.Open(host, port, obey.Hear, plant.Key?.Codec, ct);
                Interlocked.Increment(ref tally.Connected);
                try
                {
                    if (plant.AsksKey)
                        await Count(link, Frames.Of(plant, 1014, Now(), new DataArea().Field("SKCreateTime", $"{Now():yyyyMMddHHmmssfff}")), ct);
                    if (!LastDays.IsCompleted && historyDays > 0)
                    {
                        var (sends, recent) = (Past(historyDays), Now().Date.AddDays(-2));
                        held = HoldsOlderUntil.IsCompleted ? [] : sends.FindAll(send => send.Start < recent);
                        await Fill(link, sends.Except(held), ct);
                    }
                    lastDays.TrySetResult();
                    await Live(link, obey, held, ct);
                }
                finally
                {
                    Interlocked.Decrement(ref tally.Connected);
                }
            }
            catch (Exception fault) when (fault is SocketException or IOException) { }
            catch (OperationCanceledException)
            {
                return;
            }
            try
            {
                await Task.Delay(TimeSpan.FromSeconds(3 + place % 5), clock, ct);
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }

    /// <summary>Connects once, and sends the hours since the midnight so many days ago and the present values.</summary>
    public async Task SendHours(int days, CancellationToken ct)
    {
        await using var link = await Link.Open(host, port, onRequest: null, plant.Key?.Codec, ct);
        await Fill(link, [.. Past(days).Where(send => send.Command == 2061), (2011, Seconds(Now()))], ct);
    }

    private DateTime Now() => clock.GetUtcNow().ToOffset(Beijing).DateTime;

    // Hours and days of the whole stretch, minutes of its last two days. Some hours come in reversed order, some never.
    private List<(int Command, DateTime Start)> Past(int days)
    {
        var now = Now();
        var hour = now.Date.AddHours(now.Hour);
        var sends = new List<(int Command, DateTime Start)>();
        var recent = now.Date.AddDays(-Math.Min(2, days));
        var minute = TimeSpan.FromMinutes(plant.MinuteInterval);
        // What is fresh goes first, as after a broken link; the weeks before follow.
        if (plant.Habit is null)
        {
            Hours(recent, hour);
            for (var at = recent; at + minute <= now; at += minute)
                sends.Add((2051, at));
            if (SendsFurnaceMeans)
                for (var at = recent; at.AddMinutes(5) <= now; at = at.AddMinutes(5))
                    sends.Add((2111, at));
            Hours(now.Date.AddDays(-days), recent);
        }
        else
        {
            // Electricity has no other history than 2011.
            for (var at = recent; at <= now; at = at.AddMinutes(5))
                sends.Add((2011, at));
            for (var at = now.Date.AddDays(-days); at < recent; at = at.AddMinutes(15))
                sends.Add((2011, at));
        }
        if (place % 9 == 3)
            sends.Reverse();
        return sends;

        void Hours(DateTime from, DateTime to)
        {
            for (var at = from; at < to; at = at.AddHours(1))
                if (!Script.Missing(plant, at))
                    sends.Add((2061, at));
            for (var day = from; day < to && day.AddDays(1) <= now; day = day.AddDays(1))
                sends.Add((2031, day));
        }
    }

    private async Task Fill(Link link, IEnumerable<(int Command, DateTime Start)> sends, CancellationToken ct)
    {
        using var window = new SemaphoreSlim(Window);
        var running = new List<Task>();
        foreach (var (command, start) in sends)
        {
            var buffer = new ArrayBufferWriter<byte>();
            if (command == 2011)
                uploads.Realtime(buffer, start, backfill: true);
            else if (command == 2111)
                uploads.FurnaceMean(buffer, start);
            else
                uploads.Period(buffer, command, start, backfill: true);
            foreach (var frame in Frames.Cut(buffer.WrittenMemory))
            {
                await window.WaitAsync(ct);
                running.Add(One(frame));
            }
        }
        await Task.WhenAll(running);

        async Task One(ReadOnlyMemory<byte> frame)
        {
            try
            {
                await Count(link, frame, ct);
            }
            finally
            {
                window.Release();
            }
        }
    }

    private async Task Live(Link link, Obey obey, List<(int Command, DateTime Start)> held, CancellationToken ct)
    {
        var next = Now();
        var minutes = Floor(Now(), TimeSpan.FromMinutes(obey.MinuteInterval));
        var hour = Floor(Now(), TimeSpan.FromHours(1));
        var day = Now().Date;
        var slot = Floor(Now(), TimeSpan.FromMinutes(5));
        var turn = 0;
        while (!link.IsClosed)
        {
            if (!History.IsCompleted && HoldsOlderUntil.IsCompleted)
            {
                await Fill(link, held, ct);
                history.TrySetResult();
            }
            var now = Now();
            if (!SilentNow(now))
            {
                if (obey.RealtimeWanted && now >= next)
                {
                    var buffer = new ArrayBufferWriter<byte>();
                    uploads.Realtime(buffer, Seconds(now + WrongClock + obey.ClockShift));
                    await SendAll(link, buffer.WrittenMemory, damaged: place % 20 == 7 && ++turn % 15 == 1, ct);
                    next = now.AddSeconds(obey.RealtimeSeconds);
                }
                if (plant.Habit is null)
                    await Periods(now);
            }
            await Task.Delay(TimeSpan.FromSeconds(1), clock, ct);
        }

        async Task Periods(DateTime now)
        {
            var minuteNow = Floor(now, TimeSpan.FromMinutes(obey.MinuteInterval));
            if (minuteNow > minutes)
                await Period(2051, minutes);
            minutes = minuteNow;
            var slotNow = Floor(now, TimeSpan.FromMinutes(5));
            if (SendsFurnaceMeans && slotNow > slot)
            {
                var buffer = new ArrayBufferWriter<byte>();
                uploads.FurnaceMean(buffer, slot);
                await SendAll(link, buffer.WrittenMemory, damaged: false, ct);
            }
            slot = slotNow;
            var hourNow = Floor(now, TimeSpan.FromHours(1));
            // A dropped hour is sent only when the host asks for it.
            if (hourNow > hour && !Script.Missing(plant, hour))
            {
                await Period(2061, hour);
                // One logger re-sends the hour before with a lower value: "data changed after alarm".
                if (place % 40 == 4 && hour.Hour % 6 == 2)
                    await Period(2061, hour.AddHours(-1), 0.6);
            }
            hour = hourNow;
            if (now.Date > day)
                await Period(2031, day);
            day = now.Date;
        }

        async Task Period(int command, DateTime start, double change = 1)
        {
            var buffer = new ArrayBufferWriter<byte>();
            uploads.Period(buffer, command, start, backfill: change != 1, change);
            await SendAll(link, buffer.WrittenMemory, damaged: false, ct);
        }
    }

    private async Task SendAll(Link link, ReadOnlyMemory<byte> frames, bool damaged, CancellationToken ct)
    {
        foreach (var frame in Frames.Cut(frames))
        {
            if (damaged)
                await link.Send(Frames.WithBadCrc(frame), ct);
            await Count(link, frame, ct);
        }
    }

    private async Task Count(Link link, ReadOnlyMemory<byte> frame, CancellationToken ct)
    {
        Interlocked.Increment(ref tally.Sent);
        if (await link.SendAndWait(frame, ct))
            Interlocked.Increment(ref tally.Answered);
        else
            Interlocked.Increment(ref tally.Unanswered);
    }

    private static DateTime Floor(DateTime time, TimeSpan step) => new(time.Ticks - time.Ticks % step.Ticks);

    private static DateTime Seconds(DateTime time) => Floor(time, TimeSpan.FromSeconds(1));
}
