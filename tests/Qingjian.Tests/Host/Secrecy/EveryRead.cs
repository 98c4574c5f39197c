using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Secrecy;

/// <summary>Every GET route of the running program with planted ids in its parameters, and the text of what it answers.</summary>
internal static partial class EveryRead
{
    /// <param name="Duty">Null for an open route.</param>
    internal sealed record Address(string Route, string Path, Permission? Duty);

    /// <param name="host">The program.</param>
    /// <param name="ids">Planted ids by a word of the routes that they belong to. The long campaign puts each id into every route.</param>
    /// <param name="words">Values of parameters by their names; those of the query are sent where they are demanded.</param>
    public static List<Address> Of(HostFixture host, ILookup<string, string> ids, ILookup<string, string> words) =>
        [
            .. from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let route = endpoint.RoutePattern.RawText!
            // The live signals never end, and carry names of topics alone.
            where route.StartsWith("/api/", StringComparison.Ordinal) && route != "/api/live" && !route.Contains("**", StringComparison.Ordinal)
            where endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("GET") != false
            from id in IdsFor(route, ids)
            from path in Filled(route, id, words)
            select new Address(route.TrimEnd('/'), path + Query(endpoint, id, words), endpoint.Metadata.GetMetadata<AccessRule>()!.Permission),
        ];

    /// <summary>The body with all that is packed in it, and the name under which it is saved.</summary>
    public static async Task<string> TextOf(HttpResponseMessage answer) =>
        answer.Content.Headers.ContentDisposition?.FileNameStar + Unpacked(await answer.Content.ReadAsByteArrayAsync());

    private static IEnumerable<string> IdsFor(string route, ILookup<string, string> ids)
    {
        var all = ids.SelectMany(same => same).Distinct();
        if (!route.Contains('{', StringComparison.Ordinal))
            return all.Take(1);
        var fitting = ids.Where(same => route.Contains(same.Key, StringComparison.Ordinal)).SelectMany(same => same).Distinct().ToList();
        return Campaign.IsLong ? all
            : fitting.Count > 0 ? fitting
            : all.Take(1);
    }

    private static IEnumerable<string> Filled(string route, string id, ILookup<string, string> words)
    {
        if (Parameter().Match(route) is not { Success: true } found)
            return [route];
        var name = found.Groups[1].Value;
        IEnumerable<string> values =
            words.Contains(name) ? words[name]
            : found.Groups[2].Success ? ["0"]
            : [id];
        return values.SelectMany(value => Filled(route.Replace(found.Value, value, StringComparison.Ordinal), id, words));
    }

    private static string Query(RouteEndpoint endpoint, string id, ILookup<string, string> words) =>
        "?"
        + string.Join(
            '&',
            from asked in endpoint.Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
            let name = char.ToLowerInvariant(asked.Name[0]) + asked.Name[1..]
            let type = asked.ParameterInfo.ParameterType
            where
                endpoint.RoutePattern.GetParameter(asked.Name) is null
                && (name == "size" || (!asked.IsOptional && (type == typeof(string) || asked.HasTryParse)))
            let value = words[name].FirstOrDefault() ?? (type == typeof(DateOnly) ? words["day"].First() : id)
            select $"{name}={Uri.EscapeDataString(value)}"
        );

    private static string Unpacked(byte[] bytes)
    {
        if (bytes is not [(byte)'P', (byte)'K', ..])
            return Escape()
                .Replace(Encoding.UTF8.GetString(bytes), sign =>
                    $"{(char)int.Parse(sign.Groups[1].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture)}"
                );
        using var zip = new ZipArchive(new MemoryStream(bytes));
        var text = new StringBuilder();
        foreach (var entry in zip.Entries)
        {
            using var content = new MemoryStream();
            using (var packed = entry.Open())
                packed.CopyTo(content);
            text.AppendLine(entry.FullName).AppendLine(Unpacked(content.ToArray()));
        }
        return text.ToString();
    }

    [GeneratedRegex(@"\{(\w+)(:[^}]+)?\}")]
    private static partial Regex Parameter();

    [GeneratedRegex(@"\\u([0-9A-Fa-f]{4})")]
    private static partial Regex Escape();
}
