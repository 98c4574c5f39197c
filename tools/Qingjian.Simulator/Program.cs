using System.Globalization;
using System.Runtime.InteropServices;
using Qingjian.Hj212;
using Qingjian.Simulator;
using Qingjian.Simulator.Conformance;
using Qingjian.Simulator.Loggers;
using Qingjian.Simulator.Models;
using Qingjian.Simulator.People;
using Qingjian.Simulator.Plants;

const string help = """
    qj-simulator: simulated HJ 212 loggers for any server

      city --file CITY.json      the loggers of a city file, with scripted incidents (default: the demo city)
           --history-days N      first fills in N days of hours and days and two days of minutes (default 0)
           --more N              N further loggers beside them
           --pages URL           its people too: plants mark, an officer reviews, messages are taken (demo accounts only)
           --messages-port P     where the people's telephones listen (default: the port after --port)
           --with-demo           given by `qingjian demo`, which then hears the progress and lets a new city play its last weeks
           --first-day DAY       given by `qingjian demo`: before that day, plants exceed only where a supervision order follows
      crowd --loggers N          N loggers of one kind, each sending real-time data
           --mn-prefix P         their MNs are P, 8 digits, padded to 24 (default 99)
           --every SECONDS       interval of real-time data (default 60)
      logger --mn MN             one logger of HJ 212-2025; it takes --pw and --every too
           --enrol NUMBER        in place of --mn: asks for its MN under this logger number (1001, 1002)
           --key KEY             encrypts with this SM4 key, and takes new ones (1014) for as long as it runs
           --ask-key             asks for a new key whenever it connects
      conform --mn MN            tries the server clause by clause with a registered MN and writes a report
           --pw PW --st ST --report FILE
      model                      a mock of a language model service on 127.0.0.1 (default --port 9300)
           --answer TEXT         what it says; PUT /answer changes it, and GET /received lists the requests
           --manner WORD         stream, slow, whole, stall, cut, refusal, a status such as 429 …; PUT /manner changes it

      --host H --port P          the server (default 127.0.0.1 9212)
      --for SECONDS              stops by itself

    Incidents of the city: exceedances, flat lines, calibration and maintenance flags, hours that never came, bad CRC, an unregistered logger, a clock eight
    minutes ahead, ten silent minutes an hour, split packets (long ones), reversed order, an hour re-sent with a lower value, and COD that is diluted,
    clipped, copied from a neighbour or lower after maintenance.
    Exit code: 0, or 1 when a clause failed, or 2 for a wrong option.
    """;

var options = new Options(args);
if (options.Command is null || options.Has("help"))
{
    Console.WriteLine(help);
    return options.Has("help") ? 0 : 2;
}
var host = options.Text("host", "127.0.0.1");
var port = options.Number("port", 9212);
var clock = TimeProvider.System;
if (options.Command == "conform")
    return await Report.Run(host, port, options.Text("mn", ""), options.Text("pw", "123456"), options.Text("st", "31"), options.TextOrNull("report"), clock);
if (options.Command == "model")
{
    await using var model = new MockModel(options.Number("port", 9300)) { Manner = options.Text("manner", "stream") };
    if (options.TextOrNull("answer") is { } answer)
        model.Says(answer);
    Console.WriteLine($"The mock answers at {model.Address}/v1");
    await Task.Delay(options.Number("for", 0) is > 0 and var lasting ? TimeSpan.FromSeconds(lasting) : Timeout.InfiniteTimeSpan);
    return 0;
}

List<Plant> plants;
var own = 0;
switch (options.Command)
{
    case "city":
        plants = CityPlants.Read(options.Text("file", Path.Combine(AppContext.BaseDirectory, "demo", "city.json")));
        if (options.TextOrNull("first-day") is { } firstDay)
            plants = plants.ConvertAll(plant => plant with { FirstDay = DateOnly.Parse(firstDay, CultureInfo.InvariantCulture) });
        own = plants.Count;
        // A stranger whose MN nobody has registered: the gateway shows it and does not answer.
        plants.Add(Plant.OfCrowd(1, "97"));
        plants.AddRange(Enumerable.Range(1, options.Number("more", 0)).Select(n => Plant.OfCrowd(n, "98")));
        break;
    case "crowd":
        plants =
        [
            .. Enumerable
                .Range(1, options.Number("loggers", 100))
                .Select(n => Plant.OfCrowd(n, options.Text("mn-prefix", "99")) with { RealtimeSeconds = options.Number("every", 60) }),
        ];
        break;
    case "logger":
        var key = LoggerKey.Of(options.TextOrNull("key"));
        if (options.Has("mn") == options.Has("enrol") || key is null && (options.Has("key") || options.Has("ask-key")))
        {
            Console.Error.WriteLine("Give either --mn or --enrol. A key has 16 letters and digits or 32 hexadecimal digits.");
            return 2;
        }
        plants =
        [
            Plant.OfCrowd(1, "99") with
            {
                Mn = options.Text("mn", ""),
                Password = options.Text("pw", "123456"),
                Version = ProtocolVersion.V2025,
                RealtimeSeconds = options.Number("every", 60),
                Key = key,
                AsksKey = options.Has("ask-key"),
            },
        ];
        break;
    default:
        Console.Error.WriteLine($"Unknown command {options.Command}.");
        Console.WriteLine(help);
        return 2;
}

using var cancellation = new CancellationTokenSource();
if (options.Number("for", 0) is > 0 and var seconds)
    cancellation.CancelAfter(TimeSpan.FromSeconds(seconds));
using var term = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
{
    signal.Cancel = true;
    cancellation.Cancel();
});
Console.CancelKeyPress += (_, press) =>
{
    press.Cancel = true;
    cancellation.Cancel();
};

if (options.Command == "logger" && options.TextOrNull("enrol") is { } number)
{
    if (await Enrol.Run(plants[0], number, host, port, clock, cancellation.Token) is not { } enrolled)
        return 0;
    Console.WriteLine($"enrolled as {enrolled.Mn}");
    plants = [enrolled];
}

var tally = new Tally();
var phones = new Phones(options.Number("messages-port", port + 1), tally);
var people = options.TextOrNull("pages") is { } pages
    ? new Townspeople(new Uri(pages.TrimEnd('/') + '/'), options.Text("password", "Qingjian-Demo-2026"), phones, new(host, port), clock)
    {
        Report = options.Has("with-demo") ? DemoLink.Report : null,
    }
    : null;
if (people is not null && options.Has("with-demo"))
    await people.PlayPast(new DemoLink(), plants, cancellation.Token);

// Judging weeks of data would take the processor from the offices.
var firstRound = people?.FirstRound ?? Task.CompletedTask;
var loggers = plants.Select((plant, place) => new Logger(plant, place, host, port, clock, tally) { HoldsOlderUntil = firstRound }).ToList();
var running = loggers.Select(logger => logger.Run(options.Command == "city" ? options.Number("history-days", 0) : 0, cancellation.Token)).ToList();
if (people is not null)
{
    var registered = loggers.Take(own).ToList();
    running.Add(phones.Run(cancellation.Token));
    running.Add(people.Run(Task.WhenAll(registered.Select(each => each.LastDays)), Task.WhenAll(registered.Select(each => each.History)), cancellation.Token));
}
while (!cancellation.IsCancellationRequested)
{
    try
    {
        await Task.Delay(TimeSpan.FromSeconds(10), cancellation.Token);
    }
    catch (OperationCanceledException)
    {
        break;
    }
    Console.WriteLine(
        string.Create(
            CultureInfo.InvariantCulture,
            $"{clock.GetUtcNow():HH:mm:ss} connected {tally.Connected}/{plants.Count}, sent {tally.Sent}, answered {tally.Answered}, unanswered "
                + $"{tally.Unanswered}, messages {tally.Messages}"
        )
    );
}
await Task.WhenAll(running);
Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"sent {tally.Sent}, answered {tally.Answered}, unanswered {tally.Unanswered}"));
return 0;
