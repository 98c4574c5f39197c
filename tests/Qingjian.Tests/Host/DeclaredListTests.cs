using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Lists;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary>A list is declared once, by a <c>Register</c>. The few that are written by hand are named, so that their number only falls.</summary>
[Trait("run", "quick")]
public sealed class DeclaredListTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string ByHand = "tests/Qingjian.Tests/Host/lists-by-hand.txt";

    private static List<string> Named() =>
        [.. File.ReadLines(Path.Combine(HostFixture.Repository, ByHand)).Where(line => line.StartsWith('/')).Select(line => line.Split(' ')[0])];

    private async Task<Dictionary<string, JsonElement>> Reads()
    {
        using var anyone = host.Anonymous();
        return (await anyone.Read("/openapi/v1.json"))
            .GetProperty("paths")
            .EnumerateObject()
            .Where(path => path.Value.TryGetProperty("get", out _))
            .ToDictionary(path => path.Name, path => path.Value.GetProperty("get"));
    }

    private static bool Takes(JsonElement read, string name) =>
        read.TryGetProperty("parameters", out var all) && all.EnumerateArray().Any(each => each.Text("name") == name);

    [Fact]
    public async Task Each_list_with_an_export_is_declared_or_named()
    {
        var reads = await Reads();
        reads
            .Where(each => Takes(each.Value, "size") && reads.TryGetValue($"{each.Key}/export", out var export) && Takes(export, "columns"))
            .Where(each => !each.Value.TryGetProperty("x-shown", out _))
            .Select(each => each.Key)
            .ShouldBe(Named(), ignoreOrder: true, $"Declare a new list with a Register, and take a declared one out of {ByHand}.");
    }

    [Fact]
    public void Each_list_declares_the_numbers_and_the_county_of_its_rows_or_is_named()
    {
        const string excepted = "tests/Qingjian.Tests/Host/lists-undeclared-fields.txt";
        var undeclared =
            from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let keys = endpoint.Metadata.GetMetadata<DeclaredList>()?.Keys()
            where keys is not null
            from field in keys.Row.GetProperties()
            let county = field.Name is "Division" or "DivisionName"
            where field.PropertyType == typeof(string)
            where county ? !keys.HasCounty : Regex.IsMatch(field.Name, "(Number|CreditCode|^Code|Mn|PermitNo|Serial)$") && !keys.Numbers.Contains(field.Name)
            select $"{endpoint.RoutePattern.RawText!.TrimEnd('/')} {(county ? "County" : field.Name)}";
        var named = File.ReadLines(Path.Combine(HostFixture.Repository, excepted))
            .Where(line => line.StartsWith('/'))
            .Select(line => string.Join(' ', line.Split(' ')[..2]));
        undeclared.Distinct().ShouldBe(named, ignoreOrder: true, $"Declare Numbers and County in the Register, or give the reason in {excepted}.");
    }

    [Fact]
    public void Only_the_pages_of_those_lists_type_their_own_columns() =>
        Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, "web", "src"), "*.vue", SearchOption.AllDirectories)
            .SelectMany(file => Regex.Matches(File.ReadAllText(file), "<ListPage(?:[^>\"]|\"[^\"]*\")*").Select(tag => tag.Value))
            .Where(tag => tag.Contains(" :columns=", StringComparison.Ordinal))
            .Select(tag => Regex.Match(tag, " path=\"([^\"]+)").Groups[1].Value)
            .Where(path => path.Length > 0)
            .Except(Named())
            .ShouldBeEmpty();
}
