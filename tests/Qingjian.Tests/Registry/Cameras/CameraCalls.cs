using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Registry.Cameras;

/// <summary>The calls that the pages of cameras make.</summary>
internal static class CameraCalls
{
    public static async Task<string> NewCamera(this HttpClient engineer, string firm, string name, string? address, string? snapshot = null) =>
        (
            await engineer
                .PostAsJsonAsync(
                    $"/api/sources/{firm}/entries",
                    new
                    {
                        kind = "camera",
                        answers = new
                        {
                            name,
                            outlet = "DA001",
                            address,
                            snapshot,
                        },
                    }
                )
                .Done()
        ).Id();

    public static async Task<List<JsonElement>> CamerasOf(this HttpClient reader, string firm, int page = 1) =>
        [.. (await reader.Read($"/api/cameras?enterpriseId={firm}&size=100&page={page}")).GetProperty("items").EnumerateArray()];

    public static async Task<List<JsonElement>> ClipsAt(this HttpClient reader, string outlet) =>
        [.. (await reader.Read($"/api/cameras/clips?outletId={outlet}&sort=fromAt")).GetProperty("items").EnumerateArray()];

    public static Task<HttpResponseMessage> SetPassword(this HttpClient engineer, IEnumerable<JsonElement> rows, string password) =>
        engineer.PostAsJsonAsync(
            "/api/cameras/account",
            new
            {
                cameras = rows.Select(row => new { id = row.Id(), stamp = row.Text("stamp") }),
                account = "admin",
                password,
            }
        );

    public static Task<JsonElement> StartRecording(this HttpClient engineer, params string[] ids) =>
        engineer.PostAsJsonAsync("/api/cameras/switches", new { ids, records = true }).Done();

    public static Task<HttpResponseMessage> WatchCamera(this HttpClient reader, string id) =>
        reader.PostAsJsonAsync($"/api/cameras/{id}/watch", new { sdp = "v=0\r\nm=video 9 UDP/TLS/RTP/SAVPF 96\r\na=rtpmap:96 H264/90000\r\n" });
}
