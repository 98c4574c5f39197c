using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Simulator.Loggers;
using Qingjian.Simulator.Plants;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

public abstract partial class Edition2025Tests
{
    private static string HardwareOf(string number) => $"i23005-Info={number};i23006-Info=BFEBFBFF;i23007-Info=02-00-00-00-00-01;i23008-Info=02-00-00-00-00-02";

    private static Task<JsonElement> Applied(HttpClient engineer, string number, string state) => Row(engineer, $"/api/logger-enrolments?q={number}", state);

    private static string PathOf(JsonElement row) => $"/api/logger-enrolments/{row.Id()}";

    [Fact]
    public async Task The_import_of_loggers_takes_the_proposed_MN_from_the_exported_requests()
    {
        using var engineer = await host.Engineer();
        using var logger = new Logger2025(host, "");
        logger.Exchange(1001, HardwareOf("SNE9"), 9013);
        using var export = Qingjian.Tests.Registry.Imports.Lists.Form(
            await engineer.GetByteArrayAsync("/api/logger-enrolments/export?format=csv"),
            "入网申请.csv"
        );
        await engineer.Take(PathOf(await Applied(engineer, "SNE9", "waiting")), "refuse", new { reason = "来历不明的设备" }).Done();
        var headings = (await engineer.PostAsync("/api/imports/monitors/columns", export).Done()).GetProperty("headings").EnumerateArray();
        headings.Single(each => each.GetProperty("column").GetString() == "设备标识MN").Text("title").ShouldBe("平台生成的MN");
    }

    [Theory]
    [InlineData("SNA1", "answers with its MN")]
    [InlineData("SNA2", "answers without")]
    [InlineData("SNA3", "only reports")]
    public async Task A_logger_without_MN_gets_one_when_an_engineer_agrees(string number, string habit)
    {
        host.AnswerCommandsWithin(TimeSpan.FromMinutes(2));
        using var engineer = await host.Engineer();
        using var logger = new Logger2025(host, "");
        logger.Exchange(1001, HardwareOf(number), 9013);
        logger.Exchange(1001, HardwareOf(number), 9013);
        var row = (await engineer.Read($"/api/logger-enrolments?q={number}")).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (await engineer.Box("todo")).ShouldContain(row.Id());
        (await engineer.Take(PathOf(row), "assign", new { }).Code()).ShouldBe("enrolment-unregistered");

        var mn = (await host.NewMonitor(engineer, mn: row.Text("proposedMn"))).Mn;
        await engineer.Take(PathOf(row), "assign", new { }).Done();
        var qn = logger.Receive($"ST=31;CN=1002;PW=123456;MN={mn};Flag=9;CP=&&i23005-Info={number}&&");
        logger.Mn = habit == "answers without" ? "" : mn;
        if (habit == "only reports")
            logger.Report(null);
        else
            logger.Execute(qn);
        (await Applied(engineer, number, "enrolled")).Text("mn").ShouldBe(mn);

        using var reset = new Logger2025(host, "");
        reset.Exchange(1001, HardwareOf(number), 9013);
        await Applied(engineer, number, "waiting");
        await engineer.Take(PathOf(row), "refuse", new { reason = "已经拆除" }).Done();
    }

    [Fact]
    public async Task An_MN_goes_neither_to_two_devices_nor_to_one_with_another_password()
    {
        var (engineer, _, running) = await Encrypting();
        using var line = running;
        using var logger = new Logger2025(host, "") { Password = "654321" };
        logger.Exchange(1001, HardwareOf("SNB1"), 9013);
        var path = PathOf(await Applied(engineer, "SNB1", "waiting"));
        (await engineer.Take(path, "assign", new { mn = running.Mn }).Code()).ShouldBe("enrolment-taken");

        var mn = (await host.NewMonitor(engineer)).Mn;
        await engineer.Take(path, "assign", new { mn }).Done();
        var file = await GatewayHosts.Until(
            () => engineer.Read(path),
            seen => seen.GetProperty("thing").GetProperty("trouble").ValueKind == JsonValueKind.String
        );
        file.GetProperty("thing").Text("trouble").ShouldContain("访问密码");
        using var foreign = await host.Engineer("611026");
        (await foreign.Take(path, "refuse", new { reason = "不认识" }).Code()).ShouldBe("enrolment-foreign");
        logger.Exchange(1001, HardwareOf("SNB1"), 9013);

        using var mended = new Logger2025(host, "");
        mended.Exchange(1001, HardwareOf("SNB1"), 9013);
        mended.Execute(mended.Receive($"ST=31;CN=1002;PW=123456;MN={mn};Flag=9;CP=&&i23005-Info=SNB1&&"));
        await Applied(engineer, "SNB1", "enrolled");
    }

    [Fact]
    public async Task Requests_beyond_the_bounds_are_held_unanswered_until_there_is_room()
    {
        using var engineer = await host.Engineer();
        var options = host.Services.GetRequiredService<IOptions<GatewayOptions>>().Value;
        (var max, options.EnrolmentsPerAddress) = (options.EnrolmentsPerAddress, 1);
        try
        {
            using Logger2025 first = new(host, ""),
                second = new(host, "");
            first.Exchange(1001, HardwareOf("SNC1"), 9013);
            first.Send(1001, HardwareOf("SNC2"));
            second.Send(1001, HardwareOf(new string('C', 65)));
            second.Send(1001, HardwareOf("SNC3"));
            var held = await GatewayHosts.Until(
                () => engineer.Read("/api/quarantine?reason=enrolment-refused"),
                seen => seen.GetProperty("total").GetInt32() == 3
            );
            held.Each("items", "detail").Distinct().Count().ShouldBe(3);
            (await engineer.Read("/api/logger-enrolments?q=SNC")).Each("items", "loggerNo").ShouldBe(["SNC1"]);

            await engineer.Take(PathOf(await Applied(engineer, "SNC1", "waiting")), "refuse", new { reason = "来历不明" }).Done();
            second.Exchange(1001, HardwareOf("SNC3"), 9013);
            await engineer.Take(PathOf(await Applied(engineer, "SNC3", "waiting")), "refuse", new { reason = "来历不明" }).Done();
        }
        finally
        {
            options.EnrolmentsPerAddress = max;
        }
    }

    [Fact]
    public async Task The_simulator_enrols_asks_for_a_key_and_goes_on_with_it()
    {
        using var engineer = await host.Engineer();
        using var cancellation = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        var port = host.Services.GetRequiredService<GatewayService>().Port;
        var (_, _, monitor, mn) = await host.NewMonitor(engineer, First);
        var fresh = Plant.OfCrowd(1, "99") with { Version = ProtocolVersion.V2025, Key = LoggerKey.Of(First), AsksKey = true };
        var enrolling = Enrol.Run(fresh, "SND1", "127.0.0.1", port, host.Clock, cancellation.Token);
        await engineer.Take(PathOf(await Applied(engineer, "SND1", "waiting")), "assign", new { mn }).Done();
        var plant = (await enrolling).ShouldNotBeNull();
        plant.Mn.ShouldBe(mn);

        var running = new Logger(plant, 0, "127.0.0.1", port, host.Clock, new Tally()).Run(0, cancellation.Token);
        await GatewayHosts.Until(() => engineer.Read($"/api/logger-keys?monitor={monitor}"), _ => KeyOf(mn) != First);
        await cancellation.CancelAsync();
        await running;
        KeyOf(mn).ShouldNotBe(First);
        var block = new byte[Sm4Key.Size];
        plant.Key!.Codec.TryEncode([], block);
        new Sm4Key(StationOf(mn).Key.Span).Decrypt(block);
        block.ShouldBe(new byte[Sm4Key.Size]);
    }
}
