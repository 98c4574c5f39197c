using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Staff.Equipment;

/// <summary>Organisations, devices and records for the tests of equipment.</summary>
internal static class EquipmentScene
{
    /// <summary>An organisation with people on post, and one more who has left. The id of its first person is its own and a nought.</summary>
    public static Task<string> Unit(this HostFixture host, string name, string division, OrganisationKind kind, int people) =>
        host.InScope(async scope =>
        {
            var (db, id) = (scope.GetRequiredService<RegistryDb>(), NewId.Make());
            db.Add(
                new Organisation
                {
                    Id = id,
                    Division = division,
                    Kind = kind,
                    Name = $"演示{name}",
                    ShortName = name,
                }
            );
            await db.Commit(new AuditRecord("test.unit", "organisation", id, "测试"), default);
            db.AddRange(
                Enumerable
                    .Range(0, people + 1)
                    .Select(at => new Person
                    {
                        Id = $"{id}{at}",
                        Division = division,
                        OrganisationId = id,
                        Name = $"王{at}",
                        LeftOn = at == people ? new DateOnly(2025, 12, 31) : null,
                    })
            );
            await db.Commit(new AuditRecord("test.people", "organisation", id, "测试"), default);
            return id;
        });

    /// <returns>Its address.</returns>
    public static async Task<string> Device(this HttpClient keeper, object request) =>
        $"/api/equipment/{(await keeper.PostAsJsonAsync("/api/equipment", request).Done()).Id()}";

    public static Task<HttpResponseMessage> Calibrate(
        this HttpClient keeper,
        string device,
        string certificate,
        string on,
        string until,
        string? file = null
    ) =>
        keeper.Take(
            device,
            "calibrate",
            new
            {
                certificate,
                body = "市计量所",
                on,
                until,
                fileIds = file is null ? [] : new[] { file },
            }
        );

    public static async Task<string> Stored(this HttpClient who, string name, byte[] bytes)
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(bytes), "file", name } };
        return (await who.PostAsync("/api/files", form).Done()).Id();
    }

    public static long? Figure(this JsonElement row, string field) => row.GetProperty(field) is { ValueKind: JsonValueKind.Number } n ? n.GetInt64() : null;

    public static Task<string> SealedRecord(this HostFixture host, string division, params Measurement[] values) =>
        host.InScope(async scope =>
        {
            var record = new Inspection
            {
                Id = NewId.Make(),
                Number = NewId.Make(),
                TaskId = NewId.Make(),
                ThreadId = NewId.Make(),
                Target = "演示砖厂",
                Division = division,
                State = InspectionState.Sealed,
                Crew = [],
                LeadPersonId = "a",
                SecondPersonId = "b",
                StartedAt = values[0].At,
                Content = new RecordContent { Measurements = values },
            };
            var workflow = scope.GetRequiredService<Workflow<Inspection>>();
            await workflow.Commit(record, workflow.BeginCreate(record, "test", "测试", default));
            return record.Id;
        });
}
