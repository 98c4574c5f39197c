using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host.Interface;

namespace Qingjian.Tests.Fixtures;

/// <summary>The endpoints of the first host, lent to all later ones. Compiling some four hundred handlers takes more than a second of processor, and what
/// comes out holds nothing of its host: services and settings of a request are those of the host that got it.</summary>
internal static class CompiledEndpoints
{
    private static readonly Lock Gate = new();
    private static DefaultEndpointDataSource? compiled;
    private static IOptions<JsonOptions>? json;

    /// <summary>Puts the compiled endpoints in the place of those that the host mapped.</summary>
    public static EndpointDataSource Share(IEndpointRouteBuilder host)
    {
        lock (Gate)
            compiled ??= new DefaultEndpointDataSource([.. host.DataSources.SelectMany(source => source.Endpoints)]);
        host.DataSources.Clear();
        host.DataSources.Add(compiled);
        return compiled;
    }

    /// <summary>Their descriptions, each made by the host that is asked for it first.</summary>
    public static CachedDocument Description { get; } = new();

    /// <summary>How they read and write JSON. Each set of options compiles its own access to every field of every answer.</summary>
    public static IOptions<JsonOptions> Json(IServiceProvider host)
    {
        lock (Gate)
            return json ??= Options.Create(host.GetRequiredService<IOptionsFactory<JsonOptions>>().Create(Options.DefaultName));
    }
}
