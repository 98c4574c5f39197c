using Qingjian.Platform;
using Qingjian.Staff.Agencies;
using Qingjian.Staff.Careers;
using Qingjian.Staff.Equipment;
using Qingjian.Staff.Examining;
using Qingjian.Staff.Experts;
using Qingjian.Staff.Library;
using Qingjian.Staff.Practice;
using Qingjian.Staff.Qualifying;
using Qingjian.Staff.Standard;
using Qingjian.Staff.Training;

namespace Qingjian.Staff;

/// <summary>人 beyond name and certificate: files of officers, training and equipment.</summary>
public static class StaffModule
{
    /// <summary>Registers the module's services.</summary>
    public static IServiceCollection AddStaff(this IServiceCollection services)
    {
        services.AddModuleDb<StaffDb>("staff");
        services.AddSingleton<EquipmentLaw>().AddScoped<Colleagues>();
        services.AddTraining().AddExamining();
        services.AddEquipment().AddLibrary();
        services.AddQualifying();
        services.AddCareers();
        services.AddAgencies();
        services.AddExperts().AddPractice();
        return services;
    }

    /// <summary>Maps the module's endpoints.</summary>
    public static void MapStaff(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/equipment-kinds", (EquipmentLaw law) => TypedResults.Ok(law.Now.Equipment))
            .Requires(Permission.ReadPeople)
            .WithTags("equipment")
            .WithSummary("装备的种类");
        app.MapTraining();
        app.MapExamining();
        app.MapEquipment();
        app.MapLibrary();
        app.MapQualifying();
        app.MapCareers();
        app.MapAgencies();
        app.MapExperts();
        app.MapPractice();
    }
}
