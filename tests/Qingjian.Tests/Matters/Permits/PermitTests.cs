using System.Text.Json;
using Qingjian.Matters.Permits;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Entries;
using Qingjian.Tests.Registry.Imports;
using Xunit;

namespace Qingjian.Tests.Matters.Permits;

[Drives(typeof(AnswerDues), typeof(AnswerPermitQuestions), typeof(EnterPermitReport), typeof(PermitVisits), typeof(TakeBackPermitNotes))]
public abstract partial class PermitTests(HostFixture host)
{
    private static Task<HttpResponseMessage> Post(HttpClient who, string path, object body) => who.PostAsJsonAsync($"/api/permit-{path}", body);

    // As a page asks, which may be given a kept answer.
    private static async Task<List<JsonElement>> Rows(HttpClient who, string list)
    {
        return [.. (await who.GetAsync($"/api/permit-{list}").Done()).GetProperty("items").EnumerateArray()];
    }

    private static Task<string> Permit(HttpClient desk, string id, string issued = "2023-07-01", string until = "2028-06-30") =>
        desk.Enter(
            id,
            "permit",
            new
            {
                number = $"{RegistryHosts.NextCreditCode()}001P",
                level = "重点管理",
                issued,
                valid_to = until,
                conditions = "料场应当封闭。",
            }
        );

    private static async Task<string> Holder(HttpClient desk, string name, string issued = "2023-07-01")
    {
        var id = await desk.NewEnterprise(name);
        await Permit(desk, id, issued);
        await ImportSamples.Import(desk, "outlets", $"企业,排放口编号,排放口名称,介质,监测因子\n{name},DA001,窑尾,废气,二氧化硫");
        return id;
    }
}

[Trait("run", "full")]
public sealed class PermitsOnSqlite(SqliteHost host) : PermitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PermitsOnPostgres(PostgresHost host) : PermitTests(host), IClassFixture<PostgresHost>;
