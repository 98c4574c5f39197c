using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Rivers;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry;
using Qingjian.Vocabulary;
using Monitor = Qingjian.Registry.Sources.Monitor;

namespace Qingjian.Tests.Ambient.Tracing;

/// <summary>Sites and sources around one place on one day. Hours count from its midnight; the clock stands at its end.</summary>
internal sealed class TracingScene
{
    private const double Degree = 111_195;

    public TracingScene(HostFixture host, DateTime day, Coordinates middle, string division)
    {
        (Host, Day, Middle, Division) = (host, day, middle, division);
        host.Clock.Set(At(23));
    }

    public HostFixture Host { get; }
    public DateTime Day { get; }
    public Coordinates Middle { get; }
    public string Division { get; }

    public DateTimeOffset At(int hour) => BeijingTime.InstantOf(Day.AddHours(hour));

    /// <summary>So many metres from the middle, in a direction from north.</summary>
    public Coordinates Towards(double degrees, double metres) =>
        new(
            Middle.Longitude + metres * Math.Sin(double.DegreesToRadians(degrees)) / Degree / Math.Cos(double.DegreesToRadians(Middle.Latitude)),
            Middle.Latitude + metres * Math.Cos(double.DegreesToRadians(degrees)) / Degree
        );

    /// <summary>A site in the middle, with the hours of the day before and of this one.</summary>
    public async Task<string> Site(string name, string kind, Func<int, Dictionary<string, double>> values, int until = 23)
    {
        using var engineer = await Host.Engineer();
        var site = new
        {
            code = NewId.Make()[..8],
            name,
            kind,
            level = "city",
            division = Division,
            Middle.Longitude,
            Middle.Latitude,
        };
        var id = (await engineer.PostAsJsonAsync("/api/sites", site).Done()).Id();
        await Send(id, -24, until, values);
        return id;
    }

    public async Task Send(string site, int first, int until, Func<int, Dictionary<string, double>> values)
    {
        using var engineer = await Host.Engineer();
        var rows = Enumerable.Range(first, until - first).Select(hour => new { at = At(hour), values = values(hour) });
        await engineer.PostAsJsonAsync($"/api/sites/{site}/values", new { rows }).Done();
    }

    /// <summary>An enterprise with one outlet, of water where the factor is one; with a logger where it has values.</summary>
    public async Task<string> Plant(string name, Coordinates place, string factor, Func<int, double>? value = null, string? division = null)
    {
        var (firm, outlet, mn) = (NewId.Make(), NewId.Make(), NewId.Make()[..24].ToUpperInvariant());
        var (area, medium) = (division ?? Division, factor[0] == 'w' ? Medium.Water : Medium.Air);
        await Keep<RegistryDb>(
            new Enterprise
            {
                Id = firm,
                Name = name,
                Division = area,
                Industry = "3011",
                Longitude = place.Longitude,
                Latitude = place.Latitude,
            },
            new Outlet
            {
                Id = outlet,
                EnterpriseId = firm,
                Division = area,
                Code = "DA001",
                Name = "总排口",
                Medium = medium,
            }
        );
        if (value is null)
            return firm;
        await Keep<RegistryDb>(
            new Monitor
            {
                Id = mn,
                EnterpriseId = firm,
                Division = area,
                Mn = mn,
                Name = "数采仪",
                SealedPassword = Host.Services.GetRequiredService<SecretBox>().Seal("123456"),
                Medium = medium,
                SystemType = "31",
            },
            new Binding
            {
                Id = NewId.Make(),
                MonitorId = mn,
                OutletId = outlet,
                From = new(2018, 1, 1),
            }
        );
        await Host.Services.GetRequiredService<IStations>().Reload(default);
        var logger = new SupervisionScene
        {
            Host = Host,
            EnterpriseId = firm,
            OutletId = outlet,
            Mn = mn,
        };
        for (var hour = -16; hour < 16; hour++)
            logger.Store(PeriodKind.Hour, Day.AddHours(hour), $"{factor}:Avg={value(hour)}");
        return firm;
    }

    /// <summary>A river that flows from the north through the middle.</summary>
    public Task River() =>
        Keep<RegistryDb>(
            new RiverReach
            {
                Id = NewId.Make(),
                Code = NewId.Make(),
                Line =
                [
                    [Middle.Longitude, Middle.Latitude + 0.2],
                    [Middle.Longitude, Middle.Latitude - 0.2],
                ],
            }
        );

    /// <summary>The meters of an enterprise found its treatment off in an hour.</summary>
    public Task TreatmentOff(string firm, string name, int hour) =>
        Keep<MonitoringDb>(
            new MeterPoint
            {
                Id = firm,
                EnterpriseId = firm,
                EnterpriseName = name,
                Division = Division,
                Name = "磨",
                Kind = MeterKind.Production,
                RatedKw = 100,
                Mn = firm,
                Code = "d10001",
            },
            new MeterLinkage
            {
                Id = firm,
                EnterpriseId = firm,
                EnterpriseName = name,
                Division = Division,
                Name = "磨与脱硫",
            },
            new LinkageViolation
            {
                Id = firm,
                LinkageId = firm,
                LinkageName = "磨与脱硫",
                EnterpriseId = firm,
                EnterpriseName = name,
                Division = Division,
                FromAt = At(hour),
                ToAt = At(hour + 1),
                Say = "脱硫设施未同步运行",
                Rule = "",
            }
        );

    /// <summary>Two officers go where a task sends them, and seal their record.</summary>
    /// <returns>The cause as the phone had it.</returns>
    public async Task<JsonElement> Visit(MattersScene bureau, string task, bool found)
    {
        using var lead = await bureau.Lead();
        using var wang = await bureau.Officer(bureau.Wang, "王执法");
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = bureau.Wang, second = bureau.Li }).Done();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        var job = All(await wang.GetAsync("/api/field/pack").Done(), "tasks").Single(each => each.Id() == task);
        var record = await bureau.Arrived(wang, task);
        await bureau.Filled(wang, record, found);
        await bureau.Seal(wang, record).Done();
        await Host.DeliverEvents();
        return job.GetProperty("cause");
    }

    public static List<JsonElement> All(JsonElement holder, string list) => [.. holder.GetProperty(list).EnumerateArray()];

    private Task<bool> Keep<TDb>(params object[] rows)
        where TDb : ModuleDb =>
        Host.InScope(async services =>
        {
            var db = services.GetRequiredService<TDb>();
            db.AddRange(rows);
            await db.Commit(new AuditRecord("test.scene", "scene", NewId.Make(), "布置场景"), default);
            return true;
        });
}
