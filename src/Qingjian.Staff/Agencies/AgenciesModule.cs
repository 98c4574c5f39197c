using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Access;
using Qingjian.Platform.Datasets;
using Qingjian.Platform.Edge;

namespace Qingjian.Staff.Agencies;

/// <summary>Posts of the agencies, and the people who fill them.</summary>
internal static class AgenciesModule
{
    public static void AddAgencies(this IServiceCollection services) =>
        services
            .AddSingleton<IssuingNames>()
            .AddScoped<ListStaff>()
            .AddScoped<IDataset, OfficerSet>()
            .AddScoped<IDataset, AgencySet>()
            .AddScoped<IDataset, TownshipSet>();

    public static void MapAgencies(this IEndpointRouteBuilder app)
    {
        var staff = app.MapGroup("/api").WithTags("staff");
        staff.MapGet("/staff-files", ListStaff.Handle).Requires(Duty.ReadPeople);
        staff.MapGet("/staff-files/export", ListStaff.Export).Requires(Duty.ReadPeople);
        staff.MapGet("/establishments", ReadAgencies.Handle).Requires(Duty.ReadPeople);
        staff.MapPost("/establishments/{id}", SetEstablishment.Handle).Requires(Duty.KeepStaffFiles);
    }
}
