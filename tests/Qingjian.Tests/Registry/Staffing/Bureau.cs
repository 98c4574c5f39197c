using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Registry.Staffing;

/// <summary>A city with a bureau, one branch and its security administrator. Each test takes a city of its own.</summary>
internal sealed record Bureau(HostFixture Host, HttpClient Security, string City, string County, string BranchId)
{
    public const string Sheet = "/api/people-sheet",
        Import = "/api/imports/people",
        Heads = "姓名,单位,职务,岗位,执法证号,有效期至,登录名,法律职业资格证号";

    public static async Task<Bureau> Of(HostFixture host, string city, string county, int year = 2026)
    {
        host.Clock.SetBeijing(year, 11, 18);
        var security = await host.As(Role.SecurityAdministrator, city, name: "安若文");
        await Unit("某市生态环境局", "市局", "bureau", city);
        return new(host, security, city, county, await Unit("某市生态环境局城关区分局", "城关分局", "branch", county));

        async Task<string> Unit(string name, string shortName, string kind, string division) =>
            (
                await security
                    .PostAsJsonAsync(
                        "/api/organisations",
                        new
                        {
                            name,
                            shortName,
                            kind,
                            division,
                            closed = false,
                            version = 0,
                        }
                    )
                    .Done()
            ).Id();
    }

    /// <summary>The five of the branch, in the words of a bureau.</summary>
    public string[] Five(string secondUntil = "2029-06-30") =>
        [
            "高志远,城关分局,分局长,分局长,,,,",
            "杜明辉,城关分局,大队长,大队长、案件审查,,,,",
            $"贺强,城关分局,科员,执法人员、监控中心,{County}001,2024-07-01至2029-06-30,,",
            $"田　甜,城关分局,科员,执法人员,{County}002,{secondUntil},,",
            "叶青,城关分局,法制员,法制员,,,,A20156401000123",
        ];

    public static MultipartFormDataContent File(params IEnumerable<string> lines) =>
        new() { { new ByteArrayContent(Encoding.UTF8.GetBytes(string.Join("\r\n", lines))), "file", "名单.csv" } };

    /// <summary>The sheet as its page shows it afterwards.</summary>
    public async Task<JsonElement> Upload(params IEnumerable<string> rows)
    {
        await Security.PostAsync(Import, File([Heads, .. rows])).Done();
        return await Security.Read(Sheet);
    }

    public static string Batch(JsonElement sheet) => $"/api/imports/batches/{sheet.Text("batchId")}";

    public Task<JsonElement> Take(JsonElement sheet) => Security.PostAsync($"{Batch(sheet)}/take", null).Done();

    public async Task<(int Removed, int Restored, int Kept)> Undo(JsonElement sheet)
    {
        var sum = await Security.PostAsJsonAsync($"{Batch(sheet)}/undo", new { reason = "传错了名单" }).Done();
        return (sum.GetProperty("removed").GetInt32(), sum.GetProperty("restored").GetInt32(), sum.GetProperty("kept").GetInt32());
    }

    public Task<HttpResponseMessage> Put(JsonElement sheet, IEnumerable<object> rows) =>
        Security.PostAsJsonAsync(
            $"{Import}/rows",
            new
            {
                batchId = sheet.GetProperty("batchId"),
                version = sheet.GetProperty("version"),
                rows,
            }
        );

    /// <summary>Corrects one cell of each of these rows.</summary>
    public async Task<JsonElement> Correct(JsonElement sheet, string column, string value, params int[] numbers)
    {
        var at = sheet.GetProperty("columns").EnumerateArray().Select(title => title.GetString()).ToList().IndexOf(column);
        var rows =
            from row in sheet.GetProperty("rows").EnumerateArray()
            let number = row.GetProperty("number").GetInt32()
            select new
            {
                number,
                cells = row.GetProperty("cells").EnumerateArray().Select((cell, i) => i == at && numbers.Contains(number) ? value : cell.GetString()),
            };
        await Put(sheet, rows).Done();
        return await Security.Read(Sheet);
    }

    /// <summary>Remarks of one weight on a row of the file, in one text.</summary>
    public static string Said(JsonElement sheet, int number, string kind) =>
        string.Concat(
            from row in sheet.GetProperty("rows").EnumerateArray()
            where row.GetProperty("number").GetInt32() == number
            from remark in row.GetProperty("remarks").EnumerateArray()
            where remark.Text("kind") == kind
            select remark.Text("message")
        );

    public static JsonElement Branch(JsonElement sheet, string when = "after") =>
        sheet.GetProperty(when).EnumerateArray().Single(unit => unit.Text("shortName") == "城关分局");

    public static JsonElement Part(JsonElement unit, string part) => unit.GetProperty("parts").EnumerateArray().Single(each => each.Text("part") == part);

    public async Task<string> Person(string name) => (await Security.Read($"/api/people?q={Uri.EscapeDataString(name)}")).Each("items", "id").Single();

    public static Task<HttpResponseMessage> SignIn(HttpClient browser, JsonElement slip) =>
        browser.PostAsJsonAsync("/api/session", new { name = slip.Text("userName"), password = slip.Text("password") });

    /// <summary>The browser of somebody who has used his slip and chosen a password.</summary>
    public async Task<HttpClient> Enter(JsonElement slip)
    {
        var browser = Host.Anonymous();
        await SignIn(browser, slip).Done();
        await browser.PostAsJsonAsync("/api/session/password", new { current = slip.Text("password"), password = "Kestrel-Marble-7041" }).Done();
        return browser;
    }
}
