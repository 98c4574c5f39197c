using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Bench;

/// <summary>A long list of enterprises: sent up, checked, and taken into the registry in the background.</summary>
internal static class ImportBench
{
    private const int Limit = 60,
        MegabytesLimit = 300;

    public static int Run(string[] args) => Measure(args.Length > 1 ? int.Parse(args[1], CultureInfo.InvariantCulture) : 50_000).GetAwaiter().GetResult();

    private static async Task<int> Measure(int rows)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        using var page = await installation.As(Role.MonitoringEngineer);
        page.Timeout = TimeSpan.FromMinutes(10);
        GC.Collect();
        var before = Environment.WorkingSet;
        using var cancellation = new CancellationTokenSource();
        var most = Peak(cancellation.Token);
        var watch = Stopwatch.StartNew();
        var part = new ByteArrayContent(Encoding.UTF8.GetBytes(Table(rows)));
        part.Headers.ContentType = new MediaTypeHeaderValue("text/csv");
        using var form = new MultipartFormDataContent { { part, "file", "名录.csv" } };
        var batch = await Read(await page.PostAsync("/api/imports/enterprises", form));
        var (id, good, seen) = (batch.GetProperty("id").GetString(), batch.GetProperty("good").GetInt32(), watch.Elapsed.TotalSeconds);
        batch = await Read(await page.PostAsync($"/api/imports/batches/{id}/take", null));
        while (batch.GetProperty("working").GetBoolean())
        {
            await Task.Delay(500);
            batch = await page.GetFromJsonAsync<JsonElement>($"/api/imports/batches/{id}");
        }
        watch.Stop();
        await cancellation.CancelAsync();
        var grown = (await most - before) / 1_048_576.0;
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"import of {rows} enterprises: checked after {seen:0.0} s, {batch.GetProperty("taken").GetInt32()} of {good} taken after {watch.Elapsed.TotalSeconds:0.0} s "
                    + $"(limit {Limit} s); memory grew by {grown:0} MB at most (limit {MegabytesLimit} MB)"
            )
        );
        return 0;
    }

    public static async Task<long> Peak(CancellationToken ct)
    {
        var max = 0L;
        while (!ct.IsCancellationRequested)
        {
            max = Math.Max(max, Environment.WorkingSet);
            await Task.Delay(100, CancellationToken.None);
        }
        return max;
    }

    public static async Task<JsonElement> Read(HttpResponseMessage answer) =>
        answer.IsSuccessStatusCode
            ? await answer.Content.ReadFromJsonAsync<JsonElement>()
            : throw new InvalidOperationException(await answer.Content.ReadAsStringAsync());

    private static string Table(int rows)
    {
        var table = new StringBuilder("企业名称,统一社会信用代码,区划代码,行业代码,地址,法定代表人,联系人,联系电话\n");
        for (var row = 0; row < rows; row++)
        {
            var head = string.Create(CultureInfo.InvariantCulture, $"91611002MA{row:D7}");
            table.Append(
                CultureInfo.InvariantCulture,
                $"测量第{row}号水泥有限公司,{head}{CreditCode.ComputeCheckSymbol(head)},商州区,水泥制造,测量路{row}号,甲某,乙某,13900000001\n"
            );
        }
        return table.ToString();
    }
}
