using System.Net;
using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>A gateway calls back and says what telephones got.</summary>
[Drives(typeof(Receipts))]
public abstract class ReceiptTests(HostFixture host) : MessageScenes(host)
{
    private const string Telephone = "13900000001";

    [Fact]
    public async Task Aliyun_reports_by_its_number_and_by_ours()
    {
        using var web = new WebReceiver { Answer = (200, """{"Code":"OK","BizId":"900619746936498440^0","Message":"OK"}""") };
        var settings = new
        {
            url = web.Address,
            userName = "id",
            signature = "局",
            template = "SMS_1",
        };
        var path = await Listening("aliyunSms", settings, "611050", "阿-1", "阿-2");
        var second = (await Record("阿-2")).GetProperty("id").GetString();
        var report = $$"""
            [{"phone_number":"{{Telephone}}","send_time":"2026-11-18 10:00:00","report_time":"2026-11-18 10:00:04","success":false,"err_code":"MK:0001",
              "err_msg":"空号","sms_size":"1","biz_id":"x","out_id":"{{second}}"},
             {"phone_number":"{{Telephone}}","success":true,"err_code":"DELIVERED","err_msg":"用户接收成功","biz_id":"900619746936498440^0","out_id":""}]
            """;
        var heard = await Report(path, report);
        heard.GetProperty("code").ValueKind.ShouldBe(JsonValueKind.Number);
        (await Record("阿-1")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("delivered"),
            row => row.GetProperty("deliveredAt").ValueKind.ShouldBe(JsonValueKind.String)
        );
        (await Record("阿-2")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("undelivered"),
            row => row.GetProperty("fault").GetString().ShouldBe("手机未收到：空号（MK:0001）")
        );
        using var administrator = await Host.As(Role.SystemAdministrator);
        JsonElement
            .Parse(await administrator.GetStringAsync("/api/messages/channels"))
            .EnumerateArray()
            .Single(each => each.GetProperty("receiptPath").GetString() == path)
            .ShouldSatisfyAllConditions(
                channel => channel.GetProperty("undelivered").GetInt32().ShouldBe(1),
                channel => channel.GetProperty("waiting").GetInt32().ShouldBe(0)
            );
        // Told twice it stays as it is.
        await Report(path, report.Replace("false", "true", StringComparison.Ordinal));
        (await Record("阿-2")).GetProperty("state").GetString().ShouldBe("undelivered");
    }

    [Fact]
    public async Task Tencent_reports_by_its_serial_number()
    {
        using var web = new WebReceiver
        {
            Answer = (200, """{"Response":{"SendStatusSet":[{"SerialNo":"5000:104571066915705365","Code":"Ok","Message":"send success"}]}}"""),
        };
        var settings = new
        {
            url = web.Address,
            userName = "id",
            signature = "局",
            template = "1",
            application = "1400006666",
        };
        var path = await Listening("tencentSms", settings, "611051", "腾-1");
        var report =
            $$"""[{"user_receive_time":"2026-11-18 10:00:04","nationcode":"86","mobile":"{{Telephone}}","report_status":"SUCCESS","errmsg":"DELIVRD","description":"用户短信送达成功","sid":"5000:104571066915705365"}]""";
        (await Report(path, report)).GetProperty("result").GetInt32().ShouldBe(0);
        (await Record("腾-1")).GetProperty("state").GetString().ShouldBe("delivered");
    }

    [Theory]
    [InlineData("611052", "{\"reports\":[{\"msgid\":\"78120001\",\"mobile\":\"13900000001\",\"status\":\"DELIVRD\"}]}", "delivered")]
    [InlineData("611053", "msgid=78120001&mobile=13900000001&status=DELIVRD", "delivered")]
    [InlineData("611054", "msgid=78120001&mobile=13900000001&status=UNDELIV", "undelivered")]
    [InlineData("611055", "msgid=99999999&mobile=13900000001&status=DELIVRD", "sent")]
    [InlineData("611056", "msgid=78120001&mobile=13900000009&status=DELIVRD", "sent")]
    public async Task Another_gateway_reports_in_its_own_form(string division, string report, string state)
    {
        using var web = new WebReceiver { Answer = (200, "{\"code\":0,\"msgid\":\"78120001\"}") };
        var settings = new
        {
            url = web.Address,
            body = "{手机}{内容}",
            success = "\"code\":0",
            delivered = "DELIVRD",
        };
        var path = await Listening("sms", settings, division, $"网-{division}");
        await Report(path, report);
        (await Record($"网-{division}")).GetProperty("state").GetString().ShouldBe(state);
    }

    [Fact]
    public async Task Without_the_key_nobody_reports_anything()
    {
        using var web = new WebReceiver { Answer = (200, "ok") };
        var settings = new
        {
            url = web.Address,
            body = "{手机}{内容}",
            success = "ok",
            delivered = "DELIVRD",
        };
        var path = await Listening("sms", settings, "611057", "钥-1");
        using var gateway = Host.Anonymous();
        gateway.DefaultRequestHeaders.Remove("X-Requested-With");
        foreach (var wrong in new[] { path[..^1] + (path[^1] == '0' ? '1' : '0'), "/api/messages/receipts/none/none" })
            (await gateway.PostAsync(wrong, new StringContent("[]"))).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    // A channel with somebody who listens, and the messages it has sent; answers with the address it reports to.
    private async Task<string> Listening(string kind, object settings, string division, params string[] numbers)
    {
        using var administrator = await Host.As(Role.SystemAdministrator);
        var id = await Channel(administrator, kind, settings, token: "secret");
        using var officer = await Host.As(Role.SupervisionOfficer, division, name: "科员乙");
        await Subscribe(
            officer,
            new
            {
                channelId = id,
                address = Telephone,
                kinds = Array.Empty<string>(),
                leastLevel = "",
            }
        );
        foreach (var number in numbers)
        {
            await Tell(new OutsideNotice("order.issued", "blue", number, division, null, ["county"]));
            (await Record(number)).GetProperty("state").GetString().ShouldBe("sent");
        }
        var channels = JsonElement.Parse(await administrator.GetStringAsync("/api/messages/channels"));
        return channels.EnumerateArray().Single(each => each.GetProperty("id").GetString() == id).GetProperty("receiptPath").GetString()!;
    }

    // As a gateway calls: without session, token or the header of our pages.
    private async Task<JsonElement> Report(string path, string body)
    {
        using var gateway = Host.Anonymous();
        gateway.DefaultRequestHeaders.Remove("X-Requested-With");
        var answer = await gateway.PostAsync(path, new StringContent(body, Encoding.UTF8, "application/json"));
        answer.StatusCode.ShouldBe(HttpStatusCode.OK, await answer.Content.ReadAsStringAsync());
        return JsonElement.Parse(await answer.Content.ReadAsStringAsync());
    }
}

[Trait("run", "full")]
public sealed class ReceiptsOnSqlite(SqliteHost host) : ReceiptTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ReceiptsOnPostgres(PostgresHost host) : ReceiptTests(host), IClassFixture<PostgresHost>;
