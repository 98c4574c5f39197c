using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Qingjian.Registry;

namespace Qingjian.Host.Interface;

/// <summary>Documents who may make each call, using the same access rule that guards the call.</summary>
internal static class CallAccess
{
    private const string TokenScheme = "token",
        KeyScheme = "key";

    public static void AddSchemes(OpenApiDocument document)
    {
        document.AddComponent(TokenScheme, Bearer("个人令牌，在“我的会话与令牌”页新建。权限和数据范围与本人的岗位相同。"));
        document.AddComponent(KeyScheme, Bearer("接口密钥，以 qjk_ 开头，由安全管理员签发给其他系统。只能调用列有 key 的接口，并须获授相应的权限。"));
    }

    /// <summary>Writes a call as its method and route, without the constraints of parameters.</summary>
    public static string FormatCall(ApiDescription call) => $"{call.HttpMethod} /{Regex.Replace(call.RelativePath!.TrimEnd('/'), @":\w+", "")}";

    public static Task Describe(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken ct)
    {
        var call = context.Description;
        if (call.ActionDescriptor.EndpointMetadata.OfType<AccessRule>().LastOrDefault()?.Permission is not { } permission)
        {
            operation.Description = "无须登录。";
            return Task.CompletedTask;
        }
        var acceptsKeys = SignInModule.OpensToKeys(FormatCall(call), permission);
        operation.Description =
            permission == Permission.SignedIn ? "须登录，不要求其他职责。" : $"所需职责：{PermissionLabels.All.First(each => each.Duty == permission).Words}。";
        (operation.Extensions ??= new Dictionary<string, IOpenApiExtension>())["x-duty"] = new JsonNodeExtension(
            JsonValue.Create(JsonNamingPolicy.CamelCase.ConvertName(permission.ToString()))
        );
        if (SignInModule.IsForBrowsers(call.ActionDescriptor.EndpointMetadata))
            operation.Description += "只能登录后在页面上办理，不接受令牌。";
        else
            operation.Security = acceptsKeys ? [RequireScheme(TokenScheme), RequireScheme(KeyScheme)] : [RequireScheme(TokenScheme)];
        return Task.CompletedTask;

        OpenApiSecurityRequirement RequireScheme(string scheme) => new() { [new OpenApiSecuritySchemeReference(scheme, context.Document)] = [] };
    }

    private static OpenApiSecurityScheme Bearer(string description) =>
        new()
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = description,
        };
}
