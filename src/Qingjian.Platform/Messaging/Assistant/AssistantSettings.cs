using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>The form 智能助手 of 系统设置.</summary>
internal static class AssistantSettings
{
    public static readonly SettingGroup Group = new(
        "assistant",
        "智能助手",
        [.. "Enabled Address Model Key WaitSeconds AtOnce MaxTokens".Split(' ').Select(name => $"Assistant:{name}")]
    );

    internal sealed record View(SettingState State, bool Enabled, string Address, string Model, bool HasKey, int WaitSeconds, int AtOnce, int? MaxTokens);

    /// <param name="Key">Null keeps the stored key, and an empty text removes it.</param>
    /// <param name="Longest">The test sends a text as long as the longest question, which shows whether the model reads all of it.</param>
    internal sealed record Request(
        long Version,
        bool Enabled,
        string Address,
        string Model,
        string? Key = null,
        int WaitSeconds = 120,
        int AtOnce = 4,
        int? MaxTokens = null,
        bool Longest = false
    );

    /// <param name="Answer">The beginning of what the model said.</param>
    internal sealed record Tested(string Answer);

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/assistant", Show).Requires(Permission.ManageSettings).WithSummary("查看智能助手的设置");
        settings.MapPut("/assistant", Set).Requires(Permission.ManageSettings).WithMetadata(Reauthentication.ByPolicy).WithSummary("设置智能助手");
        settings.MapPost("/assistant/test", Test).Requires(Permission.ManageSettings).WithSummary("测试与模型服务的连接，不保存设置");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<AssistantOptions> options, CancellationToken ct)
    {
        var (state, settings) = (await settingsStore.LoadState(Group, ct), options.Value);
        return TypedResults.Ok(
            new View(state, settings.IsOn(), settings.Address, settings.Model, settings.Key != "", settings.WaitSeconds, settings.AtOnce, settings.MaxTokens)
        );
    }

    private static async Task<Refusal?> Set(Request request, SettingsStore settingsStore, IOptions<AssistantOptions> options, CancellationToken ct)
    {
        if (await settingsStore.CheckChangeable(Group, request.Version, ct) is { } refusal)
            return refusal;
        if (!request.Enabled && request.Address.Trim() == "")
            return await settingsStore.Save(Group, new(request.Version, "不启用"), ct);
        if (!ParseSettings(request, options.Value).Try(out var settings, out var why))
            return why;
        var change = new SettingChange(request.Version, settings.Enabled ? $"启用，{settings}" : "不启用")
        {
            Values =
            {
                ["Assistant:Enabled"] = $"{settings.Enabled}",
                ["Assistant:Address"] = settings.Address,
                ["Assistant:Model"] = settings.Model,
                ["Assistant:WaitSeconds"] = $"{settings.WaitSeconds}",
                ["Assistant:AtOnce"] = $"{settings.AtOnce}",
                ["Assistant:MaxTokens"] = $"{settings.MaxTokens}",
            },
        };
        if (settings.Key != "")
            change.Secrets["Assistant:Key"] = settings.Key;
        return await settingsStore.Save(Group, change, ct);
    }

    private static async Task<Outcome<AssistantResponse<Tested>>> Test(
        Request request,
        SettingsStore settingsStore,
        IOptions<AssistantOptions> options,
        LanguageModel model,
        CancellationToken ct
    )
    {
        var (state, settings) = (await settingsStore.LoadState(Group, ct), options.Value);
        // If the operator has fixed the settings, only that service may be called.
        if (state.FixedBy is null && !ParseSettings(request with { Enabled = true }, settings).Try(out settings, out var refusal))
            return refusal;
        if (!settings.IsOn())
            return ModelRefusals.Off;
        return model.Answer<Tested>(async cancel =>
            (await model.Test(settings, request.Longest, cancel)).Try(out var answer, out var why)
                ? new Tested(string.Concat(answer.Text.EnumerateRunes().Take(60)))
                : why
        );
    }

    private static Outcome<AssistantOptions> ParseSettings(Request request, AssistantOptions stored)
    {
        var settings = stored with
        {
            Enabled = request.Enabled,
            Address = UserInput.ToHalfWidth(request.Address).Trim(),
            Model = UserInput.ToHalfWidth(request.Model).Trim(),
            Key = request.Key?.Replace("Bearer ", "", StringComparison.OrdinalIgnoreCase).Trim() ?? stored.Key,
            WaitSeconds = request.WaitSeconds,
            AtOnce = request.AtOnce,
            MaxTokens = request.MaxTokens,
        };
        if (settings.Address.Length > 300 || settings.Endpoint() is not { } endpoint)
            return RefuseField("address", "请填写以 https:// 或 http:// 开头的服务地址，不带账号、密钥和问号后面的内容。");
        if (settings.Enabled && new OutboundConnection(settings.Networks).Refuses(endpoint.DnsSafeHost, listedOnly: endpoint.Scheme == Uri.UriSchemeHttp))
            return RefuseField("address", ModelRefusals.Address.Message);
        if (settings.Model.Length is 0 or > 200)
            return RefuseField("model", "请按服务提供单位给出的名称填写模型名称。");
        if (request.Key is null && stored.Key != "" && settings.Origin() != stored.Origin())
            return RefuseField("key", "服务地址已变更，请重新填写密钥。原来的密钥不会发给新的地址。");
        if (settings.Key.Length > 2000 || settings.Key.Any(sign => sign is <= ' ' or > '~'))
            return RefuseField("key", "密钥中不应有空格、汉字和全角字符，请重新复制。");
        return settings switch
        {
            { WaitSeconds: < 1 or > 600 } => RefuseField("waitSeconds", "最长等待应在 1 至 600 秒之间。"),
            { AtOnce: < 1 or > 50 } => RefuseField("atOnce", "同时调用数应在 1 至 50 之间。"),
            { MaxTokens: < 256 or > 65536 } => RefuseField("maxTokens", "回答长度上限应在 256 至 65536 之间，也可以不填。"),
            _ => settings,
        };

        static Refusal RefuseField(string field, string why) => Refusal.OfField("assistant-setting", field, why);
    }
}
