namespace Qingjian.Tests.Fixtures;

internal static class PageReads
{
    /// <summary>Reads with the client's secret in a cookie, as a page does, so that the answer may be one that was kept for others.</summary>
    public static async Task<string> ReadAsPage(this HostFixture host, HttpClient client, string path)
    {
        using var page = host.Anonymous();
        page.DefaultRequestHeaders.Add("Cookie", $"qj_session={client.DefaultRequestHeaders.Authorization!.Parameter}");
        return await page.GetStringAsync(path);
    }
}
