using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient.Contract;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Staff.Equipment;

namespace Qingjian.Tests.Ambient.Laboratories;

/// <summary>Stations, sites and bottles for the tests of laboratories and their appraisal.</summary>
internal static class LaboratoryScene
{
    public const string Nessler = "纳氏试剂分光光度法 HJ 535-2009";

    /// <returns>The address of what began.</returns>
    public static async Task<string> Open(this HttpClient who, string list, object form) => $"{list}/{(await who.PostAsJsonAsync(list, form).Done()).Id()}";

    public static string Last(this string address) => address[(address.LastIndexOf('/') + 1)..];

    public static async Task<JsonElement> Thing(this HttpClient who, string address) => (await who.Read(address)).GetProperty("thing");

    /// <summary>Some fields of each element of a list, as one text each; what is null reads as a dash.</summary>
    public static List<string> Lines(this JsonElement answer, string list, params string[] fields) =>
        [
            .. answer
                .GetProperty(list)
                .EnumerateArray()
                .Select(row =>
                    string.Join(
                        ' ',
                        fields
                            .Select(row.GetProperty)
                            .Select(value =>
                                value.ValueKind switch
                                {
                                    JsonValueKind.Null => "-",
                                    JsonValueKind.Number => $"{value.GetDouble()}",
                                    _ => $"{value}",
                                }
                            )
                    )
                ),
        ];

    /// <summary>A station of two people that is accredited for ammonia.</summary>
    public static async Task<string> Station(this HostFixture host, HttpClient engineer, string name, string division)
    {
        var organisationId = await host.Unit(name, division, OrganisationKind.Station, 2);
        await engineer.Open("/api/laboratories", new { organisationId });
        await engineer.Accredit(organisationId, "氨氮", Nessler, "2029-12-31").Done();
        return organisationId;
    }

    public static Task<HttpResponseMessage> Accredit(this HttpClient engineer, string station, string name, string method, string validUntil) =>
        engineer.PostAsJsonAsync(
            $"/api/laboratories/{station}/items",
            new
            {
                matrix = "water",
                name,
                method,
                validUntil,
                unit = "mg/l",
                detectionLimit = 0.025m,
            }
        );

    public static async Task<string> Section(this HttpClient engineer, string code, string division, string level = "county") =>
        (
            await engineer.Open(
                "/api/sites",
                new
                {
                    code,
                    name = $"断面{code}",
                    kind = "water",
                    level,
                    division,
                    longitude = 109.9,
                    latitude = 33.9,
                }
            )
        ).Last();

    public static Task<List<string>> ManualValues(this HostFixture host, string site) =>
        host.InScope(async all =>
            (await all.GetRequiredService<ISites>().Readings([site], SitePeriod.Sample, DateTimeOffset.UnixEpoch, host.Clock.GetUtcNow(), default))
                .SelectMany(reading => reading.Values.Select(value => $"{value.Key} {(double)value.Value}"))
                .Order(StringComparer.Ordinal)
                .ToList()
        );

    public static Task<FieldSample> Bottle(this HostFixture host, string division) =>
        host.InScope(async all =>
        {
            var bottle = new FieldSample
            {
                Id = NewId.Make(),
                Division = division,
                InspectionId = NewId.Make(),
                InspectionNumber = "1号",
                Target = "演示造纸厂",
                Bottle = "P0042",
                Seal = "F7",
                Point = "总排口",
                Factors = "氨氮",
                TakenAt = host.Clock.GetUtcNow().AddHours(-3),
                TakenBy = "秦雪峰",
                OfficerIds = [],
                Holder = "秦雪峰",
            };
            var workflow = all.GetRequiredService<Workflow<FieldSample>>();
            await workflow.Commit(bottle, workflow.BeginCreate(bottle, "test", "测试", default));
            return bottle;
        });
}
