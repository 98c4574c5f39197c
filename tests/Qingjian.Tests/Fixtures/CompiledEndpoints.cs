using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host;
using Qingjian.Host.Interface;

namespace Qingjian.Tests.Fixtures;

/// <summary>One set of endpoints, lent to all hosts, because compiling the handlers takes seconds of processor. Services and settings of a request are those
/// of the host that got it.</summary>
internal static class CompiledEndpoints
{
    private static readonly Lock Gate = new();
    private static DefaultEndpointDataSource? compiled;
    private static IOptions<JsonOptions>? json;

    /// <summary>Puts the compiled endpoints in the place of those that the host mapped.</summary>
    public static EndpointDataSource Share(IEndpointRouteBuilder host)
    {
        lock (Gate)
            compiled ??= new DefaultEndpointDataSource([.. ((IEndpointRouteBuilder)BuildLender()).DataSources.SelectMany(source => source.Endpoints)]);
        host.DataSources.Clear();
        host.DataSources.Add(compiled);
        return compiled;
    }

    // It is never started and never disposed of: a handler is compiled at its first call, and asks it which parameters are services.
    private static WebApplication BuildLender() =>
        CompositionRoot.Build([$"--Storage:Folder={Path.Combine(AppContext.BaseDirectory, "no-data")}"], builder => builder.Services.AddSingleton(Json));

    /// <summary>Their descriptions, each made by the host that is asked for it first.</summary>
    public static CachedDocument Description { get; } = new();

    /// <summary>How they read and write JSON. Each set of options compiles its own access to every field of every answer.</summary>
    public static IOptions<JsonOptions> Json(IServiceProvider host)
    {
        lock (Gate)
            return json ??= Options.Create(host.GetRequiredService<IOptionsFactory<JsonOptions>>().Create(Options.DefaultName));
    }
}
