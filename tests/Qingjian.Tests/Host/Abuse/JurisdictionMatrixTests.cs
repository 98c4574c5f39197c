using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Released;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>The released city, and one bare entity of every state machine in another of its counties.</summary>
public sealed class CountiesHost() : ReleasedHost(StorageKind.Embedded)
{
    private Task<Dictionary<string, string>>? born;

    /// <summary>Ids of the bare entities by the audit prefix of their state machines; without the installation-wide entities.</summary>
    internal Task<Dictionary<string, string>> Born => born ??= BearAll();

    private async Task<Dictionary<string, string>> BearAll()
    {
        var all = new Dictionary<string, string>();
        var bear = typeof(CountiesHost).GetMethod(nameof(BearOne), BindingFlags.NonPublic | BindingFlags.Instance)!;
        foreach (var stateMachine in Services.GetServices<IStateMachine>())
            await (Task)bear.MakeGenericMethod(stateMachine.GetType().GetGenericArguments()).Invoke(this, [stateMachine, all])!;
        return all;
    }

    private async Task BearOne<T, TState>(StateMachine<T, TState> stateMachine, Dictionary<string, string> all)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        if (!typeof(IInstallationWide).IsAssignableFrom(typeof(T)))
            all[stateMachine.AuditPrefix] = (await this.Bear(stateMachine, Enum.GetValues<TState>()[0])).Id;
    }
}

/// <summary>Entities of one county, requested by its own people, the city above, the neighbouring county, a township within, another enterprise and an
/// anonymous caller. The endpoints are read from the running program, and the area of each entity from its tables.</summary>
[Trait("run", "sweep")]
public sealed partial class JurisdictionMatrixTests(CountiesHost host, ITestOutputHelper output) : IClassFixture<CountiesHost>, IDisposable
{
    private const string Parent = "611000",
        Own = Holdings.County,
        Sibling = "611023",
        Township = "100";

    /// <summary>Endpoints that show entities of other counties on purpose, with the reason.</summary>
    private static readonly Dictionary<string, string> Across = new()
    {
        ["POST /api/evaluations"] = "an area above the caller's is narrowed to his own",
        ["POST /api/departments"] = "a city has one register of departments, and a county writes to those of its neighbours too",
        ["GET /api/departments/colleagues"] = Colleagues,
        ["GET /api/field/pack"] = Colleagues,
        ["GET /api/joint-sessions/people"] = Colleagues,
        ["GET /api/equipment/borrowers"] = Colleagues,
        ["GET /api/experts/candidates"] = Colleagues,
        ["GET /api/training-sessions/trainers"] = Colleagues,
        ["GET /api/tasks/week"] = Colleagues,
    };

    private const string Colleagues = "names and units of a city's people are known to all of them: whom one may ask to come along";

    /// <summary>The register of departments and the opening guide cover the whole city. They name the bureau's own units in any county, and no more.</summary>
    private static readonly string[] NameUnits = ["/api/departments/offers", "/api/opening", "/api/opening/sample"];

    private readonly Callers callers = new(host);

    [Fact]
    public async Task To_a_stranger_a_thing_looks_like_a_missing_one_whatever_he_asks_of_it()
    {
        var (holdings, entities) = await Things();
        var doors = Door.All(host).Where(door => door is { Duty: not null, Shelf: not null, TakesFile: false } && entities.ContainsKey(door.Shelf)).ToList();
        var (bodies, surprises, cells) = (new Bodies(host, []), new List<string>(), 0);
        var missing = new Dictionary<Door, (int, string)>();
        foreach (var door in doors.Where(door => !door.Writes || door.StaysAtHome))
        {
            var entity = entities[door.Shelf!];
            var version = door.Writes ? await holdings.VersionOf(entity) : 0;
            missing[door] = await Seen(door, await callers.Holding(door.Duty, Sibling), Door.NoId, version);
            List<(string Who, Permission? Duty, string Division)> strangers = [("sibling", door.Duty, Sibling)];
            // The same filter of areas keeps out the township, and AccessMatrixTests asks every endpoint as nobody.
            if (Campaign.Asks($"{door}"))
                strangers.AddRange([("child", door.Duty, entity.Division + Township), ("nobody", null, "")]);
            if (Permissions.Of(Role.Enterprise).Contains(door.Duty!.Value))
                strangers.Add(("another enterprise", Permission.SignStatements, entity.Division));
            foreach (var (who, permission, division) in strangers)
            {
                var stranger = await callers.Holding(permission, division);
                var seen = await Seen(door, stranger, entity.Id, version);
                cells++;
                if (permission is null ? seen.Status != 401 : seen != missing[door] && seen != await Seen(door, stranger, Door.NoId, version))
                    if (!Across.ContainsKey($"{door}"))
                        surprises.Add($"{door} ({who}, {entity.Table}): {new Answer(seen.Status, seen.Text, null)}");
            }
        }

        // Authorised callers come last, because their calls change the entities. They send an old version, and leave printing to the tests of papers.
        var reached = new List<Door>();
        foreach (var door in missing.Keys.Where(door => !Printed().IsMatch(door.Pattern)).OrderBy(door => (door.Writes, door.Method == "DELETE")))
        {
            var entity = entities[door.Shelf!];
            var above = await Seen(door, await callers.Holding(door.Duty, Parent, entity.Firm), entity.Id, -1);
            var own = await Seen(door, await callers.Holding(door.Duty, entity.Division, entity.Firm), entity.Id, -1);
            cells += 2;
            if (own != missing[door] || above != missing[door])
                reached.Add(door);
            // An upload that nothing holds yet opens for its sender alone.
            if (!door.Writes && own.Status == 200 && above.Status == 404 && entity.Table != "platform_file" && !Across.ContainsKey($"{door}"))
                surprises.Add($"{door} (parent, {entity.Table}): 404");
        }
        output.WriteLine(
            $"{missing.Count} endpoints of {entities.Count} addresses, {cells} cells; {reached.Count} answer those who may otherwise than strangers"
        );
        output.WriteLine(
            $"without a thing: {string.Join(' ', Door.All(host).Where(d => d.Duty is not null).Select(d => d.Shelf).OfType<string>().Except(entities.Keys))}"
        );
        output.WriteLine($"never reached: {string.Join(' ', entities.Keys.Except(reached.Select(door => door.Shelf)))}");
        surprises.ShouldBeNone();
        reached.Count.ShouldBeGreaterThan(missing.Count * 3 / 4);
        reached.Count.ShouldBeGreaterThan(600);

        async Task<(int Status, string Text)> Seen(Door door, HttpClient who, string id, long version)
        {
            var answer = await callers.Ask(who, door.Method, door.Path(id), bodies.Plain(door, version));
            return (answer.Status, Trace().Replace(answer.Text.Replace(id, "", StringComparison.Ordinal), ""));
        }
    }

    [Fact]
    public async Task No_list_export_search_or_layer_of_the_map_names_what_lies_in_another_county()
    {
        var (holdings, _) = await Things();
        var foreign = holdings
            .Rows.Where(row => row.Division is Own or BareThings.Place)
            .DistinctBy(row => row.Id)
            .ToDictionary(row => row.Id, row => row.Table);
        var names = (await Holdings.Query(host, $"SELECT name FROM registry_enterprise WHERE division = '{Own}'")).ConvertAll(row => row[0]);
        var layers = await host.InScope(scope => Task.FromResult(scope.GetServices<IMapLayer>().Select(layer => (layer.Key, layer.Duty)).ToList()));
        var sets = await (await callers.Holding(Permission.ReadReports, Parent)).GetStringAsync("/api/datasets");
        List<(string Path, Permission? Duty)> questions =
        [
            .. Door.All(host)
                .Where(door => door is { Writes: false, Duty: not null, Shelf: null, Pattern: not "/api/live" } && Campaign.Asks(door.Pattern))
                .Select(door => (door.Pattern, door.Duty)),
            .. layers.Select(layer => ($"/api/sources/map/layers/{layer.Key}", (Permission?)layer.Duty)),
            .. Keys(JsonElement.Parse(sets)).Where(Campaign.Asks).Select(key => ($"/api/datasets/{key}/rows", (Permission?)Permission.ReadReports)),
            .. names.Select(name => ($"/api/search?q={Uri.EscapeDataString(name)}", (Permission?)Permission.ReadSources)),
        ];
        var (surprises, telling) = (new List<string>(), 0);
        foreach (var (path, permission) in questions)
        {
            var plain =
                path
                + (
                    path.Contains('?', StringComparison.Ordinal) ? ""
                    : path.EndsWith("/export", StringComparison.Ordinal) ? "?format=csv"
                    : "?size=200"
                );
            if (await Told(plain, permission, Own) is not null)
                telling++;
            foreach (
                var (who, division, address) in new[] { ("sibling", Sibling, plain), ("sibling who names the county", Sibling, $"{plain}&division={Own}") }
            )
                if (await Told(address, permission, division) is { } told && !Across.ContainsKey($"GET {path}"))
                    surprises.Add($"GET {path} ({who}): {told}");
            if (await Told(plain, permission, Own + Township) is { } above && !Across.ContainsKey($"GET {path}"))
                surprises.Add($"GET {path} (child): {above}");
        }
        output.WriteLine($"{questions.Count} questions, four times each; {telling} tell the county's own people of its things");
        surprises.ShouldBeNone();
        telling.ShouldBeGreaterThan(20);

        async Task<string?> Told(string address, Permission? permission, string division)
        {
            var text = (await callers.Ask(await callers.Holding(permission, division), "GET", address)).Text;
            var allowed = NameUnits.Contains(address.Split('?')[0]) ? "registry_organisation" : null;
            return names.Find(name => text.Contains(name, StringComparison.Ordinal))
                ?? Id().Matches(text).Select(id => foreign.GetValueOrDefault(id.Value)).FirstOrDefault(table => table is not null && table != allowed);
        }

        static IEnumerable<string> Keys(JsonElement sets) =>
            (sets.ValueKind == JsonValueKind.Array ? sets : sets.EnumerateObject().First(part => part.Value.ValueKind == JsonValueKind.Array).Value)
                .EnumerateArray()
                .Select(set => set.Text("key"));
    }

    [Fact]
    public async Task Nothing_is_begun_for_another_county_or_about_one_of_its_things()
    {
        var (holdings, _) = await Things();
        var named = holdings.Named();
        var (bodies, surprises, tried, done) = (new Bodies(host, named), new List<string>(), 0, 0);
        foreach (var door in Door.All(host).Where(door => door is { Writes: true, Duty: not null, Shelf: null, StaysAtHome: true }))
        {
            if (bodies.Plain(door, 0) is not System.Text.Json.Nodes.JsonObject body || !body.Any(field => named.ContainsKey(field.Key)))
                continue;
            tried++;
            foreach (var (who, division) in new[] { ("sibling", Sibling), ("child", Own + Township) })
                if (await callers.Ask(await callers.Holding(door.Duty, division), door.Method, door.Pattern, body) is { Done: true } answer)
                    if (!Across.ContainsKey($"{door}"))
                        surprises.Add($"{door} ({who}) {string.Join(',', body.Select(field => field.Key).Where(named.ContainsKey))}: {answer}");
            if ((await callers.Ask(await callers.Holding(door.Duty, Own, $"{named["enterpriseId"]}"), door.Method, door.Pattern, body)).Done)
                done++;
        }
        output.WriteLine($"{tried} endpoints; {done} take the same body from the county's own people");
        surprises.ShouldBeNone();
        done.ShouldBeGreaterThan(5);
    }

    [Fact]
    public async Task The_live_channel_names_no_planned_visit()
    {
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        (await callers.Ask(await callers.Holding(null, ""), "GET", "/api/live")).Status.ShouldBe(401);
        using var line = new StreamReader(await (await callers.Holding(Permission.Inspect, Own)).GetStreamAsync("/api/live", late.Token));
        (await line.ReadLineAsync(late.Token)).ShouldBe("""data: {"topic":"connected"}""");
        var firm = (await Holdings.Read(host)).Below("/api/sources")!.Id;
        var lead = await callers.Holding(Permission.DispatchTasks, Own);
        await lead.PostAsJsonAsync(
                "/api/tasks",
                new
                {
                    enterpriseId = firm,
                    element = "air",
                    matter = "只有本县知道",
                }
            )
            .Done();
        for (var said = ""; !said.Contains("tasks", StringComparison.Ordinal); )
            (said = (await line.ReadLineAsync(late.Token))!).ShouldMatch("""^(|event: heartbeat|data: \{"topic":"[a-z.-]+"\})$""");
    }

    // For each address an entity below it: one of the released data where there is one, else a bare entity.
    private async Task<(Holdings, Dictionary<string, Held>)> Things()
    {
        var born = await host.Born;
        using var form = new MultipartFormDataContent { { new StringContent("附件"), "file", "附件.txt" } };
        await (await callers.Holding(Permission.SignedIn, Own)).PostAsync("/api/files", form).Done();
        var (holdings, entities) = (await Holdings.Read(host), new Dictionary<string, Held>());
        foreach (var shelf in Door.All(host).Where(door => door is { Duty: not null, Shelf: not null }).GroupBy(door => door.Shelf!))
        {
            var acts = shelf.Select(door => door.Endpoint.Metadata.GetMetadata<DeclaredAction>()?.Kind).OfType<string>().ToList();
            var bare = born.FirstOrDefault(life => acts.Exists(act => act.StartsWith($"{life.Key}.", StringComparison.Ordinal))).Value;
            var (real, made) = (holdings.Below(shelf.Key), holdings.Rows.FirstOrDefault(row => row.Id == bare));
            if ((made is null || real?.Table == made.Table ? real : made) is { } entity)
                entities[shelf.Key] = entity;
        }
        return (holdings, entities);
    }

    public void Dispose() => callers.Dispose();

    [GeneratedRegex("[0-9a-f]{32}")]
    private static partial Regex Id();

    [GeneratedRegex("\"traceId\":\"[^\"]*\"|编号 [^）]*")]
    private static partial Regex Trace();

    [GeneratedRegex("pdf|dossier|bundle")]
    private static partial Regex Printed();
}
