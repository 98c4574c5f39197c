using System.Net.Http.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Access;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Registry.Staffing;

internal static class LooseAccounts
{
    /// <summary>Joins the account that acts under an id of its own to a registered person, as the security administrator does.</summary>
    public static async Task Join(this HostFixture host, string looseId, string personId)
    {
        var account = await host.InScope(services => services.GetRequiredService<SignInDb>().Accounts.SingleAsync(each => each.PersonId == looseId));
        using var security = await host.As(Role.SecurityAdministrator);
        await security.PostAsJsonAsync($"/api/accounts/{account.Id}/person", new { personId }).Done();
    }
}
