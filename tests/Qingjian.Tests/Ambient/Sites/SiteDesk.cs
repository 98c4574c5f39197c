using System.Globalization;
using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Ambient.Sites;

/// <summary>Registers sites and sends their values, as another system does with a token.</summary>
internal static class SiteDesk
{
    public static async Task<string> Register(
        HttpClient engineer,
        string code,
        string kind,
        string? zone = null,
        string department = "生态环境",
        double latitude = 33.9,
        string division = "611002"
    ) =>
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/sites",
                    new
                    {
                        code,
                        name = $"点位{code}",
                        kind,
                        level = "city",
                        division,
                        longitude = 109.9,
                        latitude,
                        department,
                        zone,
                    }
                )
                .Done()
        ).Id();

    /// <param name="rows">Beijing time and values, as <c>2026-10-01 08:00 a34004=35 a34002=60</c>.</param>
    public static Task<HttpResponseMessage> Send(HttpClient engineer, string id, string period, params IEnumerable<string> rows) =>
        engineer.PostAsJsonAsync($"/api/sites/{id}/values", new { period, rows = rows.Select(RowOf) });

    public static async Task<JsonElement> Read(HttpClient reader, string path) => await reader.GetAsync(path).Done();

    private static object RowOf(string text) =>
        new
        {
            at = $"{text[..10]}T{text[11..16]}:00+08:00",
            values = text[17..]
                .Split(' ')
                .Select(pair => pair.Split('='))
                .ToDictionary(pair => pair[0], pair => decimal.Parse(pair[1], CultureInfo.InvariantCulture)),
        };
}
