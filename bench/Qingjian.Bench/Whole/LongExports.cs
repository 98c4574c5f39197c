using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Bench.Whole;

/// <summary>Exports the three largest lists with all their columns in the background, and times each from the request to the last byte of its file.</summary>
internal static class LongExports
{
    /// <summary>In the place of the routes: these three, and no other exports.</summary>
    public const string Alone = "background";

    private const string Own = "/api/my/exports";
    private static readonly string[] Routes = ["/api/cases/export", "/api/inspections/export", "/api/recordings/export"];

    public static async Task Run(Place place, string only)
    {
        if (Array.FindAll(Routes, route => only == Alone || Regex.IsMatch(route, only)) is not [_, ..] routes)
            return;
        await using var installation = await place.Open(scheduled: false);
        using var lead = await installation.As(Role.EnforcementLead, "person1");
        // The first requests of a process build its routes and compile their queries, which is no part of an export.
        await lead.GetStringAsync(Own);
        foreach (var route in routes)
            await lead.GetByteArrayAsync($"{route}?only=none");
        lead.DefaultRequestHeaders.Add("Prefer", "respond-async, wait=0");
        foreach (var route in routes)
        {
            var (watch, processor) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
            var export = JsonNode.Parse(await lead.GetStringAsync(route))!;
            var id = $"{export["id"]}";
            while ($"{export["state"]}" == "running")
            {
                await Task.Delay(250);
                export = JsonNode.Parse(await lead.GetStringAsync(Own))!.AsArray().Single(each => $"{each!["id"]}" == id)!;
            }
            if (export["failure"] is { } failure)
                throw new InvalidOperationException($"{route}: {failure}");
            await using (var file = await lead.GetStreamAsync($"{Own}/{id}/file"))
                await file.CopyToAsync(Stream.Null);
            Console.WriteLine(
                $"{watch.ElapsedMilliseconds, 7} ms in the background, {(Environment.CpuUsage.TotalTime - processor).TotalSeconds:0.0} s of this process: "
                    + $"{route}, {export["done"]} rows, {(long)export["size"]! >> 20} MB  {Place.Memory}"
            );
            (await lead.DeleteAsync($"{Own}/{id}")).EnsureSuccessStatusCode();
        }
    }
}
