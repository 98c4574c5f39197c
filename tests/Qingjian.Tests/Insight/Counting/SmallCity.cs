using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Matters;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Emergencies;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Devices.Meters;
using Qingjian.Monitoring.Devices.Samplers;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Entries;
using Qingjian.Registry.People;
using Qingjian.Registry.Sources;
using Qingjian.Staff;
using Qingjian.Staff.Agencies.ModelUnits;
using Qingjian.Staff.Careers;
using Qingjian.Staff.Careers.Uniforms;
using Qingjian.Staff.Equipment;
using Qingjian.Staff.Qualifying;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;

namespace Qingjian.Tests.Insight.Counting;

/// <summary>Few enough raw rows to be counted by hand, on 18 December 2026: of each kind one that counts, and one that must not.</summary>
internal static class SmallCity
{
    public const string Code = "610400";
    private const string County = "610402";
    private const string Township = "610402001";

    public static Task Build(HostFixture host) =>
        host.InScope(async services =>
        {
            if (await services.GetRequiredService<RegistryDb>().Organisations.AnyAsync(unit => unit.Id == "支队"))
                return false;
            await Write<RegistryDb>(Registered());
            await Write<StaffDb>(OfStaff());
            await Write<MonitoringDb>(Monitored());
            await Write<MattersDb>(Done());
            await services.GetRequiredService<KeepTallies>().Run(default);
            return true;

            Task Write<TDb>(IEnumerable<object> rows)
                where TDb : ModuleDb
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
                return db.Commit(new AuditRecord("test.scene", "scene", Code, "布置场景"), default);
            }
        });

    private static IEnumerable<object> Registered()
    {
        foreach (
            var (name, division, kind) in new[]
            {
                ("支队", Code, OrganisationKind.Team),
                ("分局", County, OrganisationKind.Branch),
                ("镇队", Township, OrganisationKind.Team),
            }
        )
            yield return new Organisation
            {
                Id = name,
                Division = division,
                Kind = kind,
                Name = name,
                ShortName = name,
                DocumentPrefix = name,
            };
        foreach (
            var (name, unit, division, until) in new[]
            {
                ("甲", "支队", Code, "2028-01-01"),
                ("乙", "分局", County, "2026-12-25"),
                ("丙", "支队", Code, "2028-01-01"),
                ("丁", "镇队", Township, "2028-01-01"),
                ("戊", "支队", Code, "2026-01-01"),
            }
        )
        {
            yield return new Person
            {
                Id = name,
                Division = division,
                OrganisationId = unit,
                Name = name,
            };
            yield return new Certificate
            {
                Id = name,
                PersonId = name,
                Number = name,
                Issuer = "司法厅",
                Area = Code,
                ValidFrom = new(2023, 1, 1),
                ValidTo = Day(until),
            };
        }
        foreach (
            var (name, industry, state) in new[]
            {
                ("水泥厂", "3011", EnterpriseState.Operating),
                ("造纸厂", "2221", EnterpriseState.Operating),
                ("砖厂", "3031", EnterpriseState.Operating),
                ("关了的厂", "3011", EnterpriseState.Closed),
            }
        )
            yield return new Enterprise
            {
                Id = name,
                Name = name,
                Division = County,
                Industry = industry,
                State = state,
                Tags = ["重点排污单位"],
            };
        foreach (
            var (firm, kind) in new[] { ("水泥厂", "risk"), ("水泥厂", "emergency-plan"), ("造纸厂", "risk"), ("砖厂", "emergency-plan"), ("关了的厂", "risk") }
        )
            yield return new Entry
            {
                Id = firm + kind,
                EnterpriseId = firm,
                Division = County,
                Kind = kind,
                Name = kind,
                Origin = "bureau",
                Answers = new Dictionary<string, string>(),
                By = "",
            };
    }

    private static IEnumerable<object> OfStaff()
    {
        yield return new StaffFile { Id = "戊", Work = StaffWork.Enforcement };
        yield return new CareerNote
        {
            Id = "丙",
            PersonId = "丙",
            Kind = CareerNoteKind.Lent,
            Title = "省厅",
            Detail = "",
            FirstDay = new(2026, 1, 1),
        };
        foreach (var person in new[] { "甲", "丙", "戊" })
            yield return new UniformIssue
            {
                Id = person,
                PersonId = person,
                Garment = "cap",
                Name = "帽",
                Unit = "顶",
                Size = "",
            };
        foreach (
            var (day, kind, withdrawn) in new[]
            {
                ("2026-01-01", QualificationKind.PostTraining, null),
                ("2025-12-31", QualificationKind.PostTraining, null),
                ("2026-02-01", QualificationKind.Skill, null),
                ("2026-03-01", QualificationKind.PostTraining, "登记有误"),
            }
        )
            yield return new Qualification
            {
                Id = day,
                Division = Code,
                PersonId = "甲",
                PersonName = "甲",
                Kind = kind,
                Title = "培训",
                Number = day,
                Issuer = "省厅",
                ValidFrom = Day(day),
                WithdrawnFor = withdrawn,
            };
        foreach (var (unit, division, withdrawn) in new (string, string, DateOnly?)[] { ("支队", Code, null), ("分局", County, new(2026, 6, 1)) })
            yield return new ModelUnitReview
            {
                Id = unit,
                Division = division,
                OrganisationId = unit,
                OrganisationName = unit,
                ReviewedIn = Code,
                ApplicantId = "甲",
                Statement = "",
                Lines = [],
                AcceptedOn = new(2026, 1, 1),
                WithdrawnOn = withdrawn,
                State = withdrawn is null ? ModelUnitState.Accepted : ModelUnitState.Withdrawn,
            };
        foreach (var car in new[] { "一号车", "二号车" })
            yield return new Device
            {
                Id = car,
                Division = Code,
                OrganisationId = "支队",
                OrganisationName = "支队",
                Number = car,
                LabelCode = car,
                KindCode = "B01",
                KindName = "车",
                ModelId = "车",
                ModelName = "车",
            };
    }

    private static IEnumerable<object> Monitored()
    {
        foreach (
            var (day, valid, replaced) in new[] { ("2026-01-01", 24, false), ("2026-02-28", 22, false), ("2026-02-28", 3, true), ("2025-12-31", 0, false) }
        )
            yield return new DayTransmission
            {
                Id = $"{day}-{valid}",
                Day = Day(day),
                OutletId = "口",
                EnterpriseId = "水泥厂",
                Division = County,
                Mn = "MN",
                Due = 24,
                Received = 24,
                Valid = valid,
                Cells = "",
                Rule = "",
                Why = "",
                SupersededAt = replaced ? At(day) : null,
            };
        foreach (var (firm, day) in new[] { ("水泥厂", "2026-03-01"), ("砖厂", "2025-12-31"), ("砖厂", "2026-03-01") })
            yield return new MeterPoint
            {
                Id = firm + day,
                EnterpriseId = firm,
                EnterpriseName = firm,
                Division = County,
                Name = day,
                Kind = MeterKind.Total,
                Mn = firm,
                Code = day,
                CreatedAt = At(day),
            };
        foreach (var firm in new[] { "水泥厂", "造纸厂" })
            yield return new Sampler
            {
                Id = firm,
                EnterpriseId = firm,
                EnterpriseName = firm,
                Division = County,
                OutletId = firm,
                OutletName = "口",
                Mn = firm,
                Name = "采样器",
                CreatedAt = At("2026-04-01"),
            };
    }

    private static IEnumerable<object> Done()
    {
        yield return new Draw
        {
            Id = "抽查",
            Number = "抽查",
            Agency = "市局",
            Division = Code,
            Quotas = [],
            PoolDigest = "",
            SecretDigest = "",
            PreparedBy = "",
            ValueName = "",
            State = DrawState.Published,
        };
        foreach (var (firm, day, draw) in new[] { ("水泥厂", "2026-10-01", "抽查"), ("造纸厂", "2026-09-30", "抽查"), ("砖厂", "2026-10-02", null) })
            yield return new FieldTask
            {
                Id = firm,
                Number = firm,
                ThreadId = firm,
                Title = firm,
                Facts = "",
                Element = "air",
                EnterpriseId = firm,
                Target = firm,
                Division = County,
                Place = "",
                InitiatedBy = "",
                InitiatedByName = "",
                DrawId = draw,
                FeedbackAt = At(day),
            };
        foreach (
            var (id, person, state) in new[] { ("一", "甲", NotebookState.Filed), ("二", "丙", NotebookState.Filed), ("三", "乙", NotebookState.SetAside) }
        )
            yield return new Notebook
            {
                Id = id,
                Division = County,
                TaskId = "水泥厂",
                Target = "水泥厂",
                PhoneId = id,
                PersonId = person,
                PersonName = person,
                Sent = new("水泥厂", [], default, null, null),
                WrappedKey = "",
                Head = "",
                CompleteAt = At("2026-10-01"),
                State = state,
            };
        foreach (
            var (id, drill, state, assessment) in new[]
            {
                ("评估了的", false, EmergencyState.Reviewed, "12万元"),
                ("没评估的", false, EmergencyState.Reviewed, null),
                ("演练", true, EmergencyState.Reviewed, null),
                ("没完的", false, EmergencyState.Over, null),
            }
        )
            yield return new Emergency
            {
                Id = id,
                Division = County,
                Title = id,
                Drill = drill,
                Place = "",
                Matter = "",
                HappenedAt = At("2026-05-01"),
                ReportedBy = "",
                State = state,
                Assessment = assessment,
            };
    }

    private static DateOnly Day(string day) => DateOnly.ParseExact(day, "O");

    private static DateTimeOffset At(string day) => BeijingTime.StartOf(Day(day));
}
