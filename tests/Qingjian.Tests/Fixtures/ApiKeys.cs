using Qingjian.Platform.Core.Access;
using Qingjian.Vocabulary;

namespace Qingjian.Tests.Fixtures;

internal static class ApiKeys
{
    /// <summary>A client with a new API key for an area.</summary>
    public static async Task<HttpClient> SignInWithKey(this HostFixture host, string division, params string[] duties)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        using var administrator = await host.As(Role.SystemAdministrator);
        var lastDay = BeijingTime.DayOf(host.Clock.GetUtcNow()).AddDays(90);
        var issued = await security
            .PostAsJsonAsync(
                "/api/api-keys",
                new
                {
                    name = "市大数据平台",
                    contact = "刘工",
                    duties,
                    division,
                    lastDay,
                }
            )
            .Done();
        var drawn = await administrator.Take($"/api/api-keys/{issued.Id()}", "draw", new { receiver = "刘工" }).Done();
        return new() { BaseAddress = host.Address, DefaultRequestHeaders = { Authorization = new("Bearer", drawn.Text("secret")) } };
    }
}
