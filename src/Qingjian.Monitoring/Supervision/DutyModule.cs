using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Supervision.DutyDesk;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Monitoring.Supervision;

/// <summary>值守: roster, alarm board and handover of the 24-hour watch.</summary>
public static class DutyModule
{
    /// <summary>Registers the services of the 24-hour watch. Needs supervision.</summary>
    public static IServiceCollection AddDuty(this IServiceCollection services)
    {
        services.AddOptions<DutyOptions>().BindChecked("Duty").ValidateOnStart();
        services
            .AddHandler<VerdictReached, RaiseAlarm>()
            .AddHandler<LinkSilent, RaiseAlarm>()
            .AddHandler<SupervisionEvent, RaiseAlarm>()
            .AddHandler<OrderUnanswered, RaiseAlarm>();
        services.AddHandler<OrderDecided, EndAlarms>();
        services.AddMessageKind("duty.unattended", "报警无人处置");
        services.AddScoped<DemoRoster>().AddScoped<IOpenAlarms, OpenAlarms>().AddScoped<IShifts, Shifts>();
        return services.AddRecurring<TellUnattended>(TimeSpan.FromMinutes(1)).AddRecurring<ClipEvents>(TimeSpan.FromMinutes(1));
    }

    /// <summary>Puts people on the demo city's 24-hour watch; does nothing where a roster exists.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="division">Division code of the city.</param>
    /// <param name="ct">Cancels.</param>
    public static async Task SeedDutyRoster(this IServiceProvider services, string division, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        await scope.ServiceProvider.GetRequiredService<DemoRoster>().Run(division, ct);
    }

    /// <summary>Maps the endpoints of the 24-hour watch.</summary>
    public static void MapDuty(this IEndpointRouteBuilder app)
    {
        var duty = app.MapGroup("/api/duty").WithTags("duty");
        ListShifts.Map(duty);
        RosterActions.Map(duty.MapGroup("/shifts"));
        HandOver.Map(duty.MapGroup("/handovers"));
        AnswerAlarm.Map(duty.MapGroup("/alarms"));
    }
}
