using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Platform.Documents.Signing;

/// <summary>Signing keys and their certificates.</summary>
internal static class SigningModule
{
    public const Permission ManagePermission = Permission.ManageSeals;

    public static IServiceCollection AddSigning(this IServiceCollection services)
    {
        services
            .AddOptions<SigningOptions>()
            .BindChecked("Signing")
            .Validate(options => options.Timeout.TotalSeconds is >= 1 and <= 300, "Signing:Timeout 应在 00:00:01 到 00:05:00 之间。")
            .Validate(options => options.Devices.Values.All(each => Path.IsPathRooted(each.Module)), "Signing:Devices 中每个设备的 Module 应为驱动的完整路径。")
            .ValidateOnStart();
        return services
            .AddSingleton<SigningDevices>()
            .AddSingleton<SealServiceClient>()
            .AddSingleton<KeySigners>()
            .AddScoped(scope => new SigningKeys(scope.GetRequiredService<PlatformDb>(), scope.GetRequiredService<KeySigners>()));
    }

    public static void MapSigning(this IEndpointRouteBuilder app)
    {
        var keys = app.MapGroup("/api/signing-keys").WithTags("papers");
        ReadSigningKeys.Map(keys);
        AddSigningKey.Map(keys);
        ConnectSigningKey.Map(keys);
        ChangeSigningKey.Map(keys);
    }
}
