using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.Sources;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Medium = Qingjian.Vocabulary.Medium;
using Monitor = Qingjian.Registry.Sources.Monitor;

namespace Qingjian.Tests.Insight.Models;

/// <summary>Enterprises whose name is also their id and that of their outlet, and hits on them as the night's checks would keep them.</summary>
internal static class SuspectCity
{
    public static Task Write<TDb>(this HostFixture host, IEnumerable<object> rows)
        where TDb : ModuleDb =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<TDb>();
            foreach (var entry in rows.Select(db.Add))
                if (entry.Entity is IStateful entity)
                    db.Note(
                        new AuditRecord("test.begin", "scene", entity.Id, "开始"),
                        null,
                        (Enum)entry.CurrentValues["State"]!,
                        null,
                        null,
                        null,
                        null,
                        declared: true
                    );
            await db.Commit(new AuditRecord("test.scene", "scene", "city", "布置场景"), default);
            return true;
        });

    public static Task Bureau(this HostFixture host, string city) =>
        host.Write<RegistryDb>([
            new Organisation
            {
                Id = city,
                Division = city,
                Kind = OrganisationKind.Bureau,
                Name = "市生态环境局",
                ShortName = "市局",
                DocumentPrefix = $"环{city}",
            },
        ]);

    public static Task Firms(this HostFixture host, string county, string industry, IEnumerable<string> names, double east = 108, bool monitored = true) =>
        host.Write<RegistryDb>(names.SelectMany(name => Firm(name, county, industry, east).Take(monitored ? 4 : 2)));

    public static Task Close(this HostFixture host, string firm) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            (await db.Set<Enterprise>().SingleAsync(each => each.Id == firm)).State = EnterpriseState.Closed;
            await db.Commit(new AuditRecord("test.close", "scene", firm, "关闭"), default);
            return true;
        });

    /// <summary>A hit of the last six hours, found now; the outlet is weighed as after each check.</summary>
    public static async Task<string> Hit(this HostFixture host, string firm, string code, decimal score = 1, bool weighed = true)
    {
        var id = await host.InScope(async services =>
        {
            var (db, now) = (services.GetRequiredService<MonitoringDb>(), host.Clock.GetUtcNow());
            var outlet = (await services.GetRequiredService<ISources>().FindOutlet(firm, default))!;
            var rule = services.GetRequiredService<Rulebook>().PatternsOn(BeijingTime.DayOf(now))!;
            var finding = new CheckFinding
            {
                Id = NewId.Make(),
                Code = code,
                Name = rule.Find(code)!.Name,
                Severity = rule.Find(code)!.Severity,
                EnterpriseId = firm,
                EnterpriseName = firm,
                Division = outlet.Division,
                OutletId = firm,
                OutletName = outlet.Name,
                Factor = "a34013",
                FactorName = "颗粒物",
                FromAt = now.AddHours(-6),
                ToAt = now,
                Score = score,
                Weight = rule.Find(code)!.Weight,
                Say = "连续6小时",
                RuleDigest = rule.Rule.Digest,
                FoundAt = now,
                LookedAt = now,
            };
            db.Add(finding);
            await db.Commit(new AuditRecord("test.find", "outlet", firm, "发现"), default);
            if (weighed)
                await services.GetRequiredService<RaiseSuspicions>().RaiseIfDue(outlet, default);
            return finding.Id;
        });
        await host.DeliverEvents();
        return id;
    }

    private static object[] Firm(string name, string county, string industry, double east) =>
        [
            new Enterprise
            {
                Id = name,
                Name = name,
                Division = county,
                Industry = industry,
                Longitude = east,
                Latitude = 34.5,
            },
            new Outlet
            {
                Id = name,
                EnterpriseId = name,
                Division = county,
                Code = "DA001",
                Name = "排气筒",
                Medium = Medium.Air,
            },
            new Monitor
            {
                Id = name,
                EnterpriseId = name,
                Division = county,
                Mn = NewId.Make()[^24..].ToUpperInvariant(),
                Name = "数采仪",
                SealedPassword = "",
                SystemType = "31",
            },
            new Binding
            {
                Id = name,
                MonitorId = name,
                OutletId = name,
            },
        ];
}
