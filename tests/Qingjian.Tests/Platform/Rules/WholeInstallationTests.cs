using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Rules;

/// <summary>What holds for the whole installation is not changed by a county, whether or not it sends the header.</summary>
[Trait("run", "quick")]
public sealed class WholeInstallationTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string County = "611002";

    [Fact]
    public async Task No_administrator_of_a_county_changes_jobs_messages_keys_backups_the_calendar_or_a_setting()
    {
        await MattersScene.Set(host);
        using HttpClient system = await host.As(Role.SystemAdministrator, County),
            security = await host.As(Role.SecurityAdministrator, County);
        var routes = (
            from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<WholeInstallation>() is not null
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods
            where method != "GET"
            let form = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.ContentTypes.Contains("multipart/form-data") == true
            select (Method: new HttpMethod(method), Path: Regex.Replace(endpoint.RoutePattern.RawText!, "{[^}]*}", "1"), Form: form)
        ).ToList();

        foreach (var group in "jobs messages/channels messages/templates evidence/keys backups calendar settings".Split(' '))
            routes.ShouldContain(route => route.Path.StartsWith($"/api/{group}", StringComparison.Ordinal), group);
        foreach (var (method, path, form) in routes)
        {
            string[] codes = [await Code(system), await Code(security)];
            codes.ShouldBeSubsetOf(["beyond-area", "no-duty"], $"{method} {path}");
            codes.ShouldContain("beyond-area", $"{method} {path}");

            Task<string> Code(HttpClient who) =>
                who.SendAsync(new(method, path) { Content = form ? new MultipartFormDataContent() : JsonContent.Create(new { }) }).Code();
        }
    }

    [Fact]
    public async Task The_legal_desk_of_a_county_drafts_no_limit()
    {
        await MattersScene.Set(host);
        using var legal = await host.As(Role.LegalReviewer, County);
        var draft = new { text = "{}", reason = "放宽颗粒物限值" };

        (await legal.PostAsJsonAsync("/api/rule-drafts", draft).Code()).ShouldBe("rule-beyond-area");
    }
}
