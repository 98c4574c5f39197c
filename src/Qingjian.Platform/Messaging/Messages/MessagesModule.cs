using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Events;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Messaging.Messages;

internal static class MessagesModule
{
    public static IServiceCollection AddMessages(this IServiceCollection services)
    {
        services
            .AddOptions<MessageOptions>()
            .BindChecked("Messages")
            .Validate(mine => Networks.AreReadable(mine.Networks), "Messages:Networks 应为地址或网段，用逗号隔开，例如 10.5.0.7,10.20.0.0/24。")
            .ValidateOnStart();
        services.AddSingleton<Certificates>().AddSingleton<MailServer>().AddSingleton<MessageSender>().AddSingleton<SendMessages>();
        services.AddRecurring<WatchReceivers>(WatchReceivers.Every).AddScoped<IInboxSource, ReceiverInbox>();
        services.AddScoped(scope => new PublicMail(scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<MessageSender>()));
        services.AddHandler<OutsideNotice, PlaceMessages>();
        services.AddRecurring<AnnounceWork>(AnnounceWork.Every).AddScoped<RemindColleagues>();
        foreach (var kind in AnnounceWork.Kinds.Append(RemindColleagues.Kind))
            services.AddSingleton(kind);
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<SendMessages>());
        return services;
    }

    public static void MapMessages(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api/workbench")
            .WithTags("我的待办")
            .MapPost("/remind", RemindColleagues.Handle)
            .Requires(Permission.ReadCases)
            .WithSummary("提醒同事办理本人正在等待的事项");
        var messages = app.MapGroup("/api/messages").WithTags("messages");
        ChannelActions.Map(messages.MapGroup("/channels").ForWholeInstallation());
        TestChannel.Map(messages.MapGroup("/channels"));
        TemplateActions.Map(messages.MapGroup("/templates").ForWholeInstallation());
        SubscriptionActions.Map(messages.MapGroup("/subscriptions"));
        MessageRecords.Map(messages.MapGroup("/records"));
        Receipts.Map(messages.MapGroup("/receipts"));
    }
}
