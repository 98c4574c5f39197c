using System.Text.Json.Nodes;
using Qingjian.Platform;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Home;

/// <summary>The division of the installation, its development zones and its borders.</summary>
internal static class HomeModule
{
    /// <summary>The live topic raised when the division, a zone or a border changes.</summary>
    public const string Topic = "place";

    public static void AddHome(this IServiceCollection services)
    {
        services
            .AddOptions<BorderServiceOptions>()
            .BindChecked("Map:Borders")
            .Validate(options => Networks.AreReadable(options.Networks), "Map:Borders:Networks 应为地址或网段，用逗号隔开。")
            .ValidateOnStart();
        services.AddScoped<IHomeBureau, HomeQuestions>().AddScoped<IInstallationArea, HomeQuestions>();
        services.AddScoped<IOpeningSource, PlaceOpening>().AddScoped<TiandituBorders>();
        services.AddSingleton<OwnPlaces>().AddSingleton<MapGround>();
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<OwnPlaces>());
    }

    public static void MapHome(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api").MapGet("/public/place", ShowHome.ShowPublic).Open().WithTags("public").WithSummary("本系统所属的行政区划和机关");
        app.MapGroup("/api")
            .MapGet("/regions/{code}/ground", MapGround.Handle)
            .Open()
            .Produces<JsonObject>(StatusCodes.Status200OK, "application/geo+json")
            .WithTags("places")
            .WithSummary("地图的底层：已有的边界，以及没有边界的县区的大致位置（GeoJSON）");
        var place = app.MapGroup("/api/place").WithTags("places");
        place.MapGet("/", ShowHome.Handle).Requires(Permission.ReadSettings).WithSummary("本系统的行政区划和边界");
        place.MapGet("/offers", ChooseHome.Search).Requires(Permission.ManagePeople).WithSummary("按名称查找省、市、县区");
        place.MapPut("/", ChooseHome.Handle).Requires(Permission.ManagePeople).WithSummary("选定本系统的行政区划");
        place.MapPost("/zones", KeepZones.Add).Requires(Permission.ManagePeople).WithSummary("添加开发区");
        place.MapPut("/zones/{code}", KeepZones.Rename).Requires(Permission.ManagePeople).WithSummary("给开发区改名");
        place.MapDelete("/zones/{code}", KeepZones.Remove).Requires(Permission.ManagePeople).WithSummary("删除开发区");
        place.MapPost("/borders/preview", PreviewBorders.FromFile).Requires(Permission.ManagePeople).DisableAntiforgery().WithSummary("预览边界文件，不保存");
        place.MapPost("/borders/tianditu", PreviewBorders.FromTianditu).Requires(Permission.ManagePeople).WithSummary("从天地图读取边界供预览，不保存");
        place.MapPut("/borders", KeepBorders.Store).Requires(Permission.ManagePeople).WithSummary("保存或者替换区域的边界");
        place.MapPost("/borders/remove", KeepBorders.Remove).Requires(Permission.ManagePeople).WithSummary("删除载入的边界");
    }
}
