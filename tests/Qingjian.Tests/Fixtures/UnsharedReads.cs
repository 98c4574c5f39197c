namespace Qingjian.Tests.Fixtures;

internal static class UnsharedReads
{
    /// <summary>Reads as a script does, without the header of the pages, so that the answer is not one that was kept for others.</summary>
    public static async Task<string> ReadUnshared(this HttpClient client, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "X-Requested-With", "script" } } };
        using var answer = await client.SendAsync(request);
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }
}
