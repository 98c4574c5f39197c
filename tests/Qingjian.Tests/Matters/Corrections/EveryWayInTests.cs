using System.Net;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Corrections;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Corrections;

/// <summary>A value gets the same verdict whether it is typed in, imported or put in by a correction.</summary>
[Trait("run", "quick")]
public sealed class EveryWayInTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly JsonSerializerOptions AsBrowser = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private delegate Task<bool> Way(Dictionary<string, string> values, string changed);

    [Fact]
    public async Task A_complaint()
    {
        using var it = await SlipScene.Set(host);
        var good = Values("channel=cityLine kind=smell division=611002 place=河滨路 text=有臭味 outerNumber=A1 receivedAt=2026-11-17T09:00:00+08:00");
        var stored = (await it.Lead.PostAsJsonAsync("/api/complaints", good).Done()).Id();
        var columns = Values("division=区县 place=地点 text=经过 outerNumber=工单编号 receivedAt=收到时间 outerDueAt=办理期限");
        Way form = Form(it.Lead, "/api/complaints"),
            import = Import(it.Lead, "complaints", columns);
        await Judge(
            good,
            [Correction(it.Lead, stored), Numbered(import), Numbered(form)],
            [
                .. Limit("place", 200),
                .. Limit("text", 4000),
                .. Limit("outerNumber", 60),
                ("text", "", false),
                ("division", "611021", true),
                ("division", "610102", false),
                ("receivedAt", "2024-11-17T09:00:00+08:00", true),
                ("receivedAt", "2026-11-18T10:05:00+08:00", true),
                ("receivedAt", "2026-11-18T11:00:00+08:00", false),
                ("outerDueAt", "2026-05-17T09:00:00+08:00", true),
                ("outerDueAt", "2026-05-16T09:00:00+08:00", false),
            ]
        );
        using var anybody = host.Stranger();
        var sent = Values("kind=smell division=611002 place=河滨路 text=有臭味");
        await Judge(sent, [Form(anybody, "/api/public/complaints")], [.. Limit("place", 200), .. Limit("text", 4000), ("text", "", false)]);

        static Way Numbered(Way way) => (values, changed) => way(changed == "outerNumber" ? values : new(values) { ["outerNumber"] = NewId.Make() }, changed);
    }

    [Fact]
    public async Task A_problem()
    {
        using var it = await SlipScene.Set(host);
        var good = Values("source=covert matter=料场未封闭 target=某工地 division=611002 place=河滨路 foundOn=2026-11-01");
        var stored = (await it.Lead.PostAsJsonAsync("/api/problems", new Dictionary<string, string>(good) { ["matter"] = "道路扬尘" }).Done()).Id();
        var import = Import(it.Lead, "problems", Values("matter=问题 target=对象 division=区县 place=地点 foundOn=发现日期"));
        await Judge(
            good,
            [Correction(it.Lead, stored), Distinct(import), Distinct(Form(it.Lead, "/api/problems"))],
            [
                .. Limit("matter", 2000),
                .. Limit("target", 200),
                .. Limit("place", 200),
                ("matter", "", false),
                ("target", "", false),
                ("division", "610102", false),
                ("foundOn", "2026-11-18", true),
                ("foundOn", "2026-11-19", false),
            ]
        );
        await Judge(good, [Distinct(import)], [("place", new string('字', 201), false)]);

        static Way Distinct(Way way) => (values, changed) => way(changed == "matter" ? values : new(values) { ["matter"] = NewId.Make() }, changed);
    }

    [Fact]
    public async Task A_clue()
    {
        using var it = await SlipScene.Set(host);
        var good = Values("sourceCode=dept_transfer foundAt=2026-11-17T09:00:00+08:00 target=某工地 division=611002 place=河滨路 element=air content=扬尘");
        var form = Form(it.Lead, "/api/clues", "sourceSubcode", "enterpriseId", "outletId", "fileIds");
        var stored = (await it.Lead.PostAsJsonAsync("/api/clues", Body(good, "sourceSubcode", "enterpriseId", "outletId", "fileIds")).Done()).Id();
        await Judge(
            good,
            [Correction(it.Lead, stored), form],
            [
                .. Limit("content", 4000),
                .. Limit("target", 200),
                .. Limit("place", 200),
                ("content", "", false),
                ("place", "", false),
                ("element", "weather", false),
                ("division", "610102", false),
                ("foundAt", "2026-11-18T10:00:00+08:00", true),
                ("foundAt", "2026-11-18T11:00:00+08:00", false),
            ]
        );
    }

    [Fact]
    public async Task A_task()
    {
        using var it = await SlipScene.Set(host);
        using var engineer = await host.Engineer();
        var closed = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("已经关闭的砖厂"))!;
        closed["state"] = "closed";
        var gone = (await engineer.PostAsJsonAsync("/api/sources", closed).Done()).Id();
        var good = Values($"enterpriseId={it.Wrong} element=air matter=治污设施");
        var correction = Correction(it.Lead, (await it.Lead.PostAsJsonAsync("/api/tasks", good).Done()).Id());
        await Judge(
            good,
            [
                (values, changed) => correction(new(values) { ["facts"] = values["matter"] }, changed == "matter" ? "facts" : changed),
                Form(it.Lead, "/api/tasks"),
            ],
            [.. Limit("matter", 4000), ("matter", "", false), ("element", "weather", false), ("enterpriseId", it.Right, true), ("enterpriseId", gone, false)]
        );
    }

    [Fact]
    public async Task A_source()
    {
        using var engineer = await host.Engineer();
        var stored = (await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("要修改的水泥厂")).Done()).Id();
        var import = Import(engineer, "enterprises", Values("name=企业名称 code=统一社会信用代码 division=区划代码 industry=行业代码 address=地址 note=备注"));
        await Judge(
            Values("name=新登记的水泥厂 division=611002 industry=3011 address=河滨路 note=新建"),
            [
                (values, changed) => import(new(values) { ["code"] = RegistryHosts.NextCreditCode() }, changed),
                (values, _) => IsTaken(engineer.PostAsJsonAsync("/api/sources", Filled(values, 0))),
                async (values, _) =>
                {
                    var version = (await engineer.Read($"/api/sources/{stored}")).GetProperty("version").GetInt64();
                    return await IsTaken(engineer.PutAsJsonAsync($"/api/sources/{stored}", Filled(values, version)));
                },
            ],
            [
                .. Limit("name", 100),
                .. Limit("address", 200),
                .. Limit("note", 1000),
                ("name", "厂", false),
                ("division", "610102", false),
                ("industry", "9999", false),
            ]
        );

        static JsonNode Filled(Dictionary<string, string> values, long version)
        {
            var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise("", RegistryHosts.NextCreditCode()))!;
            form["version"] = version;
            foreach (var (key, value) in values)
                form[key] = value;
            return form;
        }
    }

    [Fact]
    public async Task A_rule_that_was_broken_all_along_bars_only_a_correction_of_its_field()
    {
        using var it = await SlipScene.Set(host);
        var stored = await host.Bear(ProblemStateMachine.Table, ProblemState.Assigned, bare =>
            bare.With(nameof(bare.FoundOn), new DateOnly(2026, 11, 10)).With(nameof(bare.MendBy), new DateOnly(2026, 11, 1))
        );

        await it.Lead.Preview(stored.Id, ("place", "河滨路")).Done();
        (await it.Lead.Preview(stored.Id, ("mendBy", "2026-11-09")).Code()).ShouldBe("problem-due");
        await it.Lead.Preview(stored.Id, ("mendBy", "2026-11-10")).Done();
    }

    [Fact]
    public void Every_corrected_field_is_declared_on_its_entity_and_no_entity_is_a_form()
    {
        // Reading the rules of a kind fails for a property without [Asks], and so does reading a request that refers to one.
        foreach (var kind in host.Services.GetServices<ICorrectionKind>())
            kind.GetType().GetProperty("Rules")!.GetValue(kind).ShouldNotBeNull();
        var entities = host.Services.GetServices<IStateMachine>().Select(stateMachine => stateMachine.GetType().GetGenericArguments()[0]).ToList();
        entities.SelectMany(FormFields.ListFields).ShouldBeEmpty();
        entities
            .Select(type => type.Assembly)
            .Distinct()
            .SelectMany(each => each.GetTypes())
            .SelectMany(FormFields.ListFields)
            .ShouldAllBe(field => field.Asks.Label != "");
    }

    private static async Task Judge(Dictionary<string, string> good, Way[] ways, (string Key, string Value, bool Taken)[] trials)
    {
        var wrong = new List<string>();
        foreach (var (key, value, taken) in trials)
        foreach (var (at, way) in ways.Index())
            if (await way(new(good) { [key] = value }, key) != taken)
                wrong.Add($"way {at} {(taken ? "refuses" : "takes")} {key} = {(value.Length > 40 ? $"{value.Length} characters" : value)}");
        wrong.ShouldBeEmpty();
    }

    private static (string, string, bool)[] Limit(string key, int max) => [(key, new string('字', max), true), (key, new string('字', max + 1), false)];

    private static Dictionary<string, string> Values(string pairs) =>
        pairs.Split(' ').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    private static Dictionary<string, string?> Body(Dictionary<string, string> values, params string[] nulls) =>
        values.Keys.Concat(nulls).ToDictionary(key => key, values.GetValueOrDefault);

    private static Way Form(HttpClient who, string path, params string[] nulls) =>
        (values, _) => IsTaken(who.PostAsJsonAsync(path, Body(values, nulls), AsBrowser));

    private static Way Correction(HttpClient who, string id) => (values, changed) => IsTaken(who.Preview(id, (changed, values[changed])));

    private static Way Import(HttpClient who, string kind, Dictionary<string, string> columns) =>
        async (values, _) =>
        {
            var cells = columns
                .Keys.Select(key => values.GetValueOrDefault(key, ""))
                .Select(text => text.EndsWith("+08:00", StringComparison.Ordinal) ? text[..16].Replace('T', ' ') : text);
            return Lists.Faults(await Lists.AsPage(who, kind, $"{string.Join(',', columns.Values)}\n{string.Join(',', cells)}")).Count == 0;
        };

    private static async Task<bool> IsTaken(Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        if (!answer.IsSuccessStatusCode)
            answer.StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity, await answer.Content.ReadAsStringAsync());
        return answer.IsSuccessStatusCode;
    }
}
