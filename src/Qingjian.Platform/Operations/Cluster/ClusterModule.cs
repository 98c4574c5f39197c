using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

internal static class ClusterModule
{
    public static IServiceCollection AddCluster(this IServiceCollection services)
    {
        services
            .AddOptions<ClusterOptions>()
            .BindChecked("Cluster")
            .Validate<IOptions<StorageOptions>>(
                (cluster, storage) => cluster.Roles is null || storage.Value.Kind == StorageKind.Postgres,
                "Cluster:Roles 只能和 PostgreSQL 一起使用。请加上 Storage:Kind=Postgres，或去掉 Cluster:Roles"
            )
            .Validate(
                cluster => cluster.Roles is not { } roles || (roles != 0 && (roles & ~Node.AnyRole) == 0),
                "Cluster:Roles 请从 gateway、worker、web、public 中选，用逗号隔开"
            )
            .ValidateOnStart();
        services.AddSingleton<Node>().AddSingleton<Leases>().AddSingleton<ClusterNotifications>().AddSingleton<MasterKey>().AddSingleton<SharedKeys>();
        return Background.IsEnabled ? services.AddHostedService<KeepName>().AddHostedService(all => all.GetRequiredService<ClusterNotifications>()) : services;
    }
}
