using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.Staffing;

/// <summary>Registers the services and endpoints that give people and enterprises their accounts.</summary>
internal static class StaffingModule
{
    public static IServiceCollection AddStaffing(this IServiceCollection services) =>
        services
            .AddScoped<CaseTeams>()
            .AddScoped<ICaseTeams, CaseTeams>()
            .AddScoped<IOpeningSource, CaseTeams>()
            .AddScoped<FirstPasswords>()
            .AddScoped<StaffAccounts>()
            .AddScoped<UndoPeople>()
            .AddScoped<IImportKind, PeopleImport>();

    public static void MapStaffing(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/people-sheet", PeopleSheet.Show)
            .WithTags("people")
            .Requires(Permission.ManagePeople)
            .WithSummary("等待导入的人员名单，以及案件各环节有没有人");

        var people = app.MapGroup("/api/people").WithTags("people");
        people.MapGet("/{id}/account", OpenAccount.Show).Requires(Permission.ManagePeople).WithSummary("人员的账号");
        people.MapPost("/{id}/account", OpenAccount.Handle).RequireGrantAccess("为人员开通账号");

        var accounts = app.MapGroup("/api/accounts").WithTags("accounts");
        accounts.MapPost("/{id}/person", JoinAccount.Handle).RequireGrantAccess("将账号关联到人员，或撤销关联");
        accounts.MapPost("/first-passwords", ReissuePasswords.Handle).RequireGrantAccess("重发初始密码");

        var enterprises = app.MapGroup("/api/enterprise-accounts").WithTags("accounts");
        InviteEnterprises.Map(enterprises);
        enterprises.MapPost("/", InviteEnterprises.Handle).RequireGrantAccess("为企业批量开通账号");
    }

    private static void RequireGrantAccess(this RouteHandlerBuilder route, string summary) =>
        route.Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary(summary);
}
