using System.Net.Http.Headers;
using Qingjian.Platform.Core.Storage;
using static Qingjian.Platform.Messaging.Messages.RefusalSort;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>腾讯云短信: SendSms of version 2021-01-11, signed by TC3-HMAC-SHA256.</summary>
internal static class TencentSms
{
    public const string Url = "https://sms.tencentcloudapi.com";

    /// <summary>Characters of one variable in a notice, unless the account is exempt.</summary>
    public const int LongestVariable = 6;
    private const string Type = "application/json; charset=utf-8";

    private static readonly ServiceRefusals Refusals = new(
        new Dictionary<string, (string, RefusalSort)>
        {
            ["FailedOperation"] = ("腾讯云短信未接收", Final),
            ["FailedOperation.ContainSensitiveWord"] = ("短信中有敏感词", Final),
            ["FailedOperation.InsufficientBalanceInSmsPackage"] = ("短信套餐包已用完，请购买后重发", Final),
            ["FailedOperation.PhoneNumberInBlacklist"] = ("号码在黑名单中，机主可能退订过", Final),
            ["FailedOperation.SignatureIncorrectOrUnapproved"] = ("短信签名不对或未通过审核，请核对签名", Final),
            ["FailedOperation.TemplateIncorrectOrUnapproved"] = ("短信模板未通过审核，或模板参数与模板不符", Final),
            ["InvalidParameterValue"] = ("参数不正确，请核对模板编号和模板参数", Final),
            ["InvalidParameterValue.IncorrectPhoneNumber"] = ("手机号码不正确", Final),
            ["InvalidParameterValue.SdkAppIdNotExist"] = ("应用编号（SdkAppId）不存在", Final),
            ["InvalidParameterValue.TemplateParameterFormatError"] = ("模板参数的格式不正确", Final),
            ["InvalidParameterValue.TemplateParameterLengthLimit"] = ("模板参数过长，请在通道中改用{简称}、{序号}后重发", Final),
            ["LimitExceeded"] = ("向该号码发送短信过于频繁", Passing),
            ["LimitExceeded.AppDailyLimit"] = ("超过在腾讯云设置的每日发送限额", Passing),
            ["RequestLimitExceeded"] = ("腾讯云提示发送过于频繁", Rate),
            ["UnauthorizedOperation"] = ("密钥没有发送短信的权限，请在腾讯云授权", Final),
            ["UnauthorizedOperation.RequestIpNotInWhitelist"] = ("本机的出口地址不在腾讯云设置的白名单中", Final),
            ["UnauthorizedOperation.SdkAppIdIsDisabled"] = ("应用（SdkAppId）已停用", Final),
            ["UnauthorizedOperation.SerivceSuspendDueToArrears"] = ("账号欠费停机，请充值后重发", Final),
            ["UnauthorizedOperation.SmsSdkAppIdVerifyFail"] = ("应用编号（SdkAppId）不属于该密钥的账号", Final),
            ["AuthFailure"] = ("密钥不对或已停用，请重新填写 SecretId 和 SecretKey", Final),
            ["AuthFailure.SignatureExpire"] = ("本机时钟和腾讯云相差过多，请校准时钟", Passing),
            ["InternalError"] = ("腾讯云短信服务出错", Passing),
            ["InternalError.RequestTimeException"] = ("本机时钟和腾讯云相差过多，请校准时钟", Passing),
        }
    );

    public static HttpRequestMessage BuildRequest(ChannelSettings settings, string secret, OutsideMessage message, DateTimeOffset now)
    {
        var body = JsonSerializer.Serialize(
            new
            {
                PhoneNumberSet = new[] { message.Address.StartsWith('+') ? message.Address : $"+86{message.Address}" },
                SmsSdkAppId = settings.Application,
                SignName = settings.Signature,
                TemplateId = settings.Template,
                TemplateParamSet = TemplateParameters.Read(message.Text).Select(each => each.Value),
                SessionContext = message.Id,
            },
            OriginalCaseJson
        );
        var url = new Uri(settings.Url.Length > 0 ? settings.Url : Url);
        var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = new ByteArrayContent(Encoding.UTF8.GetBytes(body)) { Headers = { ContentType = MediaTypeHeaderValue.Parse(Type) } },
        };
        request.Headers.TryAddWithoutValidation("Host", url.Authority);
        request.Headers.TryAddWithoutValidation("X-TC-Action", "SendSms");
        request.Headers.TryAddWithoutValidation("X-TC-Version", "2021-01-11");
        request.Headers.TryAddWithoutValidation("X-TC-Region", "ap-guangzhou");
        request.Headers.TryAddWithoutValidation("X-TC-Timestamp", now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
        request.Headers.TryAddWithoutValidation("Authorization", Sign(settings.UserName, secret, "sms", url.Authority, "SendSms", body, now));
        return request;
    }

    /// <summary>The header <c>Authorization</c> of a POST of JSON to the path /.</summary>
    /// <param name="account">SecretId.</param>
    /// <param name="secret">SecretKey.</param>
    /// <param name="service">Name of the product, e.g. sms.</param>
    /// <param name="host">As in the header <c>Host</c>.</param>
    /// <param name="action">As in the header <c>X-TC-Action</c>.</param>
    /// <param name="body">As it is sent, in UTF-8.</param>
    /// <param name="now">As in the header <c>X-TC-Timestamp</c>.</param>
    public static string Sign(string account, string secret, string service, string host, string action, string body, DateTimeOffset now)
    {
        const string signed = "content-type;host;x-tc-action";
        var request = $"POST\n/\n\ncontent-type:{Type}\nhost:{host}\nx-tc-action:{action.ToLowerInvariant()}\n\n{signed}\n{Hash(body)}";
        var day = now.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var scope = $"{day}/{service}/tc3_request";
        var key = Encoding.UTF8.GetBytes($"TC3{secret}");
        foreach (var part in scope.Split('/'))
            key = Mac(key, part);
        var signature = Convert.ToHexStringLower(Mac(key, $"TC3-HMAC-SHA256\n{now.ToUnixTimeSeconds()}\n{scope}\n{Hash(request)}"));
        return $"TC3-HMAC-SHA256 Credential={account}/{scope}, SignedHeaders={signed}, Signature={signature}";
    }

    /// <summary>Reads the service's result; null when the response is not in the service's format.</summary>
    public static DeliveryResult? Read(JsonElement answer)
    {
        if (!answer.TryGetProperty("Response", out var response))
            return null;
        if (response.TryGetProperty("Error", out var error))
            return Refusals.ToResult(error);
        if (!response.TryGetProperty("SendStatusSet", out var each) || each.ValueKind != JsonValueKind.Array || each.GetArrayLength() == 0)
            return null;
        return each[0].GetProperty("Code").ValueEquals("Ok")
            ? DeliveryResult.Accepted with
            {
                Reference = each[0].GetProperty("SerialNo").GetString(),
            }
            : Refusals.ToResult(each[0]);
    }

    // The service names its fields in capitals.
    private static readonly JsonSerializerOptions OriginalCaseJson = new() { Encoder = StoredJson.Options.Encoder };

    private static byte[] Mac(byte[] key, string text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text));

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
