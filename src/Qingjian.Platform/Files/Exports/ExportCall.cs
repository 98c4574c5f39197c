using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;

namespace Qingjian.Platform.Files.Exports;

/// <summary>The request for an export, repeated within the program so that it can outlive the connection. Its answer goes to a temporary file.</summary>
internal sealed class ExportCall : IAsyncDisposable
{
    private readonly FileStream file = TemporaryFile.Open();
    private readonly CancellationTokenSource cancellation = new();
    private readonly AsyncServiceScope scope;

    /// <param name="outer">The original request.</param>
    /// <param name="post">The post in which the request was made.</param>
    /// <param name="answer">Answers the inner request.</param>
    public ExportCall(HttpContext outer, string post, RequestDelegate answer)
    {
        scope = outer.RequestServices.CreateAsyncScope();
        var inner = InnerCalls.CreateContext(outer, HttpMethods.Get, outer.Request.Path, scope.ServiceProvider);
        (inner.Request.QueryString, inner.Response.Body, inner.RequestAborted) = (outer.Request.QueryString, file, cancellation.Token);
        inner.Features.Set(this);
        (Post, Response, Progress) = (post, inner.Response, scope.ServiceProvider.GetRequiredService<ExportProgress>());
        Answered = Task.Run(() => answer(inner));
    }

    public string Post { get; }
    public ExportProgress Progress { get; }
    public HttpResponse Response { get; }
    public Task Answered { get; }

    /// <summary>Waits for the answer, but no longer than given.</summary>
    public async Task<bool> EndsWithin(TimeSpan time, CancellationToken token)
    {
        await Answered.WaitAsync(time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        token.ThrowIfCancellationRequested();
        return Answered.IsCompleted;
    }

    /// <summary>Why the response is not a file, in Chinese; null if it is one.</summary>
    public async Task<string?> ReadFailure()
    {
        await Answered;
        if (Response.StatusCode == StatusCodes.Status200OK)
            return null;
        file.Position = 0;
        return (file.Length == 0 ? new() : await JsonSerializer.DeserializeAsync<InnerProblem>(file, JsonSerializerOptions.Web))!.Title;
    }

    /// <summary>Copies the response to the outer request, whether it is a file or a refusal.</summary>
    public async Task CopyTo(HttpContext outer)
    {
        await Answered;
        outer.Response.StatusCode = Response.StatusCode;
        foreach (var (name, value) in Response.Headers)
            outer.Response.Headers[name] = value;
        file.Position = 0;
        await file.CopyToAsync(outer.Response.Body, outer.RequestAborted);
    }

    /// <summary>Ends the request if it is still running.</summary>
    public async ValueTask DisposeAsync()
    {
        await cancellation.CancelAsync();
        await Answered.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await scope.DisposeAsync();
        await file.DisposeAsync();
        cancellation.Dispose();
    }
}
