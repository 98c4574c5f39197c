using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host;
using Qingjian.Insight.Follows;
using Qingjian.Insight.Reports;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Operations.SettingsPage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Cluster;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Settings;

[Drives(typeof(SiteSettings), typeof(ReportSettings))]
public abstract class StoredSettingTests(HostFixture host)
{
    [Fact]
    public async Task A_chosen_font_stays_chosen_until_its_last_file_is_removed()
    {
        const string body = "仿宋_GB2312";
        using var admin = await host.As(Role.SystemAdministrator);
        // Twenty files are the most. The first two are of one family.
        var uploaded = new SettingChange((await admin.Read("/api/settings/fonts")).GetProperty("state").GetProperty("version").GetInt64(), "上传字体");
        for (var at = 0; at < 20; at++)
            foreach (var (key, value) in new[] { ("Id", $"font{at}"), ("Name", $"{at}.ttf"), ("Families", at < 2 ? "Jia,甲体" : "乙体") })
                uploaded.Values[$"Fonts:Files:{at}:{key}"] = value;
        (await host.InScope(all => all.GetRequiredService<SettingsStore>().Save(FontSettings.Group, uploaded, default))).ShouldBeNull();
        (await Upload()).ShouldBe("font-too-many");
        (await admin.Set("fonts", new { faces = new Dictionary<string, string> { [body] = "丙体" } }).Code()).ShouldBe("font-unknown");
        (await admin.Set("fonts", new { faces = new Dictionary<string, string> { ["隶书"] = "甲体" } }).Code()).ShouldBe("font-unknown");

        (await Choose(null)).ShouldBe((20, "甲体"));
        (await Choose(["font0"])).ShouldBe((19, "甲体"));
        (await Upload()).ShouldBe("font-kind");
        (await Choose([.. Enumerable.Range(1, 19).Select(at => $"font{at}")])).ShouldBe((0, null));

        async Task<(int Files, string? Chosen)> Choose(string[]? remove)
        {
            await admin.Set("fonts", new { faces = new Dictionary<string, string> { [body] = "甲体" }, remove }).Done();
            var view = await admin.Read("/api/settings/fonts");
            var face = view.GetProperty("faces").EnumerateArray().Single(each => each.Text("name") == body);
            return (view.GetProperty("files").GetArrayLength(), face.GetProperty("chosen").GetString());
        }

        async Task<string?> Upload()
        {
            using var form = new MultipartFormDataContent { { new StringContent("不是字体"), "file", "字体.ttf" } };
            return await admin.PostAsync("/api/settings/fonts/files", form).Code();
        }
    }

    [Fact]
    public async Task What_is_saved_holds_at_once_and_after_a_restart()
    {
        using (var admin = await host.As(Role.SystemAdministrator, name: "钱管理"))
        {
            var mails = host.Services.GetRequiredService<IOptions<PublicOptions>>();
            mails.Value.Address.ShouldBe("");
            foreach (var slip in (string[])["sthjj.example.test", "http://127.0.0.1:8080", "https://example.test/qingjian", "ftp://example.test"])
                (await admin.Set("public-address", new { address = slip }).Code()).ShouldBe("public-address", slip);
            (await admin.Set("public-address", new { address = "http://sthjj.example.test" }).Code()).ShouldBe("public-address");
            await admin.Set("public-address", new { address = " https：//sthjj.example.test/public/complaint " }).Done();
            mails.Value.Address.ShouldBe("https://sthjj.example.test");
            (await admin.PutAsJsonAsync("/api/settings/public-address", new { version = 0, address = "" }).Refused()).Status.ShouldBe(409);
            (await admin.Read("/api/settings/public-address")).GetProperty("state").Text("changedBy").ShouldBe("钱管理");

            (await admin.Set("reports", new { divisions = (string[])["999999"] }).Code()).ShouldBe("report-areas");
            await admin.Set("reports", new { divisions = (string[])["611002", "611000", "611021"] }).Done();
            await admin.Set("reports", new { divisions = (string[])["611002"] }).Done();
            Holds();
        }
        await host.Restart();
        Holds();
        (await host.InDatabase()).ShouldContain("修改系统设置“对外地址”：https://sthjj.example.test");

        void Holds()
        {
            host.Services.GetRequiredService<PublicSite>().Address("/public").ShouldBe("https://sthjj.example.test/public");
            host.Services.GetRequiredService<IOptions<ReportOptions>>().Value.Divisions.ShouldBe(["611002"]);
        }
    }
}

[Trait("run", "quick")]
public sealed class StoredSettingOnSqlite(SqliteHost host) : StoredSettingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class StoredSettingOnPostgres(PostgresHost host) : StoredSettingTests(host), IClassFixture<PostgresHost>;

[Trait("run", "full")]
public sealed class FixedSettingTests(FixedSettingTests.Started host) : IClassFixture<FixedSettingTests.Started>
{
    public sealed class Started() : HostFixture(StorageKind.Embedded)
    {
        public List<KeyValuePair<string, string?>> Given { get; } = [];

        protected override IEnumerable<KeyValuePair<string, string?>> Settings => Given;
    }

    [Fact]
    public async Task A_list_that_is_given_at_the_start_wins_whole_and_the_stored_one_comes_back_without_it()
    {
        using (var admin = await host.As(Role.SystemAdministrator))
            await admin.Set("reports", new { divisions = (string[])["611002", "611021"] }).Done();
        host.Given.Add(new("Reports:Divisions:0", "611000"));
        await host.Restart();
        using (var admin = await host.As(Role.SystemAdministrator))
        {
            var view = await admin.Read("/api/settings/reports");
            view.Each("areas", "code").ShouldBe(["611000"]);
            view.GetProperty("state").Text("fixedBy").ShouldContain("Reports:Divisions");
            (await admin.Set("reports", new { divisions = Array.Empty<string>() }).Code()).ShouldBe("setting-fixed");
            (await admin.Read("/api/settings/start")).EnumerateArray().Select(row => row.Text("value")).ShouldContain(host.Folder);
        }
        host.Given.Clear();
        await host.Restart();
        host.Services.GetRequiredService<IOptions<ReportOptions>>().Value.Divisions.ShouldBe(["611002", "611021"]);
    }

    [Fact]
    public void File_variable_and_flag_are_named_and_a_blank_in_a_file_gives_nothing()
    {
        var (file, prefix) = (Path.Combine(host.Folder, "given.json"), $"QJ{NewId.Make()}_");
        File.WriteAllText(file, """{ "A": "1", "B": "1", "C": "1", "Blank": "", "None": [] }""");
        Environment.SetEnvironmentVariable($"{prefix}B", "2");
        using var given = new ConfigurationManager();
        given.AddJsonFile(file).AddEnvironmentVariables(prefix).AddCommandLine(["--C="]);
        var stored = new StoredSettings(given, []);
        ((string[])["A", "B", "C", "Blank", "None"])
            .Select(key => stored.FindFixingSource([key]))
            .ShouldBe([$"配置文件 {file} 中的 A", "环境变量 QINGJIAN_B", "启动参数 --C", null, null]);
    }
}

public sealed class SettingsOfClusterTests
{
    [Fact]
    public async Task What_one_program_saves_holds_in_the_other_secrets_too()
    {
        using var folder = new Evidence.TemporaryFolder();
        var (database, key) = (PostgresServer.NewDatabase(), Path.Combine(folder, "master.key"));
        (await CommandLine.Run(["new-key", key])).ShouldBe(0);
        try
        {
            await using var web = new BareProgram(database, folder, "web", "web", key);
            await using var worker = new BareProgram(database, folder, "worker", "worker", key);
            await web.Start();
            await worker.Start();
            await using var scope = web.Get<IServiceScopeFactory>().AsSystem();
            var change = new SettingChange(0, "测试") { Secrets = { ["Site:PublicAddress"] = "https://sthjj.example.test" } };
            await scope
                .ServiceProvider.GetRequiredService<SettingsStore>()
                .Save(Qingjian.Platform.Operations.SettingsPage.SiteSettings.Address, change, default);

            using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            while (worker.Get<IConfiguration>()["Site:PublicAddress"] is null)
                await Task.Delay(50, patience.Token);
            worker.Get<PublicSite>().Address("/").ShouldBe("https://sthjj.example.test/");
        }
        finally
        {
            PostgresServer.Drop(database);
        }
    }
}
