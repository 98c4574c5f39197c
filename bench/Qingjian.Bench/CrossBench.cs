using System.Globalization;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.CrossChecks.Hits;
using Qingjian.Platform.Core.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Bench;

/// <summary>Vehicle tests of a year and a tenth as many manifests are imported and compared. Then the rows are copied within the database, as those of
/// other vehicles and lines, and compared again.</summary>
internal static class CrossBench
{
    private const int InFile = 50_000;

    public static int Run(string[] args) => Measure(Number(args, 1, 200_000), Number(args, 2, 10)).GetAwaiter().GetResult();

    private static int Number(string[] args, int at, int usual) => args.Length > at ? int.Parse(args[at], CultureInfo.InvariantCulture) : usual;

    private static async Task<int> Measure(int tests, int times)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        using var page = await installation.As(Role.EnforcementLead);
        page.Timeout = TimeSpan.FromMinutes(10);
        var (random, scopes) = (new Random(1), installation.Services.GetRequiredService<IServiceScopeFactory>());
        var today = BeijingTime.DayOf(installation.Services.GetRequiredService<TimeProvider>().GetUtcNow());
        var (start, stated) = (today.AddDays(-365).ToDateTime(new(8, 0)), $"611000,{today.AddDays(-365):O},{today:O},{today:O}");
        await ExportsBench.Phase($"{tests} tests and {tests / 10} manifests imported", async () =>
        {
            await Import("vehicle-tests", "检验机构,报告编号,开始时间,结束时间,检测线,车架号,发动机型号,检测方法,结果,额定功率（kW）,CALID,CVN", tests, Test);
            await Import("manifests", "移出单位,接受单位,联单编号,废物代码,移出日期,移出量（吨）,接受日期,接受量（吨）", tests / 10, Manifest);
        });
        await Compare(tests);
        if (times < 2)
            return 0;
        await using (var scope = scopes.AsSystem())
        {
            var db = scope.ServiceProvider.GetRequiredService<MattersDb>();
            db.Database.SetCommandTimeout(TimeSpan.FromMinutes(10));
            for (var copy = 1; copy < times; copy++)
                await db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO matters_cross_row SELECT row_key + {copy}, 'copy', part, table_key, place, recency, outdated, named, other, first_day, last_day,
                      in_month, in_year, t0 || {copy}, t1 || CASE WHEN table_key = 'manifests' THEN '' ELSE {copy} END,
                      t2, t3 || {copy}, t4, t5, t6, t7, t8, t9,
                      n0, n1, n2, n3, n4, n5, n6, n7, n8, n9, n10
                    FROM matters_cross_row WHERE import_id IN (SELECT import_id FROM matters_cross_batch)
                    """
                );
            await db.Database.ExecuteSqlAsync($"DELETE FROM matters_cross_run");
        }
        await Compare(tests * times);
        return 0;

        // Thirty stations with two lines; one vehicle in eight is a lorry, and one in ten fails.
        string Test(int at)
        {
            var (model, slot) = (random.Next(400), at / 60);
            var from = start.AddDays(slot % 360).AddMinutes(slot / 360 * 6).AddSeconds(random.Next(50));
            var said = $"{(model % 8 == 0 ? "加载减速" : "简易瞬态")},{(random.Next(10) == 0 ? "不合格" : "合格")},{60 + model},C{model:D8},{model * 7919:X8}";
            return $"测量第{at % 30}号检测站,R{at},{from:yyyy-MM-dd HH:mm:ss},{from.AddMinutes(4):yyyy-MM-dd HH:mm:ss},{at % 60},L{model % 90:D2}X{random.Next(tests):D13},E{model},{said}";
        }

        // One in a thousand loses half of its load.
        string Manifest(int at)
        {
            var (tonnes, day) = (random.Next(100, 2000) / 100m, today.AddDays(-1 - random.Next(360)));
            return $"测量第{random.Next(2000)}号厂,测量第{at % 12}号处置公司,M{at},900-214-08,{day:O},{tonnes},{day:O},{(at % 1000 == 0 ? tonnes / 2 : tonnes)}";
        }

        async Task Import(string table, string headings, int count, Func<int, string> row)
        {
            foreach (var some in Enumerable.Range(0, count).Chunk(InFile))
            {
                using var form = ExportsBench.Form(
                    "表.csv",
                    string.Join('\n', some.Select(at => $"{row(at)},{stated}").Prepend($"{headings},覆盖地区,数据起日,数据止日,导出日期"))
                );
                var id = (await ImportBench.Read(await page.PostAsync($"/api/imports/cross-{table}", form))).GetProperty("id");
                var batch = await ImportBench.Read(await page.PostAsync($"/api/imports/batches/{id}/take", null));
                while (batch.GetProperty("working").GetBoolean())
                {
                    await Task.Delay(500);
                    batch = await page.GetFromJsonAsync<JsonElement>($"/api/imports/batches/{id}");
                }
                if (batch.GetProperty("taken").GetInt32() != some.Length)
                    throw new InvalidOperationException($"Not all rows of {table} were taken.");
            }
        }

        async Task Compare(int size)
        {
            await ExportsBench.Phase($"{size} tests and {size / 10} manifests compared (goal 60 s at two million)", async () =>
            {
                await using var scope = scopes.AsSystem();
                await ActivatorUtilities.CreateInstance<RunCrossChecks>(scope.ServiceProvider).Run(default);
            });
            var checks = (await page.GetFromJsonAsync<JsonElement>("/api/cross-checks")).GetProperty("checks").EnumerateArray();
            Console.WriteLine(
                string.Join(
                    ", ",
                    checks
                        .Where(check => check.GetProperty("state").GetString() != "missing")
                        .Select(check => $"{check.GetProperty("code")} {check.GetProperty("state")} {check.GetProperty("open")}")
                )
            );
        }
    }
}
