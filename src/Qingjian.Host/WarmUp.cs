using System.Text.Json.Nodes;
using Qingjian.Platform;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Host;

/// <summary>Sends the requests of the main pages once after a start, one at a time, and discards the responses. Code and queries are compiled on
/// first use, which would otherwise delay somebody's first click.</summary>
internal sealed class WarmUp(IServiceProvider services, IHostApplicationLifetime lifetime, ILogger<WarmUp> log) : BackgroundService
{
    // A team lead, the role that sees most pages, with no area of their own.
    private static readonly Caller WarmUpCaller = Caller.System with { PersonId = "warm-up", Role = Role.EnforcementLead };

    /// <summary>In the order in which people reach them. <c>{id}</c> stands for the first row of the preceding list; if that list is empty, the address is
    /// skipped.</summary>
    internal static readonly string[] Addresses =
    [
        "/api/menu",
        "/api/inbox/open",
        "/api/workbench/box",
        "/api/workbench/uncounted",
        "/api/workbench/visits",
        "/api/workbench/team",
        "/api/tasks/week",
        "/api/cases",
        "/api/cases/{id}",
        "/api/cases/{id}/choices",
        "/api/corrections/of/{id}",
        "/api/search/matters?q=公司",
        "/api/search?q=公司&matters=false",
        "/api/statutes/search?q=排污",
        "/api/tasks/stages",
        "/api/tasks",
        "/api/tasks/{id}",
        "/api/clues",
        "/api/clues/{id}",
        "/api/sources",
        "/api/sources/{id}",
        "/api/complaints",
        "/api/orders",
        "/api/inbox",
        "/api/inbox/counts?whole=true",
        "/api/overview/today",
        "/api/overview/month",
        "/api/overview/areas",
        "/api/overview/stages",
        "/api/readings/latest",
        "/api/problems",
        "/api/draws",
        "/api/campaigns",
    ];

    private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static void AddTo(IServiceCollection services) =>
        services
            .AddSingleton<WarmUp>()
            .AddHostedService(all => all.GetRequiredService<WarmUp>())
            .AddSingleton(all => new WarmUpEnd(all.GetRequiredService<WarmUp>().ended.Task));

    /// <summary>Requests each address, and returns those that were answered.</summary>
    internal async Task<List<string>> RequestAll(CancellationToken ct)
    {
        var routes = services
            .GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(HttpMethods.Get) == true)
            .ToLookup(endpoint => endpoint.RoutePattern.RawText!.TrimEnd('/'));
        var (answered, id) = (new List<string>(), (string?)null);
        foreach (var address in Addresses)
        {
            var needsId = address.Contains("{id}", StringComparison.Ordinal);
            if (needsId && id is null)
                continue;
            try
            {
                var answer = await CallEndpoint(routes[address.Split('?')[0]].Single(), address, needsId ? id : null, ct);
                id = needsId ? id : ((answer as JsonObject)?["items"] as JsonArray)?.FirstOrDefault()?["id"]?.ToString();
                answered.Add(address);
            }
            catch (Exception fault)
            {
                // A stop cuts the answer short, which is no fault.
                ct.ThrowIfCancellationRequested();
                // The request fails again when a user makes it, and is reported then.
                log.LogDebug(fault, "{Address} failed in the warm-up.", address);
            }
        }
        return answered;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var servesPages = Background.IsEnabled && services.GetRequiredService<Node>().HasAnyRole(NodeRoles.Web);
        if (servesPages && services.GetRequiredService<IConfiguration>().GetValue("Schedule:Enabled", true))
        {
            await lifetime.WaitUntilStarted(stoppingToken);
            await RequestAll(stoppingToken);
        }
        ended.SetResult();
    }

    // Calls the endpoint directly, bypassing the middleware, which would count the call, audit the read and cache the response.
    private async Task<JsonNode?> CallEndpoint(RouteEndpoint endpoint, string address, string? id, CancellationToken ct)
    {
        await using var scope = services.CreateAsyncScope();
        var caller = scope.ServiceProvider.GetRequiredService<CallerContext>();
        (caller.Current, caller.OnlyReads) = (WarmUpCaller, true);
        using var body = new MemoryStream();
        var uri = new Uri(new Uri("http://localhost"), address.Replace("{id}", id, StringComparison.Ordinal));
        var http = new DefaultHttpContext
        {
            RequestServices = scope.ServiceProvider,
            RequestAborted = ct,
            Request =
            {
                Method = HttpMethods.Get,
                Path = PathString.FromUriComponent(uri),
                QueryString = QueryString.FromUriComponent(uri),
                RouteValues = { ["id"] = id },
            },
            Response = { Body = body },
        };
        http.SetEndpoint(endpoint);
        await endpoint.RequestDelegate!(http);
        await http.Response.CompleteAsync();
        return http.Response.StatusCode == StatusCodes.Status200OK
            ? JsonNode.Parse(body.ToArray())
            : throw new InvalidOperationException($"The answer was {http.Response.StatusCode}.");
    }
}
