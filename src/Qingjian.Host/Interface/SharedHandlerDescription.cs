using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Qingjian.Host.Interface;

/// <summary>Describes what the framework cannot infer from a handler that runs in the <see cref="SharedHandler"/>.</summary>
internal static class SharedHandlerDescription
{
    public static Task Describe(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken ct)
    {
        var parameters = context.Description.ActionDescriptor.EndpointMetadata.OfType<IParameterBindingMetadata>();
        if (parameters.Any(parameter => parameter.ParameterInfo.IsDefined(typeof(ByIdAttribute), inherit: false)))
            (operation.Parameters ??= []).Insert(
                0,
                new OpenApiParameter
                {
                    Name = "id",
                    In = ParameterLocation.Path,
                    Required = true,
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                }
            );
        // A file is described as plain bytes only where its route names no media type.
        if (operation.Responses!.GetValueOrDefault("200")?.Content is { Count: > 1 } content)
            content.Remove("application/octet-stream");
        return Task.CompletedTask;
    }
}
