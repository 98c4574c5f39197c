using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Tests.Fixtures;

/// <summary>Clients of <see cref="HostFixture.As"/> hold tokens. Some calls are for browser sessions only.</summary>
internal static class Browsers
{
    /// <summary>Makes his token a session that was opened now. It ends as the policy says, so call this again after moving the clock.</summary>
    /// <param name="host">The host.</param>
    /// <param name="who">The client.</param>
    /// <param name="proven">He has just given his password.</param>
    public static async Task<HttpClient> InBrowser(this HostFixture host, HttpClient who, bool proven = false)
    {
        var (hash, now) = (Sessions.HashOf(who.DefaultRequestHeaders.Authorization!.Parameter!), host.Clock.GetUtcNow());
        DateTimeOffset? provenAt = proven ? now : null;
        await host.InScope(services =>
            services
                .GetRequiredService<SignInDb>()
                .Sessions.Where(session => session.Hash == hash)
                .ExecuteUpdateAsync(set =>
                    set.SetProperty(session => session.Kind, Sessions.Browser)
                        .SetProperty(session => session.CreatedAt, now)
                        .SetProperty(session => session.SeenAt, now)
                        .SetProperty(session => session.ProvenAt, provenAt)
                )
        );
        return who;
    }
}
