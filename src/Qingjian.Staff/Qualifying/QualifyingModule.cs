using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Staff.Qualifying;

/// <summary>What officers are qualified for, and until when.</summary>
internal static class QualifyingModule
{
    public static void AddQualifying(this IServiceCollection services)
    {
        services.AddSingleton<PostTrainingLaw>().AddScoped<QualificationTerms>().AddScoped<IDataset, QualificationSet>();
        services.AddScoped<IDeviceSkills, DeviceSkills>().AddScoped<IInboxSource, QualificationInbox>();
    }

    public static void MapQualifying(this IEndpointRouteBuilder app)
    {
        var qualifications = app.MapGroup("/api/qualifications").WithTags("staff");
        ListQualifications.Map(qualifications);
        qualifications.MapPost("/", EnterQualification.Handle).Requires(Permission.KeepStaffFiles).WithSummary("登记人员资格");
        qualifications.MapPost("/{id}/withdraw", WithdrawQualification.Handle).Requires(Permission.KeepStaffFiles).WithSummary("撤销人员资格");
    }
}
