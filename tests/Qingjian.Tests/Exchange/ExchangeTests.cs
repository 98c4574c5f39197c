using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

/// <summary>What other programs read. The tests share one installation: each has an enterprise or a county of its own.</summary>
public abstract partial class ExchangeTests(HostFixture host)
{
    private const string Sta = "/api/sta/v1.1";

    private protected HostFixture Host => host;

    private protected static DateTimeOffset At(int hour, int day = 17) => new(2026, 11, day, hour, 0, 0, TimeSpan.FromHours(8));

    /// <summary>A site with hours of one factor.</summary>
    private protected async Task<string> Site(string county, string name, double east, string factor, params (DateTimeOffset At, decimal Value)[] hours)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.As(Role.MonitoringEngineer, county);
        var site = new
        {
            code = Guid.NewGuid().ToString("N")[..20],
            name,
            kind = factor[0] == 'w' ? "water" : "air",
            level = "city",
            division = county,
            longitude = east,
            latitude = 34.0,
        };
        var id = $"{(await Read(await engineer.PostAsJsonAsync("/api/sites", site)))["id"]}";
        foreach (var some in hours.Chunk(8000))
        {
            var rows = some.Select(hour => new { at = hour.At, values = new Dictionary<string, decimal> { [factor] = hour.Value } });
            (await engineer.PostAsJsonAsync($"/api/sites/{id}/values", new { rows })).EnsureSuccessStatusCode();
        }
        return id;
    }

    /// <summary>Hours of dust from a file, each as time and value.</summary>
    private protected async Task Import(SupervisionScene kiln, params string[] hours)
    {
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var name = (await Ask(engineer, $"/api/sources/{kiln.EnterpriseId}"))["name"];
        var list = $"企业,排口,时间,颗粒物\n{string.Join('\n', hours.Select(hour => $"{name},DA001,{hour}"))}";
        await engineer.TakeIn(await Lists.AsPage(engineer, "series", list, changes: true));
    }

    private static async Task<JsonNode> Read(HttpResponseMessage answer)
    {
        var text = await answer.Content.ReadAsStringAsync();
        ((int)answer.StatusCode).ShouldBe(200, $"{answer.RequestMessage!.RequestUri} {text}");
        return JsonNode.Parse(text)!;
    }

    private static async Task<JsonNode> Ask(HttpClient who, string path) => await Read(await who.GetAsync(path));

    /// <summary>Status and code of a refusal.</summary>
    private static async Task<string> Refusal(HttpClient who, string path)
    {
        using var answer = await who.GetAsync(path);
        var text = await answer.Content.ReadAsStringAsync();
        return $"{(int)answer.StatusCode} {(text.StartsWith('{') ? JsonNode.Parse(text)!["code"] : text)}";
    }

    /// <summary>One field of each element of a list, with blanks between.</summary>
    private static string Each(JsonNode? list, string field) => string.Join(' ', list!.AsArray().Select(item => item![field]));
}

[Trait("run", "full")]
public sealed class ExchangeOnSqlite(SqliteHost host) : ExchangeTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed partial class ExchangeOnPostgres(PostgresHost host) : ExchangeTests(host), IClassFixture<PostgresHost>;
