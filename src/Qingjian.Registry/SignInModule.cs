using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Qingjian.Platform;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.People.SignIn.Factors;
using Qingjian.Registry.People.SignIn.Guessing;
using Qingjian.Registry.People.SignIn.Keys;
using Qingjian.Registry.People.SignIn.Office;
using Qingjian.Registry.People.SignIn.Outside;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Registry.People.SignIn.Review;
using Qingjian.Registry.Staffing;
using Qingjian.Registry.Webhooks;

namespace Qingjian.Registry;

/// <summary>Accounts, posts, sessions, personal tokens and keys of other systems.</summary>
public static class SignInModule
{
    /// <summary>Registers sign-in; its migrations are stored with Registry's.</summary>
    public static IServiceCollection AddSignIn(this IServiceCollection services)
    {
        services.AddOptions<AccessOptions>().BindChecked("SignIn").ValidateOnStart();
        services.AddModuleDb<SignInDb>("registry").AddSingleton<SetupCode>().AddScoped<ISuperiors, Superiors>();
        services.AddScoped<IOfficeSettings, OfficeQuestions>().AddScoped<IInboxSource, WaitingPostInbox>();
        services.AddIdentityCore<Account>(identity => identity.User.AllowedUserNameCharacters = null!).AddPasswordValidator<PasswordRules>();
        // Identity's own length and digit rules are relaxed, because the password profile decides.
        services.Configure<IdentityOptions>(identity =>
            identity.Password = new PasswordOptions
            {
                RequiredLength = 10,
                RequireDigit = false,
                RequireLowercase = false,
                RequireUppercase = false,
                RequireNonAlphanumeric = false,
                RequiredUniqueChars = 1,
            }
        );
        services.AddScoped<IUserStore<Account>>(scope => new UserOnlyStore<Account, SignInDb, string>(scope.GetRequiredService<SignInDb>())
        {
            AutoSaveChanges = false,
        });
        services
            .AddOptions<PasswordHasherOptions>()
            .Configure<IOptions<AccessOptions>>((hasher, access) => hasher.IterationCount = access.Value.PasswordRounds);
        IdentityService.Add(services);
        services.AddSingleton<Policies.Cache>().AddScoped<Policies>().AddSingleton<CallRates>().AddScoped<SecondFactors>();
        services.AddScoped<Tallies>().AddScoped<CredentialChecker>().AddScoped<FailedSignIns>().AddScoped<IInboxSource, GuessingInbox>();
        services.AddScoped<IInboxSource, GraceInbox>();
        services.AddRecurring<SumFailedSignIns>(FailedSignIns.Window);
        services
            .AddWorkflow<RegistryDb, ApiKey>(ApiKeyStateMachine.Table)
            .Corrects<ApiKey>(it =>
                it.RequiresAny(Permission.ManagePeople)
                    .Field(x => x.Contact)
                    .CorrectedBy("limit", "renew")
                    .NotCorrected("权限和数据范围只能通过签发新的密钥改变。")
                    .WithdrawnBy("revoke")
            )
            .AddRecurring<ExpireApiKeys>(TimeSpan.FromHours(1));
        services.AddScoped<AdmitKey>().AddSingleton<KeyQuotas>().AddSingleton<KeyUse>();
        services.AddWebhooks();
        services.AddStaffing();
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<KeyUse>());
        return services
            .AddScoped<Sessions>()
            .AddScoped<Platform.Core.Clocks.IClockHoldListener, EndFutureSessions>()
            .AddScoped<IPostHolders, PostHolders>()
            .AddScoped<ISignedIn, SignedInPeople>()
            .AddScoped<Platform.Core.Corrections.ICorrectionLookups, CorrectionLookups>()
            .AddScoped<IEndedPosts, PostHolders>()
            .AddScoped<IPostCallers, PostHolders>()
            .AddScoped<PostHolders>()
            .AddScoped<Platform.Documents.OfficialSeals.Seals.IOfficials, People.Officials>()
            .AddScoped<FindDoubtfulAccess>()
            .AddScoped<IInboxSource, LeaversInbox>()
            .AddScoped<Accounts>()
            .AddScoped<IEnterpriseContacts, WeComContacts>()
            .AddScoped<IOutsideBodies, OutsideBodies>();
    }

    /// <summary>Adds the middleware that identifies the caller of each request.</summary>
    public static void UseSignIn(this IApplicationBuilder app)
    {
        // Handles the callback of the identity service. If the framework added it, it would run before the proxy's headers are read.
        app.UseAuthentication();
        app.Use(IdentifyCaller.Run);
    }

    /// <summary>The one-time code with which the first administrator is created; null once there is an account, and in a program without pages.</summary>
    public static async Task<string?> FirstAdministratorCode(this IServiceProvider services)
    {
        if (!services.GetRequiredService<Node>().HasAnyRole(NodeRoles.Web))
            return null;
        await using var scope = services.CreateAsyncScope();
        return await FirstAdministrator.Code(
            scope.ServiceProvider.GetRequiredService<SignInDb>(),
            services.GetRequiredService<SetupCode>(),
            CancellationToken.None
        );
    }

    /// <summary>Removes the second factor of a security administrator, who sets up a new one after signing in with his password.</summary>
    /// <returns>Why it was not done; null when it was.</returns>
    public static async Task<Refusal?> ResetSecondFactor(this IServiceProvider services, string userName, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        return await RestoreAccess.ResetFactorOnServer(userName, scope.ServiceProvider, ct);
    }

    /// <summary>Session, token and account endpoints.</summary>
    public static void MapSignIn(this IEndpointRouteBuilder app)
    {
        SessionEndpoints.Map(app);
        ListColleagues.Map(app);
        ScreenKey.Map(app);
        AccountEndpoints.Map(app);
        AccessReview.Map(app);
        SmallOffice.Map(app);
        app.MapStaffing();
        WeComContacts.Map(app.MapGroup("/api/session").WithTags("session"), app.MapGroup("/api/accounts").WithTags("accounts"));
        SignInFromOutside.Map(app);
        IdentitySettings.Map(app);
        ApiKeyEndpoints.Map(app);
        WebhookEndpoints.Map(app);
        RotateDataKey.Map(app);
        FirstAdministrator.Map(app);
        DemoAccounts.Map(app);
    }

    /// <summary>Whether the key of another system can be given the right to a call.</summary>
    /// <param name="call">Method and route, e.g. <c>POST /api/clues</c>.</param>
    /// <param name="asked">The permission that the call's endpoint requires.</param>
    public static bool OpensToKeys(string call, Platform.Core.Access.Permission asked) => KeyRights.CanAnyKeyCall(call, asked);

    /// <summary>Whether an endpoint with this metadata refuses tokens, so that only a signed-in browser can call it.</summary>
    public static bool IsForBrowsers(IEnumerable<object> metadata) => metadata.OfType<Reauthentication>().LastOrDefault() == Reauthentication.Always;
}
