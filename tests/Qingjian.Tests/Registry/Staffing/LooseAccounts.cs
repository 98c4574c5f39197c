using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Registry.Staffing;

internal static class LooseAccounts
{
    /// <summary>Joins the account that works under an id of its own to a registered person, as the security administrator does.</summary>
    public static Task Join(this HostFixture host, string looseId, string personId) => Ask(host, looseId, personId).Done();

    /// <summary>Asks, as the pages do, to take back the joining of a person's account.</summary>
    public static Task<HttpResponseMessage> Part(this HostFixture host, string personId) => Ask(host, personId, null);

    private static async Task<HttpResponseMessage> Ask(HostFixture host, string presentId, string? personId)
    {
        var account = await host.InScope(services => services.GetRequiredService<SignInDb>().Accounts.SingleAsync(each => each.PersonId == presentId));
        using var security = await host.As(Role.SecurityAdministrator);
        return await security.PostAsJsonAsync($"/api/accounts/{account.Id}/person", new { personId });
    }
}
