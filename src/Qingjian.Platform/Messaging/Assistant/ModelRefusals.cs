namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>Why the assistant gives no answer, and what the user can do.</summary>
public static partial class ModelRefusals
{
    /// <summary>No service is named.</summary>
    public static readonly Refusal Off = Refuse("off", "智能助手未启用，请自行填写。");

    /// <summary>Something of a confidential case would be sent.</summary>
    public static readonly Refusal Confidential = Refuse("confidential", "保密的材料不发给模型服务，请自行填写。");

    /// <summary>The informant has asked for secrecy or a reward.</summary>
    public static readonly Refusal Informant = Refuse("informant", "举报人要求保密或涉及奖励的举报，不发给模型服务，请自行填写。");

    internal static readonly Refusal Busy = Refuse("busy", "现在使用智能助手的人较多，请稍后再试。"),
        TooLong = Refuse("too-long", "材料过长，超出模型的处理能力。请缩短后再试，或自行填写。"),
        Context = Refuse(
            "context",
            "模型服务的上下文长度设置过小，无法读取全部材料，其回答不能采用。请系统管理员联系提供服务的单位，调到 32000 词元以上（Ollama 的设置是 OLLAMA_CONTEXT_LENGTH）。"
        ),
        Cut = Refuse("cut", "模型的回答中断，不完整的内容未采用。请再试一次。"),
        Length = Refuse("length", "回答超出长度上限，未采用。请再试一次；如经常出现，请系统管理员调高“回答长度上限”。"),
        Endless = Refuse("endless", "模型长时间未完成回答，已停止。请再试一次，或自行填写。"),
        Stalled = Refuse("stalled", "模型服务长时间没有回答，已经停止等待。请稍后再试；如经常出现，请系统管理员调高“最长等待”。"),
        Declined = Refuse("declined", "模型服务拒绝回答这些内容，请自行填写。"),
        Empty = Refuse("empty", "模型未给出回答。请再试一次，或自行填写。"),
        Unreadable = Refuse("unreadable", "收到的不是模型的回答，可能是网页或网关的提示。请系统管理员核对服务地址。"),
        Unreachable = Refuse("unreachable", "无法连接模型服务。请稍后再试；如问题持续，请系统管理员核对服务地址和防火墙。"),
        Certificate = Refuse("certificate", "不能与模型服务建立加密连接。请系统管理员核对地址是不是 https，并请机房人员安装对方的根证书。"),
        Address = Refuse("address", "不允许连接该地址。本机的地址和内网以外的 http 地址，请机房人员先列入配置项 Assistant:Networks。");

    /// <summary>Chooses the refusal for a service error. Services use the same status for different causes, so the error text is checked first.</summary>
    /// <param name="status">200 for an error within an answer.</param>
    /// <param name="errorText">Code and message of the service.</param>
    internal static Refusal FromServiceError(int status, string errorText) =>
        status switch
        {
            >= 300 and < 400 => Refuse("redirect", "模型服务要求转到另一个地址，系统未跳转。请系统管理员填写最终的服务地址。"),
            // Alibaba Cloud reports its tokens-per-minute limit with the code that others use for an empty account.
            429 or 200 when errorText.Contains("insufficient_quota", StringComparison.OrdinalIgnoreCase) => Refuse(
                "limited",
                "模型服务的用量已达上限，请一分钟后再试。如问题持续，说明额度已用完，请系统管理员联系提供服务的单位。"
            ),
            _ when status == 402 || Unpaid().IsMatch(errorText) => Refuse("unpaid", "模型服务的余额或额度已用完，请系统管理员联系提供服务的单位。"),
            _ when Filtered().IsMatch(errorText) => Declined,
            401 or 403 => Refuse("key", "模型服务不接受密钥，或未向本单位开通。请系统管理员核对密钥。"),
            429 => Refuse("limited", "模型服务限制了调用次数，请稍后再试。"),
            _ when status == 413 || Overlong().IsMatch(errorText) => TooLong,
            _ when NoModel().IsMatch(errorText) => Refuse("model", "模型服务上没有该模型，请系统管理员核对模型名称。"),
            404 or 405 => Refuse("not-found", "该地址上没有模型服务，请系统管理员核对服务地址和模型名称。"),
            >= 400 and < 500 and not 408 => Refuse("rejected", "模型服务不接受本次请求。请系统管理员用“测试连接”查看原因。"),
            _ => Refuse("failed", "模型服务故障或繁忙。请稍后再试；如问题持续，请系统管理员联系提供服务的单位。"),
        };

    private static Refusal Refuse(string code, string message) => Refusal.Of($"assistant-{code}", message);

    [GeneratedRegex("arrearage|insufficient.(?:balance|quota)|余额不足|欠费", RegexOptions.IgnoreCase)]
    private static partial Regex Unpaid();

    [GeneratedRegex("data_?inspection_?failed|content_filter|content exists risk|inappropriate content|敏感", RegexOptions.IgnoreCase)]
    private static partial Regex Filtered();

    [GeneratedRegex("context.(?:length|size|window)|input length|maximum model length|too long|超长", RegexOptions.IgnoreCase)]
    private static partial Regex Overlong();

    [GeneratedRegex("model.{0,120}not.(?:exist|found)|模型不存在", RegexOptions.IgnoreCase)]
    private static partial Regex NoModel();
}

/// <summary>Carries a refusal up through the client library. The message is what the service said.</summary>
internal sealed class ModelServiceException(Refusal why, string errorText = "") : Exception(errorText)
{
    public Refusal Why => why;
}
