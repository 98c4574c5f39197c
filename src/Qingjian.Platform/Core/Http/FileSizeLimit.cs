using Microsoft.AspNetCore.Http.Metadata;

namespace Qingjian.Platform.Core.Http;

/// <summary>On a route that takes a file in a form. The body may be larger than the file, but a refusal names the limit of the file.</summary>
/// <param name="Largest">Bytes of the file.</param>
/// <param name="Margin">Bytes that the body may have beyond that.</param>
public sealed record FileSizeLimit(long Largest, long Margin = 1 << 20) : IRequestSizeLimitMetadata
{
    /// <inheritdoc />
    public long? MaxRequestBodySize => Largest + Margin;
}
