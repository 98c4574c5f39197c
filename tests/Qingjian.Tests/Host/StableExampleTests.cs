using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>Runs the commands on the manual's page about the stable interface, in their order, and compares the answers with those that it shows.</summary>
[Trait("run", "full")]
public sealed class StableExampleTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string English = "docs/reference/stable-interface.md",
        Chinese = "docs/zh/interface.md";

    private readonly Dictionary<string, string> variables = [];

    [Fact]
    public async Task Each_example_gets_the_answer_that_the_manual_shows()
    {
        await PrepareVariables();
        var examples = ReadExamples(English);
        examples.Count.ShouldBe(ReadPage(English).Split("```sh").Length - 1, "Each command is followed by its answer.");
        examples.ShouldNotBeEmpty();
        foreach (var (command, shown) in examples)
        {
            await host.Services.GetRequiredService<Sequencer>().CatchUp(default);
            var start = new ProcessStartInfo("bash", ["-euc", command])
            {
                WorkingDirectory = host.Folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            foreach (var (name, value) in variables)
                start.Environment[name] = value;
            var run = await Process.RunAndCaptureTextAsync(start);
            (run.StandardOutput.Length > 0 && MatchAnswer(JsonNode.Parse(shown), JsonNode.Parse(run.StandardOutput))).ShouldBeTrue(
                $"{run.StandardOutput}{run.StandardError}\nis not the answer shown for\n{command}"
            );
        }
    }

    [Fact]
    public void The_Chinese_page_has_the_same_examples() => ReadExamples(Chinese).ShouldBe(ReadExamples(English));

    [Theory]
    [InlineData(English)]
    [InlineData(Chinese)]
    public async Task The_page_lists_exactly_the_stable_operations(string page)
    {
        using var anyone = host.Anonymous();
        var stable =
            from path in (await anyone.Read("/openapi/stable.json")).GetProperty("paths").EnumerateObject()
            from method in path.Value.EnumerateObject()
            select $"{method.Name.ToUpperInvariant()} {path.Name}";
        Regex.Matches(ReadPage(page), "`([A-Z]+ /api/[^`]+)`").Select(match => match.Groups[1].Value).Distinct().ShouldBe(stable, ignoreOrder: true);
    }

    private static string ReadPage(string page) => File.ReadAllText(Path.Combine(HostFixture.Repository, page));

    private static List<(string Command, string Answer)> ReadExamples(string page) =>
        [.. Regex.Matches(ReadPage(page), "```sh\n([^`]+)```\n\n```json\n([^`]+)```").Select(match => (match.Groups[1].Value, match.Groups[2].Value))];

    // The manual shows a part of each answer. A text such as "$SOURCE" sets that variable at its first appearance, and "…" stands for any text.
    private bool MatchAnswer(JsonNode? shown, JsonNode? answer) =>
        (shown, answer) switch
        {
            (JsonObject fields, JsonObject all) => fields.All(field => all.ContainsKey(field.Key) && MatchAnswer(field.Value, all[field.Key])),
            (JsonArray items, JsonArray all) => items.Count == 0 ? all.Count == 0 : items.All(item => all.Any(each => MatchAnswer(item, each))),
            (JsonValue, JsonValue) when $"{shown}" is ['$', .. var name] => variables.TryAdd(name, $"{answer}") || variables[name] == $"{answer}",
            (JsonValue, JsonValue) when $"{shown}" is [.. var start, '…'] => $"{answer}".StartsWith(start, StringComparison.Ordinal),
            _ => JsonNode.DeepEquals(shown, answer),
        };

    private async Task PrepareVariables()
    {
        var kiln = await SupervisionScene.Kiln(host);
        kiln.Dust(7, 12);
        using HttpClient key =
                await host.SignInWithKey("611000", "readSources", "editSources", "registerClues", "readClues", "readReadings", "readReports", "manageMonitors"),
            firm = await kiln.Enterprise(),
            engineer = await host.As(Role.MonitoringEngineer),
            administrator = await host.As(Role.SystemAdministrator);
        string[] kinds = ["permit"];
        var platform = await administrator
            .PostAsJsonAsync(
                "/api/suppliers",
                new
                {
                    name = "排污许可平台",
                    division = "611000",
                    origin = "permit",
                    kinds,
                    days = 365,
                }
            )
            .Done();
        var site = await engineer
            .PostAsJsonAsync(
                "/api/sites",
                new
                {
                    code = "S1",
                    name = "示例站",
                    kind = "air",
                    level = "city",
                    division = "611002",
                    longitude = 109.9,
                    latitude = 33.9,
                }
            )
            .Done();
        variables["QJ"] = host.Address.GetLeftPart(UriPartial.Authority);
        variables["no_proxy"] = host.Address.Host;
        variables["KEY"] = key.DefaultRequestHeaders.Authorization!.Parameter!;
        variables["TOKEN"] = firm.DefaultRequestHeaders.Authorization!.Parameter!;
        variables["PLATFORM_KEY"] = platform.Text("key");
        variables["SITE"] = site.Id();
    }
}
