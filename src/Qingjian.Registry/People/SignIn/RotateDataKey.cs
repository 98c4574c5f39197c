using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Registry.People.SignIn;

/// <summary>更换数据密钥: for the security administrator with the widest area, because one key serves the whole installation.</summary>
internal static class RotateDataKey
{
    /// <param name="After">Number of the newest key.</param>
    internal sealed record Request(int After, CipherSuite Suite);

    public static void Map(IEndpointRouteBuilder app)
    {
        var keys = app.MapGroup("/api/data-keys").WithTags("accounts");
        keys.MapGet("/", Show).Requires(Permission.ManagePeople).WithSummary("查看数据密钥和加密进度");
        keys.MapPost("/", Handle).Requires(Permission.ManagePeople).WithMetadata(Reauthentication.ByPolicy).WithSummary("生成新的数据密钥");
    }

    private static async Task<Ok<KeyRotation.View>> Show(KeyRotation rotation, CancellationToken ct) => TypedResults.Ok(await rotation.Show(ct));

    private static async Task<Refusal?> Handle(Request request, KeyRotation rotation, ISuperiors superiors, CancellationToken ct)
    {
        if (await superiors.HasHolder(Role.SecurityAdministrator, ct))
            return Refusal.Of("data-key-of-superior", "数据密钥对整个系统有效，请由上级的安全管理员更换。");
        if (!Enum.IsDefined(request.Suite))
            return Refusal.OfField("data-key-suite", "suite", "算法请从列出的选项中选择。");
        return await rotation.Rotate(request.After, request.Suite, ct) ? null : Refusal.ChangedByOther;
    }
}
