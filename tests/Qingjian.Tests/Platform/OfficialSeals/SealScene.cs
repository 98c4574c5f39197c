using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Keys;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Platform.OfficialSeals;

/// <summary>The bureau of a case with an official seal in use. The head of the story approves. Disposing retires the seal again.</summary>
internal sealed record SealScene(CaseStory Story, HttpClient Keeper, string KeeperId, string KeyId, string Path) : IAsyncDisposable
{
    public static async Task<SealScene> Set(CaseStory story, KeyAlgorithm algorithm = KeyAlgorithm.EcdsaP256)
    {
        var (keeperId, keyId) = (NewId.Make(), await Key(story.Host, algorithm));
        var keeper = await story.Host.As(Role.SupervisionOfficer, name: "管印", personId: keeperId);
        var agencyId = (await story.Leader.Read("/api/official-seals/choices"))[0].Id();
        var made = await story
            .Leader.PostAsJsonAsync("/api/official-seals", new { agencyId, seal = Fields(keyId, keeperId, story.LeaderId, draw: true) })
            .Done();
        var scene = new SealScene(story, keeper, keeperId, keyId, $"/api/official-seals/{made.Id()}");
        await story.Leader.Take(scene.Path, "enable").Done();
        return scene;
    }

    public static Task<string> Key(HostFixture host, KeyAlgorithm algorithm) =>
        host.InScope(async all =>
        {
            (await all.GetRequiredService<SigningKeys>().MakeTrial("演示市生态环境局", "611000", algorithm, default)).Try(out var key, out _).ShouldBeTrue();
            return key!.Id;
        });

    public static object Fields(
        string keyId,
        string keeper,
        string approver,
        bool draw = false,
        string? pdfKeyId = null,
        byte[]? issuedFile = null,
        string? pictureFileId = null
    ) =>
        new
        {
            name = "演示市生态环境局印章",
            keyId,
            keeperIds = new[] { keeper },
            approverIds = new[] { approver },
            draw,
            pdfKeyId,
            issuedFile,
            pictureFileId,
        };

    /// <summary>The address of the request that is open for a paper, or has stamped it.</summary>
    public async Task<string> RequestOf(string paper)
    {
        await Story.Host.DeliverEvents();
        return $"/api/stamp-requests/{(await Story.Leader.Read($"/api/stamp-requests/of-papers?ids={paper}"))[0].GetProperty("request").Id()}";
    }

    public async Task<JsonElement> Row(string request)
    {
        await Story.Host.DeliverEvents();
        return (await Story.Leader.Read(request)).GetProperty("thing");
    }

    /// <summary>Approves and stamps a paper, which is asked for first if it has no request.</summary>
    public async Task Stamp(string paper)
    {
        await Story.Host.DeliverEvents();
        if ((await Story.Leader.Read($"/api/stamp-requests/of-papers?ids={paper}"))[0].GetProperty("mayAsk").GetBoolean())
            await Story.Officer.PostAsJsonAsync("/api/stamp-requests", new { paperId = paper }).Done();
        var request = await RequestOf(paper);
        if ((await Row(request)).Text("state") == "asked")
            await Story.Leader.Take(request, "approve").Done();
        await Keeper.Take(request, "stamp").Done();
    }

    /// <summary>Stamps what still waits in the case, and has the second officer sign, so that it can be archived.</summary>
    public async Task Finish()
    {
        await Story.Host.DeliverEvents();
        foreach (var paper in (await Story.Leader.Read("/api/stamp-requests?state=asked")).Each("items", "paperId"))
            await Stamp(paper);
        foreach (var id in (await Story.Second.Read("/api/countersignatures?state=waiting")).Each("items", "id").Intersect(await Story.Second.Box("todo")))
            await Story.Second.Take($"/api/countersignatures/{id}", "sign").Done();
    }

    public async ValueTask DisposeAsync()
    {
        await Story.Leader.Take(Path, "retire", new { reason = "换新章" }).Done();
        await Story.Host.DeliverEvents();
    }
}
