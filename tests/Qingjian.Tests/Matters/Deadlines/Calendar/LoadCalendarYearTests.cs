using System.Net;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement.Rules;
using Qingjian.Matters;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Deadlines.Calendar;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Deadlines.Calendar;

/// <summary>A year is loaded while a case waits for it: the case's deadline is recalculated in the same action, and the earlier deadline stays
/// visible.</summary>
[Drives(typeof(LoadCalendarYear))]
public abstract class LoadCalendarYearTests(HostFixture host)
{
    /// <summary>An installation from before the notice for 2027.</summary>
    public abstract class EarlierHost(StorageKind store) : HostFixture(store)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Storage:LawFolder", LawFolder())];

        private string LawFolder()
        {
            var (from, to) = (Path.Combine(Repository, "law"), Path.Combine(Folder, "law"));
            foreach (
                var file in Directory
                    .EnumerateFiles(from, "*.json", SearchOption.AllDirectories)
                    .Where(file => !file.EndsWith("2027.json", StringComparison.Ordinal))
            )
            {
                var copy = Path.Combine(to, Path.GetRelativePath(from, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy, true);
            }
            return to;
        }
    }

    private const string Provisional =
        "date,kind,name\n2027-01-01,holiday,元旦\n2027-05-01,holiday,劳动节\n2027-10-01,holiday,国庆节\n2027-10-02,holiday,国庆节\n2027-10-03,holiday,国庆节\n";

    // Invented: the 14th and 15th of January are off, so a Thursday's deadline moves over the weekend to the 18th.
    private const string Published = Provisional + "2027-01-14,holiday,元旦\n2027-01-15,holiday,元旦\n";

    // To count all clocks again in one commit would hold up every other writer. This one has a wrong day, which such a count would change.
    private async Task RecountBesideAClockThatDidNotWait()
    {
        await using var scope = host.Services.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
        var other = ((DeadlineInstance)BareThings.Filled(typeof(DeadlineInstance)))
            .With(nameof(DeadlineInstance.Key), "case_filing")
            .With(nameof(DeadlineInstance.StartOn), new DateOnly(2026, 3, 2));
        (other.DueOn, other.DoneOn, other.Provisional) = (new(2026, 3, 3), null, false);
        db.Add(other);
        await db.Commit(new AuditRecord("test", "case", other.OwnerId, "测试"), default);

        await host.Services.RecountWaitingDeadlines(default);

        (
            await db.Set<DeadlineInstance>().IgnoreQueryFilters().Where(clock => clock.Id == other.Id && clock.DueOn == other.DueOn).ExecuteDeleteAsync()
        ).ShouldBe(1);
    }

    [Fact]
    public async Task Loading_a_year_recomputes_the_open_clocks_and_keeps_the_earlier_day()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        story.Day(10, 12);
        await story.Act(story.Leader, "extend-decision", new { reason = "案情复杂，需要补充监测" });

        // 90 + 30 days from 2026-09-16: nobody has published 2027, so the day is not guessed; the earliest is said.
        var open = await story.Clock("decision");
        open["dueOn"].ShouldBeNull();
        open["notBefore"]!.GetValue<string>().ShouldBe("2027-01-14");
        open["refusal"]!.GetValue<string>().ShouldContain("2027年工作日历未发布");

        using var admin = await host.As(Role.SystemAdministrator);
        (
            await story.Officer.PostAsJsonAsync(
                "/api/calendar/",
                new
                {
                    text = Provisional,
                    provisional = true,
                    document = "推算",
                }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.Forbidden);

        var first = await Load(admin, Provisional, true);
        first["moved"]!.AsArray().Select(m => m!["ownerId"]!.GetValue<string>()).ShouldContain(story.Case);
        var provisional = await story.Clock("decision");
        provisional["dueOn"]!.GetValue<string>().ShouldBe("2027-01-14");
        provisional["provisional"]!.GetValue<bool>().ShouldBeTrue();
        await host.DeliverEvents();

        // The notice comes with a new build: the estimate gives way, and what waited is worked out again at the start.
        host.Services.GetRequiredService<ILawInForce>().AddFiles(new LawFile("calendar/2027.json", await File.ReadAllBytesAsync(Shipped)));
        await host.Services.LoadCalendar(default);
        await RecountBesideAClockThatDidNotWait();
        (await story.Clock("decision"))["provisional"]!.GetValue<bool>().ShouldBeFalse();

        // The later loading holds although the clock was set back.
        host.Clock.Advance(TimeSpan.FromMinutes(-30));
        await Load(admin, Published, false);
        var known = await story.Clock("decision");
        known["dueOn"]!.GetValue<string>().ShouldBe("2027-01-18");
        known["provisional"]!.GetValue<bool>().ShouldBeFalse();
        known["earlier"]!.AsArray().Select(e => e!["shown"]!.GetValue<string>()).ShouldContain("2027年1月14日（暂定）");
        var line = (await story.Read(story.Leader))["steps"]!.AsArray().Select(s => s!["title"]!.GetValue<string>()).ToList();
        line.ShouldContain(title => title.Contains("2027年1月14日重算为2027年1月18日", StringComparison.Ordinal));

        // A provisional year never takes the place of a published one, and the published one is read back at the next start.
        var late = await admin.PostAsJsonAsync(
            "/api/calendar/",
            new
            {
                text = Provisional,
                provisional = true,
                document = "推算",
            }
        );
        (await late.Content.ReadAsStringAsync()).ShouldContain("calendar-published");
        await host.Services.LoadCalendar(default);
        var shown = (await admin.GetFromJsonAsync<JsonNode>("/api/calendar/2027"))!;
        shown["year"]!["provisional"]!.GetValue<bool>().ShouldBeFalse();
        shown["year"]!["loadings"]!.AsArray().Count.ShouldBe(2);
        shown["days"]!.AsArray().Single(d => d!["date"]!.GetValue<string>() == "2027-01-14")!["workday"]!.GetValue<bool>().ShouldBeFalse();
        await host.DeliverEvents();

        // Inbox entries that an earlier build calculated differently are updated without an action on the case.
        await using (var scope = host.Services.AsSystem())
        {
            var entries = scope.ServiceProvider.GetRequiredService<PlatformDb>().Set<TurnRow>().Where(row => row.ObjectId == story.Case && row.DueAt != null);
            var dues = entries.OrderBy(row => row.Ordinal).Select(row => row.DueAt);
            var right = await dues.ToListAsync();
            DateTimeOffset? early = right[0]!.Value.AddDays(-1);
            await entries.ExecuteUpdateAsync(set => set.SetProperty(row => row.DueAt, early));
            await host.Migrate(DataMigration.CaseDeadlines);
            (await dues.ToListAsync()).ShouldBe(right);
        }

        // A clock that was stored as paused, although it had run out before the pause, gets its last day back.
        host.Clock.SetBeijing(2027, 3, 1);
        var recounted = await host.InScope(async all =>
        {
            var clocks = all.GetRequiredService<MattersDb>().Set<DeadlineInstance>();
            var clock = await clocks.SingleAsync(each => each.OwnerId == story.Case && each.Key == "decision");
            (clock.DueOn, clock.NotBefore) = (null, new DateOnly(2027, 1, 14));
            clock.Pauses = [new(new(2027, 2, 1), null, "crime_transfer", "移送")];
            var running = all.GetServices<IRunningDeadlines>().OfType<Qingjian.Cases.Ordinary.RecountClocks>().Single();
            await running.Recount(all.GetRequiredService<ILawInForce>().Book, "测试", default);
            return clock;
        });
        story.Day(10, 12);
        recounted.DueOn.ShouldBe(new(2027, 1, 18));
    }

    private static readonly string Shipped = Path.Combine(HostFixture.Repository, "law", "calendar", "2027.json");

    private static async Task<JsonNode> Load(HttpClient admin, string text, bool provisional)
    {
        var answer = await admin.PostAsJsonAsync(
            "/api/calendar/",
            new
            {
                text,
                provisional,
                document = "国务院办公厅关于2027年部分节假日安排的通知",
            }
        );
        var body = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(body);
        return JsonNode.Parse(body)!;
    }
}

[Trait("run", "quick")]
public sealed class LoadCalendarYearOnSqlite(LoadCalendarYearOnSqlite.Host host) : LoadCalendarYearTests(host), IClassFixture<LoadCalendarYearOnSqlite.Host>
{
    public sealed class Host() : EarlierHost(StorageKind.Embedded);
}

[Trait("run", "full")]
public sealed class LoadCalendarYearOnPostgres(LoadCalendarYearOnPostgres.Host host)
    : LoadCalendarYearTests(host),
        IClassFixture<LoadCalendarYearOnPostgres.Host>
{
    public sealed class Host() : EarlierHost(StorageKind.Postgres);
}
