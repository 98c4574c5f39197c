using System.Net;
using System.Text.Json;
using System.Web;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>The worked examples in the documents of the two services.</summary>
public sealed class ServiceSignatureTests
{
    [Theory]
    [InlineData("138 0000 0000", "13800000000")]
    [InlineData("１３８-0000-0000", "13800000000")]
    [InlineData("13800000000 13900000000", null)]
    public void A_mobile_number_is_taken_as_people_write_it(string typed, string? used) =>
        SubscriptionActions.ParseAddress(ChannelKind.TencentSms, typed).ShouldBe(used);

    // 阿里云, V3版本请求体&签名机制, 固定参数示例.
    [Fact]
    public void The_signature_of_Aliyun_is_that_of_its_document() =>
        AliyunSms
            .Sign(
                "YourAccessKeyId",
                "YourAccessKeySecret",
                "ImageId=win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd&RegionId=cn-shanghai",
                new(StringComparer.Ordinal)
                {
                    ["host"] = "ecs.cn-shanghai.aliyuncs.com",
                    ["x-acs-action"] = "RunInstances",
                    ["x-acs-content-sha256"] = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                    ["x-acs-date"] = "2023-10-26T10:22:32Z",
                    ["x-acs-signature-nonce"] = "3156853299f313e23d1673dc12e1703d",
                    ["x-acs-version"] = "2014-05-26",
                }
            )
            .ShouldBe(
                "ACS3-HMAC-SHA256 Credential=YourAccessKeyId,SignedHeaders=host;x-acs-action;x-acs-content-sha256;x-acs-date;x-acs-signature-nonce;x-acs-version,"
                    + "Signature=06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0"
            );

    // 腾讯云, 签名方法 v3. The document shows the key as stars and signs with them.
    [Fact]
    public void The_signature_of_Tencent_is_that_of_its_document() =>
        TencentSms
            .Sign(
                $"AKID{new string('*', 32)}",
                new string('*', 32),
                "cvm",
                "cvm.tencentcloudapi.com",
                "DescribeInstances",
                """{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}""",
                DateTimeOffset.FromUnixTimeSeconds(1551113065)
            )
            .ShouldBe(
                $"TC3-HMAC-SHA256 Credential=AKID{new string('*', 32)}/2019-02-25/cvm/tc3_request, SignedHeaders=content-type;host;x-tc-action, "
                    + "Signature=10b1a37a7301a02ca19a647ad722d5e43b4b3cff309d421d85b46093f6ab6c4f"
            );
}

/// <summary>Text services that keep the words as templates and ask for a signed call.</summary>
[Drives(typeof(ChannelActions))]
public abstract class TemplateServiceTests(HostFixture host) : MessageScenes(host)
{
    private const string TakenByAliyun = """{"Code":"OK","BizId":"900619746936498440^0","Message":"OK","RequestId":"F655A8D5"}""";

    [Fact]
    public async Task Aliyun_gets_template_signature_and_named_parameters()
    {
        using var web = new WebReceiver { Answer = (200, TakenByAliyun) };
        using var administrator = await Host.As(Role.SystemAdministrator);
        var settings = new
        {
            url = web.Address,
            userName = "LTAI-test",
            signature = "某市生态环境局",
            template = "SMS_154950909",
            parameters = "kind={类别}，number={编号}",
        };
        var id = await Channel(administrator, "aliyunSms", settings, token: "secret");
        var test = await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/test", new { address = "13800000000" });
        (await test.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("sent").GetBoolean().ShouldBeTrue();
        var query = HttpUtility.ParseQueryString(web.Calls.ShouldHaveSingleItem().Url.Split('?')[1]);
        (query["PhoneNumbers"], query["SignName"], query["TemplateCode"]).ShouldBe(("13800000000", "某市生态环境局", "SMS_154950909"));
        query["TemplateParam"].ShouldNotBeNull().ShouldMatch("""^{"kind":"督办单逾期升级","number":"督〔\d{4}〕\d{5}号"}$""");
        var headers = web.Heads.ShouldHaveSingleItem();
        headers["x-acs-action"].ShouldBe("SendSms");
        headers["Authorization"]!.ShouldStartWith("ACS3-HMAC-SHA256 Credential=LTAI-test,SignedHeaders=host;x-acs-action;");
    }

    [Fact]
    public async Task Tencent_gets_the_parameters_in_their_order()
    {
        using var web = new WebReceiver
        {
            Answer = (200, """{"Response":{"SendStatusSet":[{"SerialNo":"5000:1045710669157053657849499619","Code":"Ok","Message":"send success"}]}}"""),
        };
        await Stored(
            ChannelKind.TencentSms,
            new(
                Url: web.Address,
                UserName: "AKID-test",
                Signature: "某市生态环境局",
                Template: "1110",
                Parameters: "{编号}、{级别}",
                Application: "1400006666"
            ),
            "611040"
        );
        await Tell(new OutsideNotice("order.issued", "red", "督〔2026〕00088号", "611040", null, []));
        (await Record("督〔2026〕00088号")).GetProperty("state").GetString().ShouldBe("sent");
        var body = JsonElement.Parse(web.Calls.ShouldHaveSingleItem().Body);
        body.GetProperty("PhoneNumberSet")[0].GetString().ShouldBe("+8613800000000");
        body.GetProperty("SmsSdkAppId").GetString().ShouldBe("1400006666");
        body.GetProperty("TemplateParamSet").EnumerateArray().Select(each => each.GetString()).ShouldBe(["督〔2026〕00088号", "红色"]);
        web.Heads.ShouldHaveSingleItem()["X-TC-Version"].ShouldBe("2021-01-11");
    }

    [Theory]
    [InlineData("督〔2026〕00023号", "00023")]
    [InlineData("商环稽〔2026〕7号", "7号")]
    [InlineData("警情12345678", "345678")]
    [InlineData("3项", "3项")]
    [InlineData("2026年11月1日至11月30日", "无")]
    [InlineData("", "无")]
    public void The_short_variables_of_every_kind_have_one_to_six_characters(string number, string serial)
    {
        foreach (var kind in Host.Services.GetServices<MessageKind>())
        {
            var at = new DateTimeOffset(2026, 12, 30, 16, 5, 0, TimeSpan.Zero);
            var filled = TemplateParameters.Fill("{编号}，{序号}，{日期}，{时刻}，{简称}", kind, new(kind.Code, "", number, "", null, []), at);
            TemplateParameters.Read(filled).Skip(1).Select(each => each.Value).ShouldBe([serial, "12月31日", "00:05", kind.ShortName]);
            kind.ShortName.Length.ShouldBeInRange(1, 6);
        }
    }

    [Fact]
    public async Task Long_variables_are_refused_on_the_page_and_a_stored_channel_is_warned_until_it_is_mended()
    {
        using var web = new WebReceiver
        {
            Answer = (200, """{"Response":{"Error":{"Code":"InvalidParameterValue.TemplateParameterLengthLimit","Message":"x"}}}"""),
        };
        var settings = new ChannelSettings(Url: web.Address, UserName: "id", Signature: "局", Template: "1", Parameters: "{类别}，{编号}", Application: "1");
        await Stored(ChannelKind.TencentSms, settings, "611042");
        await Tell(new OutsideNotice("order.overdue", "red", "督〔2026〕00023号", "611042", null, []));
        using var page = await Host.As(Role.SystemAdministrator);
        var path = $"/api/messages/channels/{(await Shown()).Id()}";
        (await Shown()).Text("tooLong").ShouldContain("{编号}可达13个字");

        (await page.PostAsJsonAsync("/api/messages/channels", Form(0, settings)).Code()).ShouldBe("channel-length");
        (await Save(page, settings).Done()).Text("tooLong").ShouldContain("最多6个字");
        (await Save(page, settings with { Parameters = "{时间}" }).Code()).ShouldBe("channel-length");
        await Save(page, settings with { LongestVariable = 20 }).Done();
        await Save(page, settings with { Parameters = "{简称}，{序号}" }).Done();
        (await Shown()).GetProperty("tooLong").GetString().ShouldBeNull();

        await page.PostAsync($"{path}/resend", null).Done();
        await Send();
        await page.PostAsJsonAsync($"{path}/test", new { address = "13800000000" }).Done();
        web.Calls.Select(call => string.Join(' ', JsonElement.Parse(call.Body).GetProperty("TemplateParamSet").EnumerateArray()))
            .ShouldBe(["督办单逾期升级 督〔2026〕00023号", "督办逾期升级 00023", "督办逾期升级 00023"]);

        async Task<JsonElement> Shown() => (await page.Read("/api/messages/channels")).EnumerateArray().Single(each => each.Text("name") == "通道611042");

        async Task<HttpResponseMessage> Save(HttpClient who, ChannelSettings to) =>
            await who.PutAsJsonAsync(path, Form((await Shown()).GetProperty("version").GetInt64(), to));

        static object Form(long version, ChannelSettings settings) =>
            new
            {
                version,
                kind = "tencentSms",
                name = "通道611042",
                enabled = true,
                settings,
                quietPasses = "orange",
            };
    }

    [Theory]
    [InlineData("AliyunSms", 200, """{"Code":"isv.AMOUNT_NOT_ENOUGH","Message":"账户余额不足"}""", "dead", "余额不足")]
    [InlineData("AliyunSms", 200, """{"Code":"isv.BUSINESS_LIMIT_CONTROL","Message":"触发小时级流控Permits:5"}""", "retrying", "向该号码发送")]
    [InlineData("AliyunSms", 200, """{"Code":"isv.SOMETHING_NEW","Message":"新的原因"}""", "dead", "新的原因")]
    [InlineData("AliyunSms", 400, """{"Code":"Throttling.User","Message":"Request was denied due to user flow control."}""", "retrying", "过于频繁")]
    [InlineData("AliyunSms", 404, """{"Code":"InvalidAccessKeyId.NotFound","Message":"Specified access key is not found."}""", "dead", "AccessKey 不存在")]
    [InlineData("AliyunSms", 502, "<html>", "retrying", "502")]
    [InlineData("TencentSms", 200, """{"Response":{"Error":{"Code":"AuthFailure.SignatureFailure","Message":"x"}}}""", "dead", "密钥不对")]
    [InlineData("TencentSms", 200, """{"Response":{"Error":{"Code":"InternalError.Timeout","Message":"x"}}}""", "retrying", "出错")]
    [InlineData("TencentSms", 200, """{"Response":{"Error":{"Code":"RequestLimitExceeded.IPLimitExceeded","Message":"x"}}}""", "retrying", "过于频繁")]
    [InlineData(
        "TencentSms",
        200,
        """{"Response":{"SendStatusSet":[{"SerialNo":"","Code":"FailedOperation.PhoneNumberInBlacklist","Message":"x"}]}}""",
        "dead",
        "黑名单"
    )]
    public async Task A_refusal_is_told_in_Chinese_and_repeated_only_where_that_may_help(string kind, int status, string answer, string state, string told)
    {
        using var web = new WebReceiver { Answer = (status, answer) };
        var number = $"码-{kind}-{told}";
        await Stored(Enum.Parse<ChannelKind>(kind), new(Url: web.Address, Signature: "局", Template: "1"), "611041");
        await Tell(new OutsideNotice("order.issued", "blue", number, "611041", null, []));
        (await Record(number)).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe(state),
            row => row.GetProperty("fault").GetString()!.ShouldContain(told),
            row => row.GetProperty("attempts").GetInt32().ShouldBe(told == "过于频繁" ? 0 : 1)
        );
    }

    [Theory]
    [InlineData("aliyunSms", "", "channel-template")]
    [InlineData("aliyunSms", "{类别}", "channel-parameters")]
    [InlineData("aliyunSms", "name={企业}", "channel-parameters")]
    [InlineData("tencentSms", "{类别}", "channel-application")]
    public async Task What_is_missing_is_said_before_the_service_does(string kind, string parameters, string code)
    {
        using var administrator = await Host.As(Role.SystemAdministrator);
        var settings = new
        {
            userName = "id",
            signature = "局",
            template = parameters.Length > 0 ? "1" : "",
            parameters,
        };
        var request = new
        {
            version = 0,
            kind,
            name = "短信",
            enabled = true,
            settings,
            quietPasses = "orange",
        };
        var answer = await administrator.PostAsJsonAsync("/api/messages/channels", request);
        answer.StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await answer.Content.ReadAsStringAsync()).ShouldContain(code);
    }
}

[Trait("run", "quick")]
public sealed class TemplateServiceOnSqlite(SqliteHost host) : TemplateServiceTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class TemplateServiceOnPostgres(PostgresHost host) : TemplateServiceTests(host), IClassFixture<PostgresHost>;
