namespace Qingjian.Platform.Core.Http;

/// <summary>Converts the responses of an outside service to UTF-8, so that libraries can also read a service that answers in GBK.</summary>
/// <param name="inner">The handler that calls the service.</param>
/// <param name="maxBytes">The maximum size of a response in bytes.</param>
public sealed class TextAnswers(HttpMessageHandler inner, int maxBytes) : DelegatingHandler(inner)
{
    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var answer = await base.SendAsync(request, cancellationToken);
        using var originalContent = answer.Content;
        await originalContent.LoadIntoBufferAsync(maxBytes, cancellationToken);
        var type = originalContent.Headers.ContentType;
        var text = EncodedText.ReadResponse(await originalContent.ReadAsByteArrayAsync(cancellationToken), type?.CharSet);
        answer.Content = new StringContent(text, Encoding.UTF8, type?.MediaType ?? "text/plain");
        return answer;
    }
}
