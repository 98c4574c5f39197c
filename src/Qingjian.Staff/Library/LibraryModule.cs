using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Staff.Library;

/// <summary>微讲堂, cases of use and teaching material, by kind of equipment and by industry.</summary>
internal static class LibraryModule
{
    public static IServiceCollection AddLibrary(this IServiceCollection services) =>
        services.AddScoped<GuideFiles>().AddScoped<KeepLibrary>().AddSingleton(new KindWord(KeepLibrary.Type, "装备资料"));

    public static void MapLibrary(this ModelBuilder model) => model.Entity<LibraryItem>().Property(item => item.Files).AsJson();

    public static void MapLibrary(this IEndpointRouteBuilder app)
    {
        var library = app.MapGroup("/api/equipment-library").WithTags("equipment");
        ListLibrary.Map(library);
        library.MapPost("/", KeepLibrary.Add).Requires(Permission.KeepEquipment).WithSummary("新增装备资料");
        library.MapPut("/{id}", KeepLibrary.Rewrite).Requires(Permission.KeepEquipment).WithSummary("修改装备资料");
        library.MapDelete("/{id}", KeepLibrary.Remove).Requires(Permission.KeepEquipment).WithSummary("删除装备资料");
    }
}
