using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>One method of one endpoint of the running program.</summary>
internal sealed partial record Door(string Method, RouteEndpoint Endpoint)
{
    public const string NoId = "00000000000000000000000000000000";

    public string Pattern => Endpoint.RoutePattern.RawText!.TrimEnd('/');
    public Permission? Duty => Endpoint.Metadata.GetMetadata<AccessRule>()!.Permission;
    public bool Writes => Method != "GET";
    public bool TakesFile => Accepts?.ContentTypes.Contains("multipart/form-data") == true;

    /// <summary>The type of its JSON body; null where it takes none.</summary>
    public Type? Asks => Accepts?.ContentTypes.Contains("application/json") == true ? Accepts.RequestType : null;

    /// <summary>The address before its first placeholder; null where it has none.</summary>
    public string? Shelf => Pattern.IndexOf("/{", StringComparison.Ordinal) is var at and >= 0 ? Pattern[..at] : null;

    /// <summary>Whether an invented body may be allowed to succeed: not where the program would call another machine, run a job or end the caller's
    /// session.</summary>
    public bool StaysAtHome => !Outward().IsMatch(Pattern) && Asks?.GetProperties().Any(each => OfMachine().IsMatch(each.Name)) != true;

    private IAcceptsMetadata? Accepts => Endpoint.Metadata.GetMetadata<IAcceptsMetadata>();

    public static List<Door> All(HostFixture host) =>
        [
            .. from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where
                endpoint.RoutePattern.RawText!.StartsWith("/api/", StringComparison.Ordinal)
                && !endpoint.RoutePattern.RawText.Contains('*', StringComparison.Ordinal)
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            select new Door(method, endpoint),
        ];

    /// <summary>Its address with <paramref name="id"/> for the first placeholder; further ones name nothing.</summary>
    public string Path(string id = NoId) =>
        Placeholder()
            .Replace(Pattern, found => found.Groups[1].Value is ":int" or ":long" ? "0"
                : found.Index == Shelf!.Length + 1 ? id
                : NoId);

    public override string ToString() => $"{Method} {Pattern}";

    [GeneratedRegex(@"\{\w+(:\w+)?[^}]*\}")]
    private static partial Regex Placeholder();

    [GeneratedRegex("^/api/(messages|relays|jobs|backups|session|settings/(map|backup|checkpoint))|camera|hook|tianditu")]
    private static partial Regex Outward();

    [GeneratedRegex("Url|Host$|Server|Endpoint|Folder")]
    private static partial Regex OfMachine();
}
