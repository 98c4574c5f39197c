using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Json.Schema;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Events;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>The documented interface says what the program takes: names and words as they stand in the document work in a call.</summary>
[Trait("run", "full")]
public sealed class InterfaceDescriptionTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private sealed record Parameter(string Path, string Name, bool Required, string? Format, IReadOnlyList<string> Words);

    private async Task<JsonElement> Document()
    {
        using var anyone = host.Anonymous();
        return await anyone.GetFromJsonAsync<JsonElement>("/openapi/v1.json");
    }

    private async Task<List<(string Path, List<Parameter> Query)>> Gets()
    {
        var document = await Document();
        return
        [
            .. document
                .GetProperty("paths")
                .EnumerateObject()
                .SelectMany(path => path.Value.EnumerateObject().Select(operation => (path.Name, Operation: operation.Value)))
                .Where(one => one.Operation.TryGetProperty("parameters", out _))
                .Select(one =>
                    (
                        one.Name,
                        one.Operation.GetProperty("parameters")
                            .EnumerateArray()
                            .Where(p => p.GetProperty("in").GetString() == "query")
                            .Select(p => new Parameter(
                                one.Name,
                                p.GetProperty("name").GetString()!,
                                p.TryGetProperty("required", out var must) && must.GetBoolean(),
                                p.GetProperty("schema").TryGetProperty("format", out var format) ? format.GetString() : null,
                                p.GetProperty("schema").TryGetProperty("enum", out var words) ? [.. words.EnumerateArray().Select(w => w.GetString()!)] : []
                            ))
                            .ToList()
                    )
                ),
        ];
    }

    [Fact]
    public async Task Each_operation_is_marked_as_stable_or_as_belonging_to_the_pages()
    {
        using var anyone = host.Anonymous();
        var stable =
            from path in (await anyone.Read("/openapi/stable.json")).GetProperty("paths").EnumerateObject()
            from method in path.Value.EnumerateObject()
            select (method.Name.ToUpperInvariant(), path.Name);
        (await Calls()).Where(call => (bool)call.Operation["x-stable"]!).Select(call => (call.Method, call.Path)).ShouldBe(stable, ignoreOrder: true);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task The_description_is_OpenAPI_3_1() => (await Document()).Text("openapi").ShouldStartWith("3.1.");

    [Fact]
    [Trait("run", "quick")]
    public async Task No_answer_grows_by_what_is_stored()
    {
        var rows = await host.InScope(services => Task.FromResult(StoredNames.Tables(services).Select(table => table.ClrType.Name).ToHashSet()));
        rows.ShouldContain("Case");
        // The answer of this name is the report of an investigation, and not the row of the same name in Insight.
        rows.Remove("Report");
        var known = await File.ReadAllLinesAsync(Path.Combine(HostFixture.Repository, "tests/Qingjian.Tests/Host/answered-rows.txt"));
        var allowed = known.Select(line => line.Split(' ')).SelectMany(words => words.Skip(1).Select(field => $"{words[0]}.{field}"));
        var schemas = JsonObject.Create(await Document())!["components"]!["schemas"]!.AsObject();
        schemas
            .Where(schema => rows.Contains(schema.Key))
            .SelectMany(schema => (schema.Value!["properties"]?.AsObject() ?? []).Select(field => $"{schema.Key}.{field.Key}"))
            .Except(allowed)
            .ShouldBeEmpty("Answer with a record that names what its readers may see, or keep the field from the answer with [JsonIgnore].");
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Every_query_name_is_camel_case()
    {
        var names = (await Gets()).SelectMany(one => one.Query).ToList();
        names.Count.ShouldBeGreaterThan(100);
        names.Where(p => !Regex.IsMatch(p.Name, "^[a-z][a-zA-Z0-9]*$")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Every_documented_word_of_a_query_is_understood_and_another_is_not()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        using var lead = await host.As(Role.EnforcementLead);
        var tried = 0;
        foreach (var (path, query) in await Gets())
        foreach (var asked in query.Where(p => p.Words.Count > 0))
        {
            // What else the call must have gets something readable, so that only this word can fail.
            var others = string.Concat(
                query.Where(p => p.Required && p.Name != asked.Name).Select(p => p.Words.Count > 0 ? $"&{p.Name}={p.Words[0]}" : Filled(p))
            );
            foreach (var word in asked.Words)
            {
                (await Status(word)).ShouldNotBe(HttpStatusCode.BadRequest, $"{path}?{asked.Name}={word}");
                tried++;
            }
            (await Status("noSuchWord")).ShouldBe(HttpStatusCode.BadRequest, $"{path}?{asked.Name}");

            async Task<HttpStatusCode> Status(string word)
            {
                var address = $"{path}?{asked.Name}={word}{others}";
                var status = (await engineer.GetAsync(address)).StatusCode;
                return status == HttpStatusCode.Forbidden ? (await lead.GetAsync(address)).StatusCode : status;
            }
        }
        tried.ShouldBeGreaterThan(20);
    }

    [Fact]
    public async Task A_field_that_cannot_be_read_is_named_so_that_the_page_can_mark_it()
    {
        using var engineer = await host.As(Role.MonitoringEngineer);
        var answer = await engineer.PostAsJsonAsync("/api/quality-checks", new { madeOn = "" });
        answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
        var errors = (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        errors.GetProperty("madeOn")[0].GetString().ShouldNotBeNullOrEmpty();
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Every_call_has_a_summary()
    {
        var calls = await Calls();
        calls
            .Where(call => !Regex.IsMatch($"{call.Operation["summary"]}", @"\p{IsCJKUnifiedIdeographs}"))
            .Select(call => $"{call.Method} {call.Path} ")
            .ShouldBeEmpty("Put .WithSummary(\"…\") with a few Chinese words on each of these routes.");

        string Of(string method, string path) => $"{calls.Single(call => (call.Method, call.Path) == (method, path)).Operation["summary"]}";
        Of("POST", "/api/api-keys/{id}/revoke").ShouldBe("接口密钥：吊销");
        (Of("GET", "/api/api-keys/export"), Of("GET", "/api/orders/export")).ShouldBe(("导出接口密钥", "导出电子督办单"));
    }

    [Theory]
    [InlineData("GET", "/api/orders", "readOrders", "token key")]
    [InlineData("POST", "/api/clues", "registerClues", "token key")]
    [InlineData("POST", "/api/clues/for-label", "registerClues", "token")]
    [InlineData("GET", "/api/inbox", "signedIn", "token")]
    [InlineData("DELETE", "/api/session/factor", "signedIn", "")]
    [InlineData("GET", "/api/public/sources", "", "")]
    public async Task A_call_says_its_duty_and_what_opens_it(string method, string path, string duty, string schemes)
    {
        var operation = (await Calls()).Single(call => (call.Method, call.Path) == (method, path)).Operation;
        var named = (operation["security"]?.AsArray() ?? []).Select(each => each!.AsObject().Single().Key);
        ($"{operation["x-duty"]}", string.Join(' ', named)).ShouldBe((duty, schemes));
    }

    [Fact]
    public async Task Each_body_answer_and_needed_parameter_has_an_example_that_fits_its_schema()
    {
        var calls = await Calls();
        var components = calls[0].Operation.Root["components"]!;
        var holders =
            from call in calls
            let answers = call.Operation["responses"]!.AsObject().Select(answer => answer.Value)
            let bodies = answers.Append(call.Operation["requestBody"]).Select(body => body?["content"]?["application/json"])
            from holder in bodies.Concat((call.Operation["parameters"]?.AsArray() ?? []).Where(parameter => parameter!["required"] is not null))
            where holder?["schema"] is not null
            let shared = holder["examples"]?["example"]?["$ref"]?.ToString().Split('/')[^1]
            select (
                Name: shared ?? holder.GetPath(),
                Schema: holder["schema"]!,
                Example: shared is null ? holder["example"] : components["examples"]![shared]!["value"]
            );
        var all = holders.DistinctBy(each => each.Name).ToList();
        all.Count.ShouldBeGreaterThan(2000);
        all.Where(each => each.Example is null).Select(each => each.Name).ShouldBeEmpty();

        var schema = new JsonObject
        {
            ["prefixItems"] = new JsonArray([.. all.Select(each => each.Schema.DeepClone())]),
            ["$defs"] = components["schemas"]!.DeepClone(),
        };
        var fits = JsonSchema.FromText(
            schema.ToJsonString().Replace("#/components/schemas/", "#/$defs/", StringComparison.Ordinal),
            new() { Dialect = Dialect.Draft202012.With([], allowUnknownKeywords: true) }
        );
        var examples = new JsonArray([.. all.Select(each => each.Example!.DeepClone())]);
        Unfit().ShouldBeEmpty();
        examples[0] = new JsonArray(new JsonArray(true));
        Unfit().ShouldBe([all[0].Name]);

        IEnumerable<string> Unfit() =>
            fits.Evaluate(JsonSerializer.SerializeToElement(examples), new() { OutputFormat = OutputFormat.Hierarchical })
                .Details!.Where(each => !each.IsValid)
                .Select(each => all[int.Parse(each.InstanceLocation.ToString()[1..], CultureInfo.InvariantCulture)].Name);
    }

    [Fact]
    public async Task The_description_is_sent_packed_and_not_again_to_whoever_has_it()
    {
        using var anyone = host.Anonymous();
        var plain = await anyone.GetByteArrayAsync("/openapi/v1.json");
        anyone.DefaultRequestHeaders.AcceptEncoding.ParseAdd("gzip");
        using var packed = await anyone.GetAsync("/openapi/v1.json");
        packed.Content.Headers.ContentEncoding.ShouldBe(["gzip"]);
        await using var unpacked = new GZipStream(await packed.Content.ReadAsStreamAsync(), CompressionMode.Decompress);
        (await SHA256.HashDataAsync(unpacked)).ShouldBe(SHA256.HashData(plain));
        anyone.DefaultRequestHeaders.IfNoneMatch.Add(packed.Headers.ETag!);
        (await anyone.GetAsync("/openapi/v1.json")).StatusCode.ShouldBe(HttpStatusCode.NotModified);
    }

    private async Task<List<(string Method, string Path, JsonNode Operation)>> Calls() =>
        [
            .. from path in JsonObject.Create(await Document())!["paths"]!.AsObject()
            from call in path.Value!.AsObject()
            select (call.Key.ToUpperInvariant(), path.Key, call.Value!),
        ];

    private static string Filled(Parameter other) =>
        other.Format switch
        {
            "date" => $"&{other.Name}=2026-11-17",
            "date-time" => $"&{other.Name}=2026-11-17T08:00:00%2B08:00",
            _ => $"&{other.Name}=x",
        };
}
