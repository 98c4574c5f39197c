using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Released;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>Every figure that a page shows counts exactly the rows that its link opens. Walked over the data of a city that has worked for days.</summary>
public abstract class FigureTests(ReleasedHost host)
{
    private static readonly string[] Pages =
    [
        "/api/overview",
        "/api/case-quality",
        .. new[] { "outlets", "supervision", "matters", "cases" }.Select(block => $"/api/screen/{block}"),
        "/api/overview?division=611002",
        .. new[] { "today", "month", "stages", "areas", "today?division=611002", "areas?division=611002" }.Select(panel => $"/api/overview/{panel}"),
        .. new[] { "class", "trigger", "county", "city", "month" }.Select(by => $"/api/orders/statistics?by={by}"),
        "/api/orders/statistics?from=2026-11-01&to=2026-11-30&by=month",
    ];

    [Fact]
    public async Task Every_figure_is_the_number_of_rows_behind_it()
    {
        await FallSilent();
        var (faults, some) = (new List<string>(), new HashSet<string>());
        // Roles of a bureau count the same rows: what one has compared is compared again only where another opens a list for the first time.
        var (compared, opened) = (new HashSet<(bool, string, string)>(), new HashSet<(Role, string)>());
        var now = host.Clock.GetUtcNow();
        // A month is reported once it has ended.
        foreach (var ended in new[] { false, true })
        foreach (var role in Enum.GetValues<Role>())
        {
            host.Clock.Set(ended ? now.AddMonths(1) : now);
            using var person = await host.As(role, "6110");
            foreach (var page in ended ? await Report(person) : Pages)
            {
                using var answer = await person.GetAsync(page);
                if (!answer.IsSuccessStatusCode)
                    continue;
                foreach (var figure in Figures(await answer.Content.ReadFromJsonAsync<JsonElement>()))
                {
                    var (title, path) = (figure.GetProperty("title").GetString()!, figure.GetProperty("path").GetString()!);
                    var fresh = compared.Add((role == Role.Enterprise, path, figure.GetProperty("value").GetRawText()));
                    if (!opened.Add((role, path.Split('?')[0])) && !fresh)
                        continue;
                    using var list = await person.GetAsync($"/api{path}{(path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}size=1");
                    var rows = list.IsSuccessStatusCode ? (await list.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("total").GetDecimal() : -1;
                    if (figure.GetProperty("value").GetDecimal() != rows)
                        faults.Add($"{page} {title} {figure.GetProperty("value")}: {path} has {rows} ({(int)list.StatusCode})");
                    if (figure.GetProperty("definition").GetString()!.Length < 4)
                        faults.Add($"{title} does not say what it counts");
                    if (rows > 0)
                        some.Add(title);
                }
            }
        }
        faults.Distinct().ShouldBeEmpty();
        some.Count.ShouldBeGreaterThan(15);
        new[] { "超标判定", "小时超标", "断线数采仪", "下发", "高于限值小时数", "企业反馈", "登记线索", "超过限值" }.ShouldBeSubsetOf(some);
    }

    // Two silences of one logger, which nobody had in those days.
    private Task<int> FallSilent() =>
        host.InScope(async services =>
        {
            var (db, now) = (services.GetRequiredService<MonitoringDb>(), host.Clock.GetUtcNow());
            foreach (var hours in new[] { 30, 9 })
                db.Add(
                    new Silence
                    {
                        Id = NewId.Make(),
                        MonitorId = "silent",
                        Mn = "SILENT",
                        Division = "611002",
                        OutletId = "o",
                        Since = now.AddHours(-hours),
                        EndedAt = now.AddHours(3 - hours),
                    }
                );
            await db.Commit(new AuditRecord("test.silence", "monitor", "silent", "断线"), default);
            return 0;
        });

    // A report of the last month; only who writes reports gets one.
    private async Task<string[]> Report(HttpClient person)
    {
        using var made = await person.PostAsJsonAsync(
            "/api/reports",
            new
            {
                kind = "monthly",
                day = BeijingTime.DayOf(host.Clock.GetUtcNow()).AddMonths(-1),
                division = "611000",
            }
        );
        return made.IsSuccessStatusCode ? [$"/api/reports/{(await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id")}"] : [];
    }

    private static IEnumerable<JsonElement> Figures(JsonElement part) =>
        part.ValueKind switch
        {
            JsonValueKind.Object when part.TryGetProperty("definition", out _) && part.TryGetProperty("path", out _) => [part],
            JsonValueKind.Object => part.EnumerateObject().SelectMany(field => Figures(field.Value)),
            JsonValueKind.Array => part.EnumerateArray().SelectMany(Figures),
            _ => [],
        };
}

[Trait("run", "full")]
public sealed class FiguresOnSqlite(ReleasedSqliteHost host) : FigureTests(host), IClassFixture<ReleasedSqliteHost>;

[Retold]
public sealed class FiguresOnPostgres(ReleasedPostgresHost host) : FigureTests(host), IClassFixture<ReleasedPostgresHost>;
