using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Importing;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>An engineer who imports the exports of one outlet as the page does.</summary>
internal sealed record Exports(SupervisionScene Scene, HttpClient Engineer) : IDisposable
{
    public static async Task<Exports> Of(Task<SupervisionScene> setting, bool logger = false)
    {
        var scene = await setting;
        return new(logger ? scene : await scene.WithoutLogger(), await scene.Host.As(Role.MonitoringEngineer, "611000"));
    }

    /// <summary>A kiln's day below its firm, outlet and date; each hour has the dust that the function gives, measured at half of it.</summary>
    public string KilnDay(string day, Func<int, decimal> dust, Func<int, string>? flag = null) =>
        $"企业名称：{Scene.Name}  监控点：DA001,,,,,日期：{day}\n时间,颗粒物,,,SO2,,氧量\n,实测值,折算值,状态,实测值,折算值,%\n"
        + string.Concat(
            Enumerable
                .Range(0, 24)
                .Select(hour => FormattableString.Invariant($"{hour:00}～{hour + 1:00},{dust(hour) / 2},{dust(hour)},{flag?.Invoke(hour) ?? "N"},10,20,10\n"))
        );

    public Task<JsonElement> Check(string csv, string name = "表.csv", object? given = null) => Check(Encoding.UTF8.GetBytes(csv), name, given);

    public Task<JsonElement> Check(byte[] file, string name, object? given = null) =>
        Lists.AsPage(Engineer, "series", file, name, new() { ["changes"] = "true", ["given"] = JsonSerializer.Serialize(given ?? new { }) });

    /// <summary>For a table that names no firm.</summary>
    public Dictionary<string, string> Outlet(string code) => new() { ["企业代码或名称"] = Scene.Name, ["排放口编号"] = code };

    public async Task<JsonElement> Take(JsonElement batch, bool judge = true)
    {
        var left = await Engineer.PostAsync($"/api/imports/batches/{batch.Id()}/take?judge={judge}", null).Done();
        await Judge();
        return left;
    }

    public async Task<JsonElement> Import(string csv, string name = "表.csv", object? given = null, bool judge = true)
    {
        var batch = await Check(csv, name, given);
        Lists.Faults(batch).ShouldBeEmpty();
        await Take(batch, judge);
        return batch;
    }

    public async Task Undo(JsonElement batch)
    {
        await Engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了" }).Done();
        await Judge();
    }

    public async Task Judge()
    {
        await Scene.Run<JudgeImports>();
        await Scene.Judge();
    }

    public Task<JsonElement> Settle(JsonElement batch, string typed, string chosen)
    {
        var doubt = batch.GetProperty("doubts").EnumerateArray().Single(each => each.GetProperty("typed").GetString() == typed);
        var answer = new
        {
            column = doubt.GetProperty("column"),
            typed,
            options = doubt.GetProperty("options"),
            chosen,
        };
        return Engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/settle", new { answers = new[] { answer } }).Done();
    }

    /// <summary>Each stored period as 05 01:00 a21026=20/30(D), the oldest first: day, time, measured and converted value, and a flag other than N.</summary>
    public async Task<List<string>> Stored(string kind, string from, string to)
    {
        var source = await Scene.Host.InScope(services =>
            services
                .GetRequiredService<Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory.ImportedReadings>()
                .LoadReadings(Scene.OutletId, Enum.Parse<Qingjian.Monitoring.Contract.PeriodKind>(kind), At(from), At(to), default)
        );
        return source.ConvertAll(row =>
            $"{row.Time:dd HH:mm} "
            + string.Join(
                ' ',
                row.Factors.OrderBy(each => each.Code, StringComparer.Ordinal)
                    .Select(each =>
                        FormattableString.Invariant(
                            $"{each.Code}={each.Value:0.###}{each.Converted:/0.###}{(each.FlagText == "N" ? "" : $"({each.FlagText})")}"
                        )
                    )
            )
        );

        static DateTimeOffset At(string day) => DateTimeOffset.Parse($"{day}T00:00:00+08:00", System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>The verdicts of the outlet that stand and need attention, the oldest first.</summary>
    public async Task<List<JsonElement>> Verdicts() =>
        [
            .. (await Engineer.GetAsync($"/api/verdicts?outletId={Scene.OutletId}&size=200").Done())
                .GetProperty("items")
                .EnumerateArray()
                .Where(each => each.GetProperty("supersededAt").ValueKind == JsonValueKind.Null)
                .OrderBy(each => each.GetProperty("startAt").GetDateTimeOffset()),
        ];

    /// <summary>Every verdict of a day as it is stored, compliant ones too.</summary>
    public async Task<List<string>> Day(string day)
    {
        var replayed = await Engineer.PostAsJsonAsync("/api/verdicts/rejudge", new { outletId = Scene.OutletId, day }).Done();
        replayed
            .GetProperty("groups")
            .EnumerateArray()
            .Where(group => group.GetProperty("stored").GetBoolean())
            .ShouldAllBe(group => group.GetProperty("same").GetBoolean());
        return [.. replayed.GetProperty("lines").EnumerateArray().Select(line => $"{line.GetProperty("storedWord")} {line.GetProperty("sentence")}")];
    }

    public void Dispose() => Engineer.Dispose();
}
