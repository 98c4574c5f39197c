using System.Diagnostics;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Imports.Files;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>A morning's files as one batch, sent from the page or found in the watched folder.</summary>
[Drives(typeof(ManyFiles), typeof(WatchFolders), typeof(WatchedFolder))]
public abstract class ManyFilesTests(HostFixture host)
{
    [Fact]
    [Trait("run", "quick")]
    public async Task A_zip_is_checked_asked_about_once_taken_and_taken_back_as_one()
    {
        using var one = await Exports.Of(SupervisionScene.Kiln(host));
        using var other = await Exports.Of(SupervisionScene.SewagePlant(host));
        var zip = Zip(
            ("日报/甲1.csv", one.KilnDay("2026-10-01", hour => hour == 3 ? 45 : 10, hour => hour == 5 ? "WH" : "N")),
            ("日报/甲2.csv", one.KilnDay("2026-10-02", _ => 10, hour => hour == 5 ? "WH" : "N")),
            ($"日报/{other.Scene.Name}/DW001.csv", "日期,COD\n2026-10-01,75\n"),
            ("日报/说明.txt", "请查收"),
            ("__MACOSX/日报/._甲1.csv", "x")
        );
        var files = $"/api/imports/batches/{(await one.Engineer.PostAsync("/api/imports/series/files", Lists.Form(zip, "日报.zip")).Done()).Id()}/files";
        var view = await Worked(one, files, "check", new { answers = Array.Empty<object>() });
        var (sum, doubt) = (view.GetProperty("sum"), view.GetProperty("sum").GetProperty("doubts").EnumerateArray().Single());
        (
            view.GetProperty("files").GetInt32(),
            view.GetProperty("filesWaiting").GetInt32(),
            sum.GetProperty("good").GetInt32(),
            doubt.GetProperty("rows").GetInt32()
        ).ShouldBe((4, 3, 47, 2), view.ToString());
        (sum.GetProperty("verdicts").GetProperty("exceeded").GetInt32(), sum.GetProperty("verdicts").GetProperty("daysExceeded").GetInt32()).ShouldBe((1, 1));
        (await one.Stored("Hour", "2026-10-01", "2026-10-03")).ShouldBeEmpty();
        (await Task.WhenAll(Enumerable.Range(1, 4).Select(at => one.Engineer.GetStringAsync($"{files}/{at}")))).ShouldContain("请查收");
        foreach (var outsider in new[] { await host.As(Role.MonitoringEngineer, "611021"), await one.Scene.Enterprise(), await one.Scene.Officer() })
        foreach (var route in new[] { files, $"{files}/1" })
            (await outsider.GetAsync(route)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        object Answer(string chosen) =>
            new
            {
                answers = new[]
                {
                    new
                    {
                        title = doubt.GetProperty("title"),
                        typed = "WH",
                        options = doubt.GetProperty("options"),
                        chosen,
                    },
                },
            };
        (await one.Engineer.PostAsJsonAsync($"{files}/check", Answer("别的"))).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        await Worked(one, files, "check", Answer("维护"));
        view = await Worked(one, files, "take?judge=true", null);
        (
            view.GetProperty("taken").GetInt32(),
            view.GetProperty("filesWaiting").GetInt32(),
            view.GetProperty("shown")[0].GetProperty("name").GetString()
        ).ShouldBe((49, 1, "日报/说明.txt"));
        var left = await one.Engineer.PostAsync($"{files}/{view.GetProperty("shown")[0].GetProperty("number")}/leave", null).Done();
        left.GetProperty("filesWaiting").GetInt32().ShouldBe(0);
        await one.Judge();
        ((await one.Verdicts()).Count, (await other.Verdicts()).Count).ShouldBe((1, 1));

        await one.Undo(view);
        ((await one.Verdicts()).Count, (await other.Verdicts()).Count).ShouldBe((0, 0));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_zip_that_was_cut_off_after_a_few_bytes_waits_with_its_cause()
    {
        using var one = await Exports.Of(SupervisionScene.Kiln(host));
        var cut = Zip(("甲.csv", "日期,COD"))[..12];
        var files = $"/api/imports/batches/{(await one.Engineer.PostAsync("/api/imports/series/files", Lists.Form(cut, "日报.xlsx")).Done()).Id()}/files";
        var view = await Worked(one, files, "check", new { answers = Array.Empty<object>() });
        view.GetProperty("filesWaiting").GetInt32().ShouldBe(1);
        view.GetProperty("shown")[0].GetProperty("check").Text("problem").ShouldContain("传输不完整");
    }

    [Fact]
    public async Task Of_two_files_that_differ_about_one_hour_the_second_is_handed_back_with_the_name_of_the_first()
    {
        using var one = await Exports.Of(SupervisionScene.Kiln(host));
        var zip = Zip(("甲.csv", one.KilnDay("2026-09-01", _ => 10)), ("甲副本.csv", one.KilnDay("2026-09-01", hour => hour == 3 ? 45 : 10)));
        var files = $"/api/imports/batches/{(await one.Engineer.PostAsync("/api/imports/series/files", Lists.Form(zip, "日报.zip")).Done()).Id()}/files";
        var view = await Worked(one, files, "check", new { answers = Array.Empty<object>() });
        view.GetProperty("sum").GetProperty("remarks").GetRawText().ShouldContain("同一段时间");
        view = await Worked(one, files, "take?judge=true", null);
        (view.GetProperty("taken").GetInt32(), view.GetProperty("filesWaiting").GetInt32()).ShouldBe((24, 1));
        view.GetProperty("shown")[0].GetProperty("check").Text("problem").ShouldContain("也有该时段，数值不同");
    }

    [Fact]
    public async Task The_watched_folder_imports_what_needs_nobody_and_reports_the_rest()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        using var officer = await host.As(Role.EnforcementOfficer, "611000");
        (await officer.PostAsJsonAsync("/api/imports/series/folder", new { watched = true, judges = true })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        var folder = (await exports.Engineer.PostAsJsonAsync("/api/imports/series/folder", new { watched = true, judges = true }).Done())
            .GetProperty("path")
            .GetString()!;
        Put("好.csv", exports.KilnDay("2026-10-01", hour => hour == 3 ? 45 : 10));
        Put("问.csv", exports.KilnDay("2026-10-02", _ => 10, hour => hour == 5 ? "XX" : "N"));
        Put("在写.csv", exports.KilnDay("2026-10-03", _ => 10));
        var beside = Path.Combine(host.Folder, "别处.csv");
        await File.WriteAllTextAsync(beside, exports.KilnDay("2026-10-04", _ => 10));
        File.CreateSymbolicLink(Path.Combine(folder, "链接.csv"), beside);

        // A file and a folder whose names are 数据 in GBK.
        await RunInFolder(@"printf x > $(printf '\312\375\276\335.csv') && mkdir $(printf '\312\375\276\335')");

        await exports.Scene.Run<WatchFolders>();
        Put("在写.csv", exports.KilnDay("2026-10-03", _ => 9));
        await exports.Scene.Run<WatchFolders>();
        await exports.Judge();
        (await exports.Engineer.GetStringAsync("/api/inbox")).ShouldContain("有2个文件或子文件夹的名称是乱码");
        await RunInFolder(@"rm -r $(printf '\312\375\276\335')*");
        Directory.GetFiles(folder).Select(Path.GetFileName).ShouldBe(["在写.csv", "链接.csv"], ignoreOrder: true);
        ((await exports.Stored("Hour", "2026-10-01", "2026-10-05")).Count, (await exports.Verdicts()).Count).ShouldBe((47, 1));
        (await exports.Engineer.GetStringAsync("/api/inbox")).ShouldContain("1个文件未导入完毕");

        await exports.Engineer.PostAsJsonAsync("/api/imports/series/folder", new { watched = false, judges = true }).Done();
        Put("后来.csv", exports.KilnDay("2026-10-05", _ => 10));
        await exports.Scene.Run<WatchFolders>();
        await exports.Scene.Run<WatchFolders>();
        File.Exists(Path.Combine(folder, "后来.csv")).ShouldBeTrue();

        async Task RunInFolder(string command)
        {
            using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", command]) { WorkingDirectory = folder })!;
            await shell.WaitForExitAsync();
            shell.ExitCode.ShouldBe(0);
        }

        void Put(string name, string csv)
        {
            File.WriteAllText(Path.Combine(folder, name), csv);
            File.SetLastWriteTimeUtc(Path.Combine(folder, name), new DateTime(1980, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        }
    }

    [Fact]
    public async Task Values_from_before_the_treatment_are_asked_about_in_each_batch_anew()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        foreach (var (day, chosen, taken) in new[] { ("2026-10-01", "照常导入", 24), ("2026-10-02", "不导入这些行", 0) })
        {
            var zip = Zip(("除尘前.csv", exports.KilnDay(day, _ => 10)));
            var files =
                $"/api/imports/batches/{(await exports.Engineer.PostAsync("/api/imports/series/files", Lists.Form(zip, "日报.zip")).Done()).Id()}/files";
            var view = await Worked(exports, files, "check", new { answers = Array.Empty<object>() });
            var doubt = view.GetProperty("sum").GetProperty("doubts").EnumerateArray().ShouldHaveSingleItem();
            var answer = new
            {
                title = doubt.GetProperty("title"),
                typed = doubt.GetProperty("typed"),
                options = doubt.GetProperty("options"),
                chosen,
            };

            await Worked(exports, files, "check", new { answers = new[] { answer } });
            view = await Worked(exports, files, "take", null);

            (view.GetProperty("taken").GetInt32(), view.GetProperty("filesWaiting").GetInt32()).ShouldBe((taken, 0));
        }
    }

    private static async Task<JsonElement> Worked(Exports exports, string files, string step, object? body)
    {
        var view = await exports.Engineer.PostAsJsonAsync($"{files}/{step}", body).Done();
        for (var tries = 0; view.GetProperty("working").GetBoolean() && tries < 3000; tries++)
        {
            await Task.Delay(100);
            view = await exports.Engineer.GetAsync(files).Done();
        }
        view.GetProperty("filesLeft").GetInt32().ShouldBe(0);
        return view;
    }

    // With its names in GBK, as Windows packs them.
    private static byte[] Zip(params (string Name, string Text)[] files)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        using var packed = new MemoryStream();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true, Encoding.GetEncoding("GBK")))
            foreach (var (name, text) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(Encoding.UTF8.GetBytes(text));
            }
        return packed.ToArray();
    }
}

[Trait("run", "full")]
public sealed class ManyFilesOnSqlite(SqliteHost host) : ManyFilesTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ManyFilesOnPostgres(PostgresHost host) : ManyFilesTests(host), IClassFixture<PostgresHost>;
