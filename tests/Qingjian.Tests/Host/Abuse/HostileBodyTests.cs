using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Released;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>Every changing endpoint that needs no entity, or an entity that the released city has, with bodies made from its own request type.</summary>
[Trait("run", "full")]
public sealed class HostileBodyTests(ReleasedSqliteHost host, ITestOutputHelper output) : IClassFixture<ReleasedSqliteHost>, IDisposable
{
    /// <summary>Tables that change without an audit record, with the reason.</summary>
    private static readonly Dictionary<string, string> Unaudited = new()
    {
        ["monitoring_judgement_state"] = "how far the background has come",
        ["monitoring_alarm_standing"] = "what the background last saw of a condition",
    };

    private readonly Callers callers = new(host);

    [Fact]
    [Trait("run", "long")]
    public async Task A_field_at_the_edge_of_its_kind_is_taken_or_refused_and_breaks_nothing()
    {
        var (holdings, bodies, doors) = await Doors();
        var (random, surprises, sent, done) = (new Random(7), new List<string>(), 0, 0);
        foreach (var (door, entity, who) in doors.Where(each => each.Door.Asks is not null))
        {
            var all = bodies.Odd(door.Asks!).ToArray();
            random.Shuffle(all);
            foreach (var odd in all.Take(Campaign.IsLong ? all.Length : 4))
            {
                var body = Bodies.With(bodies.Plain(door, entity is null ? 0 : await holdings.VersionOf(entity))!, odd);
                var answer = await callers.Ask(who, door.Method, door.Path(entity?.Id ?? ""), body);
                (sent, done) = (sent + 1, done + (answer.Done ? 1 : 0));
                if (answer.Status >= 500)
                    surprises.Add($"{door} {odd.Field}={Short(odd.Value)}: {answer}");
            }
        }
        // What was taken must not break the list in which others meet it.
        foreach (var list in Door.All(host).Where(list => list is { Writes: false, Shelf: null } && doors.Exists(each => each.Door.Pattern == list.Pattern)))
            if (await callers.Ask(await callers.Holding(list.Duty, "611000"), "GET", list.Pattern) is { Status: >= 500 } answer)
                surprises.Add($"{list} afterwards: {answer}");
        output.WriteLine($"{sent} bodies to {doors.Count(each => each.Door.Asks is not null)} endpoints; {done} taken");
        surprises.ShouldBeNone();
        done.ShouldBeGreaterThan(20);

        static string Short(JsonNode? value) => string.Concat((value?.ToJsonString() ?? "null").Take(60));
    }

    [Theory]
    [InlineData("disclosures disclosures/rates disclosures/items amounts verdicts/weeks self-monitoring visits indicators")]
    [InlineData("air/year water/year quality-targets emissions monitoring-appraisals/sheet")]
    public async Task A_year_that_no_calendar_has_breaks_no_list(string lists)
    {
        foreach (var list in lists.Split(' ').Select(name => Door.All(host).Single(door => !door.Writes && door.Pattern == $"/api/{name}")))
        foreach (var year in (int[])[0, 9999, 20266])
        {
            var answer = await callers.Ask(await callers.Holding(list.Duty, "611000"), "GET", $"{list.Pattern}?year={year}");
            answer.Status.ShouldBeLessThan(500, $"{list} {year}: {answer}");
        }
    }

    [Fact]
    public void Infinity_stands_for_nothing()
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web);
        WireJson.Apply(options);
        JsonSerializer.Deserialize<Measured>("""{"values":[1e99]}""", options)!.Values.ShouldBe([1e99]);
        Should.Throw<JsonException>(() => JsonSerializer.Deserialize<Measured>("""{"values":[1e999]}""", options));
    }

    private sealed record Measured(List<double> Values);

    [Theory]
    [InlineData("""{"kind":99,"place":"河边","text":"有味","division":"611021"}""", "/api/public/complaints", "kind", 400)]
    [InlineData("""{"title":"课","kind":"skill","tier":"basic","hours":1,"fileIds":[null]}""", "/api/courses", "fileIds", 422)]
    public async Task A_number_that_is_none_of_a_choice_and_a_null_in_a_list_are_refused_by_their_field(string body, string path, string field, int status)
    {
        var answer = await callers.Ask(
            await callers.Holding(Qingjian.Platform.Core.Access.Permission.RunTraining, "611000"),
            "POST",
            path,
            JsonNode.Parse(body)
        );
        answer.Status.ShouldBe(status, answer.Text);
        JsonNode.Parse(answer.Text)!["errors"]![field].ShouldNotBeNull();
    }

    [Theory]
    [InlineData("/api/amounts/flow-basis", "state", "99", "basis-state")]
    [InlineData("/api/meters", "kind", "99", "meter-kind")]
    [InlineData("/api/meters/linkages", "relation", "99", "linkage-relation")]
    [InlineData("/api/control-orders", "kind", "99", "control-kind")]
    [InlineData("/api/quality-checks", "kind", "99", "check-factor")] // another fault comes first
    [InlineData("/api/quarantine/release", "ids", "[null]", "not-found")]
    public async Task A_released_refusal_of_such_a_value_keeps_its_code(string path, string field, string value, string code)
    {
        var (_, bodies, doors) = await Doors();
        var (door, _, who) = doors.Single(each => each.Door.Method == "POST" && each.Door.Pattern.TrimEnd('/') == path);
        var answer = await callers.Ask(who, "POST", path, Bodies.With(bodies.Plain(door, 0)!, (field, JsonNode.Parse(value))));
        $"{JsonNode.Parse(answer.Text)!["code"]}".ShouldBe(code, answer.Text);
    }

    [Theory]
    [InlineData("state", "99")]
    [InlineData("tags", "[null]")]
    public async Task Such_a_value_is_not_stored_where_no_act_looks_at_it(string field, string value)
    {
        using var engineer = await host.Engineer();
        var body = Bodies.With(JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("不该登记的厂"))!, (field, JsonNode.Parse(value)));
        var (status, problem) = await engineer.PostAsJsonAsync("/api/sources", body).Refused();
        (status, problem.GetProperty("errors").EnumerateObject().Single().Name).ShouldBe((400, field));
        (await engineer.GetAsync("/api/sources?q=不该登记").Done()).GetProperty("items").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    [Trait("run", "long")]
    public async Task While_the_audit_trail_takes_nothing_no_endpoint_changes_anything()
    {
        var (holdings, bodies, doors) = await Doors();
        await host.DeliverEvents();
        await Holdings.Query(host, "CREATE TRIGGER no_audit BEFORE INSERT ON platform_audit BEGIN SELECT RAISE(ABORT, 'no audit'); END");
        try
        {
            var (before, stopped) = (await Contents(), 0);
            foreach (var (door, entity, who) in doors)
            {
                var body = bodies.Plain(door, entity is null ? 0 : await holdings.VersionOf(entity));
                if (
                    (await callers.Ask(who, door.Method, door.Path(entity?.Id ?? ""), body))
                        .Fault?.GetBaseException()
                        .Message.Contains("no audit", StringComparison.Ordinal) == true
                )
                    stopped++;
            }
            output.WriteLine($"{doors.Count} endpoints; {stopped} came as far as their audit record");
            (await Contents()).Except(before).Select(table => table.Name).Except(Unaudited.Keys).ShouldBeNone();
            stopped.ShouldBeGreaterThan(30);
        }
        finally
        {
            await Holdings.Query(host, "DROP TRIGGER no_audit");
        }

        async Task<List<(string Name, int Rows)>> Contents()
        {
            var contents = new List<(string, int)>();
            foreach (var table in await Holdings.Query(host, "SELECT name FROM sqlite_master WHERE type = 'table'"))
            {
                var rows = await Holdings.Query(host, $"SELECT * FROM {table[0]}");
                contents.Add((table[0], string.Join('\n', rows.SelectMany(row => row)).GetHashCode(StringComparison.Ordinal)));
            }
            return contents;
        }
    }

    private async Task<(Holdings, Bodies, List<(Door Door, Held? Thing, HttpClient Who)>)> Doors()
    {
        var holdings = await Holdings.Read(host);
        var (named, doors) = (holdings.Named(), new List<(Door, Held?, HttpClient)>());
        foreach (
            var door in Door.All(host).Where(door => door is { Writes: true, TakesFile: false, StaysAtHome: true }).OrderBy(door => door.Shelf is not null)
        )
            if ((door.Shelf is null ? null : holdings.Below(door.Shelf)) is var entity && (door.Shelf is null || entity is not null))
                doors.Add((door, entity, await callers.Holding(door.Duty, "611000", entity?.Firm ?? $"{named["enterpriseId"]}")));
        return (holdings, new(host, named), doors);
    }

    public void Dispose() => callers.Dispose();
}
