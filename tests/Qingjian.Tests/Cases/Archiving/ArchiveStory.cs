using System.IO.Compression;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Archiving;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Verifier;
using Shouldly;

namespace Qingjian.Tests.Cases.Archiving;

/// <summary>The steps of a story after its case was closed.</summary>
internal static class ArchiveStory
{
    public static async Task RunJob<T>(this HostFixture host)
    {
        var jobs = host.Services.GetRequiredService<Jobs>();
        await jobs.Run(typeof(T), null, default);
        jobs.Runs.Single(run => run.Key == $"Cases-{typeof(T).Name}").Fault.ShouldBeNull();
    }

    public static async Task SetFonds(this HostFixture host, string code, int usedUpTo = 0)
    {
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var version = (await lead.Read("/api/archive-fonds")).GetProperty("version").GetInt64();
        await lead.PostAsJsonAsync(
                "/api/archive-fonds",
                new
                {
                    version,
                    code,
                    archive = "演示市档案馆",
                    usedUpTo,
                }
            )
            .Done();
    }

    public static Task<JsonElement> Packages(this CaseStory story, string? id = null) => story.Officer.Read($"/api/cases/{id ?? story.Case}/volume");

    public static async Task<JsonElement> Volume(this CaseStory story, string? id = null) => (await story.Packages(id)).GetProperty("volume");

    /// <summary>Waits for the package that was asked for, and downloads it.</summary>
    public static async Task<byte[]> Packed(this CaseStory story, string? id = null)
    {
        await story.Host.RunJob<PackVolumes>();
        var volume = await story.Volume(id);
        volume.Text("state").ShouldBe("packed", volume.ToString());
        return await story.Officer.GetByteArrayAsync($"/api/case-volumes/{volume.Id()}/package");
    }

    public static Task<HttpResponseMessage> HandOver(this CaseStory story, params string[] volumeIds) =>
        story.Officer.PostAsJsonAsync("/api/archive-transfers", new { volumeIds, archive = "演示市档案馆" });

    public static Dictionary<string, byte[]> Unpack(byte[] package)
    {
        using var zip = new ZipArchive(new MemoryStream(package));
        return zip.Entries.ToDictionary(
            member => member.FullName,
            member =>
            {
                using var content = member.Open();
                var bytes = new byte[member.Length];
                content.ReadExactly(bytes);
                return bytes;
            }
        );
    }

    /// <summary>What <c>qj-verify</c> prints, which has to end with this code.</summary>
    public static string Verify(byte[] package, int exit)
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllBytes(path, package);
            using var output = new StringWriter();
            VerifyCommand.Run([path], output, output).ShouldBe(exit, output.ToString());
            return output.ToString();
        }
        finally
        {
            File.Delete(path);
        }
    }
}
