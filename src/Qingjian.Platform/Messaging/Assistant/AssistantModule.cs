using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>智能助手: the connection to a language model, its settings and its log.</summary>
internal static class AssistantModule
{
    public static IServiceCollection AddAssistant(this IServiceCollection services)
    {
        services
            .AddOptions<AssistantOptions>()
            .BindChecked("Assistant")
            .Validate(settings => Networks.AreReadable(settings.Networks), "Assistant:Networks 应是用逗号隔开的 IP 地址或网段。")
            .Validate(
                settings => settings.Address == "" || settings.Endpoint() is not null,
                "Assistant:Address 应以 https:// 或 http:// 开头，不带账号和参数。"
            )
            .Validate(
                settings => settings is { WaitSeconds: >= 1 and <= 600, AtOnce: >= 1 },
                "Assistant:WaitSeconds 应在 1 至 600 之间，Assistant:AtOnce 至少是 1。"
            );
        return services
            .AddSetting<AssistantOptions>(AssistantSettings.Group)
            .AddSingleton<RunningCalls>()
            .AddScoped(scope => new LanguageModel(
                scope.GetRequiredService<PlatformDb>(),
                scope.GetRequiredService<IOptions<AssistantOptions>>(),
                scope.GetRequiredService<IQuestionInformants>(),
                scope.GetRequiredService<RunningCalls>(),
                scope.GetRequiredService<TimeProvider>()
            ));
    }

    public static void MapAssistant(this IEndpointRouteBuilder app)
    {
        AssistantSettings.Map(app.SettingRoutes());
        ListModelCalls.Map(app.MapGroup("/api/assistant-calls").WithTags("智能助手"));
    }
}
