using System.Text;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>U+0000 and halves of surrogate pairs fare alike on both stores, by every way in.</summary>
public abstract class StoredTextTests(HostFixture host)
{
    [Fact]
    public async Task They_are_refused_in_json_queries_and_forms()
    {
        using var stranger = host.Anonymous();
        using var security = await host.As(Role.SecurityAdministrator);
        foreach (var escape in new[] { @"\u0000", @"\ud800", @"\uDC00" })
        {
            await Refused(stranger.PostAsync("/api/session", Json($$"""{"name":"a{{escape}}","password":"x"}""")));
            await Refused(security.PostAsync("/api/tokens", Json($$"""{"name":"a{{escape}}b","days":1}""")));
        }
        await Refused(security.GetAsync("/api/people?q=a%00"));
        var form = new MultipartFormDataContent { { new ByteArrayContent("姓名"u8.ToArray()), "file", "a.csv" }, { new StringContent("{\0}"), "given" } };
        await Refused(security.PostAsync("/api/imports/people", form));
        await security.PostAsync("/api/tokens", Json("""{"name":"\ud842\udfb7 \\u0000","days":1}""")).Done();
        await security.PostAsync("/api/tokens", new StringContent("""{"name":"wide","days":1}""", Encoding.Unicode, "application/json")).Done();
        (await security.Read("/api/tokens")).EnumerateArray().Select(token => token.Text("name")).ShouldContain(@"𠮷 \u0000");

        static StringContent Json(string text) => new(text, Encoding.UTF8, "application/json");
        static async Task Refused(Task<HttpResponseMessage> call)
        {
            var (status, problem) = await call.Refused();
            (status, problem.Text("title")[..14]).ShouldBe((400, "提交的内容中有不能保存的控制"));
        }
    }

    [Fact]
    public async Task What_comes_by_another_way_is_stored_with_a_replacement()
    {
        var id = NewId.Make();
        var title = await host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            await db.Commit(new AuditRecord("test.text", "test", id, "a\0" + "𠮷𠮷"[..3]), default);
            return await db.Audit.Where(row => row.ObjectId == id).Select(row => row.Title).SingleAsync();
        });
        title.ShouldBe("a\uFFFD𠮷\uFFFD");

        using var officer = await host.As(Role.EnforcementOfficer);
        var file = new ByteArrayContent(MattersScene.Png);
        file.Headers.TryAddWithoutValidation("Content-Disposition", "form-data; name=file; filename=a.png; filename*=UTF-8''a%00b.png");
        (await officer.PostAsync("/api/files", new MultipartFormDataContent { file }).Done()).Text("name").ShouldBe("a_b.png");
    }

    [Fact]
    public async Task A_packet_with_one_is_kept_byte_for_byte_and_stops_no_other()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var mn = (await host.NewMonitor(engineer)).Mn;
        string Hour(int hour, string from, string values) =>
            GatewayBench.Frame($"QN=202611181000000{hour:00};ST=31;CN=2061;PW=123456;MN={from};Flag=5;CP=&&DataTime=20261118{hour:00}0000;{values}&&");
        string[] sent =
        [
            Hour(5, "AB\0CD", "a21026-Avg=1"),
            Hour(6, mn, "a21026-Avg=35.1,a21026-Flag=\0"),
            Hour(7, mn, "a21\026-Avg=3\05"),
            Hour(8, mn, "a21026-Avg=35.1,a21026-Flag=N"),
        ];
        using var logger = host.Logger();
        logger.Send(string.Concat(sent));
        logger.Answer().ShouldNotBeNull();
        var raw = host.Services.GetRequiredService<IRawStore>();
        SpinWait.SpinUntil(() => Kept().Count == sent.Length, TimeSpan.FromMinutes(1));
        Kept().ShouldBe(sent, ignoreOrder: true);
        await engineer.Read("/api/quarantine");

        List<string> Kept() =>
            [
                .. raw.List(new RawQuery(mn, 0, long.MaxValue))
                    .Select(row => raw.Find(row.Id)!.Frame)
                    .Concat(raw.ListQuarantine(new QuarantineQuery()).Select(entry => entry.Bytes))
                    .Select(bytes => Encoding.UTF8.GetString(bytes)),
            ];
    }
}

[Trait("run", "full")]
public sealed class StoredTextOnSqlite(SqliteHost host) : StoredTextTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class StoredTextOnPostgres(PostgresHost host) : StoredTextTests(host), IClassFixture<PostgresHost>;

public sealed class CheckedTextTests
{
    [Theory]
    [InlineData(@"""a\u0000""", false)]
    [InlineData(@"""\\\u0000""", false)]
    [InlineData(@"""\uD842""", false)]
    [InlineData(@"""\uD842\n\uDFB7""", false)]
    [InlineData(@"""\uDFB7\uD842""", false)]
    [InlineData(@"""\\u0000 \uD842\udfb7 \u4e2d中\""""", true)]
    public void An_escape_is_judged_wherever_the_reads_cut_it(string json, bool fit)
    {
        foreach (var step in new[] { 1, 2, 3, 100 })
        {
            using var body = new CheckedJson(new MemoryStream(Encoding.UTF8.GetBytes(json)));
            var fault = Record.Exception(() =>
            {
                while (body.Read(new byte[step], 0, step) > 0) { }
            });
            fault?.ShouldBeOfType<UnfitTextException>();
            (fault is null).ShouldBe(fit);
        }
    }

    [Fact]
    public void A_cell_is_read_without_its_padding() => SheetText.Read("丹江\0\0 " + "𠮷"[..1]).ShouldBe("丹江 \uFFFD");
}
