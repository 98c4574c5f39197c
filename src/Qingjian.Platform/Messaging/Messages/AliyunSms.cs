using Qingjian.Platform.Core.Storage;
using static Qingjian.Platform.Messaging.Messages.RefusalSort;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>阿里云短信服务: SendSms of version 2017-05-25, signed by ACS3-HMAC-SHA256.</summary>
internal static class AliyunSms
{
    public const string Url = "https://dysmsapi.aliyuncs.com";

    /// <summary>Characters of one variable in a notice. The type that the template gives it may allow fewer.</summary>
    public const int LongestVariable = 35;

    private static readonly ServiceRefusals Refusals = new(
        new Dictionary<string, (string, RefusalSort)>
        {
            ["isv.SMS_SIGNATURE_ILLEGAL"] = ("短信签名不存在或未通过审核，请核对签名", Final),
            ["isv.SMS_SIGN_ILLEGAL"] = ("短信签名被禁止使用，请换用已报备的签名", Final),
            ["isv.SIGN_STATE_ILLEGAL"] = ("短信签名不可用，请到阿里云查看原因", Final),
            ["isv.SMS_SIGNATURE_SCENE_ILLEGAL"] = ("签名和模板的类型不一致，请改用通用签名", Final),
            ["isv.SMS_TEMPLATE_ILLEGAL"] = ("短信模板不存在或未通过审核，请核对模板编号", Final),
            ["isv.TEMPLATE_MISSING_PARAMETERS"] = ("模板参数不全，请对照模板补全变量", Final),
            ["isv.TEMPLATE_PARAMS_ILLEGAL"] = ("模板参数不符合变量的要求，请核对", Final),
            ["isv.INVALID_PARAMETERS"] = ("参数不正确，请核对签名、模板编号和模板参数", Final),
            ["isv.INVALID_JSON_PARAM"] = ("模板参数不正确，请核对变量名", Final),
            ["isv.PARAM_LENGTH_LIMIT"] = ("模板参数过长，请在通道中改用{简称}、{序号}后重发", Final),
            ["isv.BLACK_KEY_CONTROL_LIMIT"] = ("模板参数中有禁止发送的文字", Final),
            ["isv.SMS_CONTENT_ILLEGAL"] = ("短信中有禁止发送的文字", Final),
            ["isv.MOBILE_NUMBER_ILLEGAL"] = ("手机号码不正确", Final),
            ["isv.AMOUNT_NOT_ENOUGH"] = ("余额不足，请充值后重发", Final),
            ["isv.OUT_OF_SERVICE"] = ("账号欠费停机，请充值后重发", Final),
            ["isv.PRODUCT_UN_SUBSCRIPT"] = ("账号没有开通短信服务", Final),
            ["isv.PRODUCT_UNSUBSCRIBE"] = ("账号没有开通短信服务", Final),
            ["isv.ACCOUNT_NOT_EXISTS"] = ("账号不存在，请核对 AccessKey", Final),
            ["isv.ACCOUNT_ABNORMAL"] = ("账号异常，请到阿里云查看", Final),
            ["isv.DENY_IP_RANGE"] = ("本机的出口地址不在中国内地，不能发送", Final),
            ["isv.MONTH_LIMIT_CONTROL"] = ("超过在阿里云设置的每月发送限额", Final),
            ["isv.DAY_LIMIT_CONTROL"] = ("超过在阿里云设置的每日发送限额", Passing),
            ["isv.BUSINESS_LIMIT_CONTROL"] = ("向该号码发送短信过于频繁", Passing),
            ["isp.RAM_PERMISSION_DENY"] = ("AccessKey 没有发送短信的权限，请在阿里云授权", Final),
            ["isp"] = ("阿里云短信服务出错", Passing),
            ["InvalidAccessKeyId"] = ("AccessKey 不存在或已停用，请重新填写", Final),
            ["SignatureDoesNotMatch"] = ("AccessKey Secret 不正确，请重新填写", Final),
            ["InvalidTimeStamp"] = ("本机时钟和阿里云相差过多，请校准时钟", Passing),
            ["Throttling"] = ("阿里云提示发送过于频繁", Rate),
            ["ServiceUnavailable"] = ("阿里云短信服务暂时不可用", Passing),
            ["InternalError"] = ("阿里云短信服务出错", Passing),
        }
    );

    public static HttpRequestMessage BuildRequest(ChannelSettings settings, string secret, OutsideMessage message, DateTimeOffset now)
    {
        var values = TemplateParameters.Read(message.Text).DistinctBy(each => each.Name).ToDictionary(each => each.Name, each => each.Value);
        var query = BuildQuery([
            ("OutId", message.Id),
            ("PhoneNumbers", message.Address),
            ("SignName", settings.Signature),
            ("TemplateCode", settings.Template),
            ("TemplateParam", JsonSerializer.Serialize(values, StoredJson.Options)),
        ]);
        var url = new Uri($"{(settings.Url.Length > 0 ? settings.Url.TrimEnd('/') : Url)}/?{query}");
        var headers = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["host"] = url.Authority,
            ["x-acs-action"] = "SendSms",
            ["x-acs-content-sha256"] = Hash(""),
            ["x-acs-date"] = now.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
            ["x-acs-signature-nonce"] = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16)),
            ["x-acs-version"] = "2017-05-25",
        };
        var request = new HttpRequestMessage(HttpMethod.Post, url);
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        request.Headers.TryAddWithoutValidation("Authorization", Sign(settings.UserName, secret, query, headers));
        return request;
    }

    /// <summary>The header <c>Authorization</c> of a POST without a body to the path /.</summary>
    /// <param name="account">AccessKey id.</param>
    /// <param name="secret">AccessKey secret.</param>
    /// <param name="query">As it is sent: sorted by name, percent-encoded.</param>
    /// <param name="headers">The headers to sign, in lower case and sorted.</param>
    public static string Sign(string account, string secret, string query, SortedDictionary<string, string> headers)
    {
        var signed = string.Join(';', headers.Keys);
        var request = $"POST\n/\n{query}\n{string.Concat(headers.Select(each => $"{each.Key}:{each.Value}\n"))}\n{signed}\n{headers["x-acs-content-sha256"]}";
        var signature = HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes($"ACS3-HMAC-SHA256\n{Hash(request)}"));
        return $"ACS3-HMAC-SHA256 Credential={account},SignedHeaders={signed},Signature={Convert.ToHexStringLower(signature)}";
    }

    /// <summary>Reads the service's result; null when the response is not in the service's format.</summary>
    public static DeliveryResult? Read(JsonElement answer)
    {
        if (!answer.TryGetProperty("Code", out var code))
            return null;
        return code.ValueEquals("OK") ? DeliveryResult.Accepted with { Reference = answer.GetProperty("BizId").GetString() } : Refusals.ToResult(answer);
    }

    private static string BuildQuery(IEnumerable<(string Name, string Value)> values) =>
        string.Join('&', values.Select(each => $"{each.Name}={Uri.EscapeDataString(each.Value)}"));

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
