using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Importing;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Bench;

/// <summary>A year of hours for each of some outlets without loggers, a file for each: sent up, checked, taken and judged as one batch.</summary>
internal static class ExportsBench
{
    private const int Hours = 8760;

    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 200).GetAwaiter().GetResult();

    private static async Task<int> Measure(int outlets)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        using var page = await installation.As(Role.MonitoringEngineer);
        page.Timeout = TimeSpan.FromMinutes(10);
        var firms = Enumerable.Range(0, outlets).Select(at => $"测量第{at}号水泥有限公司").ToList();
        await Register("enterprises", "企业名称,区划代码,行业代码", firm => $"{firm},商州区,水泥制造");
        await Register("outlets", "企业代码或名称,排放口编号,排放口名称,介质,基准氧含量（%）,建成日期,执行标准,监测因子", firm =>
            $"{firm},DA001,窑尾,废气,10,2020/1/1,GB 4915-2013 水泥窑及窑尾余热利用系统,烟尘、二氧化硫、氮氧化物"
        );
        var (id, view) = ("", default(JsonElement));
        Console.WriteLine($"{outlets} files of {Hours} hours, {outlets * Hours} rows; the program has {Environment.WorkingSet >> 20} MB before");
        await Phase("sent", async () =>
        {
            foreach (var (at, firm) in firms.Index())
            {
                using var form = Form($"{firm}_DA001.csv", Year(at));
                if (id.Length > 0)
                    form.Add(new StringContent(id), "batchId");
                id = (await ImportBench.Read(await page.PostAsync("/api/imports/series/files", form))).GetProperty("id").GetString()!;
            }
        });
        await Phase("checked, with the verdicts shown", () => Work("check"));
        await Phase("taken", () => Work("take?judge=true"));
        await Phase("judged", async () =>
        {
            await using var scope = installation.Services.GetRequiredService<IServiceScopeFactory>().AsSystem();
            await scope.ServiceProvider.GetRequiredService<JudgeImports>().Run(default);
        });
        var found = (await page.GetFromJsonAsync<JsonElement>("/api/verdicts?state=exceeded&size=1")).GetProperty("total");
        Console.WriteLine(
            $"{view.GetProperty("taken")} rows taken; {view.GetProperty("sum").GetProperty("verdicts").GetProperty("exceeded")} exceedances shown, {found} found"
        );
        return 0;

        async Task Register(string kind, string headings, Func<string, string> row)
        {
            using var form = Form("表.csv", string.Join('\n', firms.Select(row).Prepend(headings)));
            var batch = await ImportBench.Read(await page.PostAsync($"/api/imports/{kind}", form));
            await ImportBench.Read(await page.PostAsync($"/api/imports/batches/{batch.GetProperty("id")}/take", null));
        }

        async Task Work(string step)
        {
            view = await ImportBench.Read(await page.PostAsJsonAsync($"/api/imports/batches/{id}/files/{step}", new { answers = Array.Empty<object>() }));
            while (view.GetProperty("working").GetBoolean())
            {
                await Task.Delay(1000);
                view = await page.GetFromJsonAsync<JsonElement>($"/api/imports/batches/{id}/files");
            }
        }
    }

    public static async Task Phase(string name, Func<Task> work)
    {
        using var cancellation = new CancellationTokenSource();
        var (most, watch, before) = (ImportBench.Peak(cancellation.Token), Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        await work();
        await cancellation.CancelAsync();
        var megabytes = await most >> 20;
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{name}: {watch.Elapsed.TotalSeconds:0} s, {(Environment.CpuUsage.TotalTime - before).TotalSeconds:0} s of a processor, {megabytes} MB at most"
            )
        );
    }

    public static MultipartFormDataContent Form(string name, string csv) => new() { { new ByteArrayContent(Encoding.UTF8.GetBytes(csv)), "file", name } };

    // One hour in five hundred is above the limit of dust.
    private static string Year(int seed)
    {
        var (random, start) = (new Random(seed), new DateTime(2025, 1, 1));
        var table = new StringBuilder("时间,颗粒物,,,二氧化硫,,,氮氧化物,,,氧含量(%)\n,实测,折算,状态,实测,折算,状态,实测,折算,状态,\n");
        for (var hour = 0; hour < Hours; hour++)
        {
            table.Append(CultureInfo.InvariantCulture, $"{start.AddHours(hour):yyyy-MM-dd HH}");
            foreach (var level in new[] { random.Next(500) == 0 ? 60 : 10, 60, 200 })
                if (level * random.Next(700, 1300) / 1000m is var value)
                    table.Append(CultureInfo.InvariantCulture, $",{value:0.0},{value * 1.1m:0.0},{(random.Next(100) == 0 ? 'C' : 'N')}");
            table.Append(",11\n");
        }
        return table.ToString();
    }
}
