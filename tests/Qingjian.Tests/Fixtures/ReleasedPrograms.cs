using System.Text.Json;
using Qingjian.Platform.Rules;
using Shouldly;

namespace Qingjian.Tests.Fixtures;

/// <summary>For the tests of what is promised to programs that were written against a release. All other tests call as the pages do.</summary>
internal static class ReleasedPrograms
{
    /// <summary>From now on the client leaves the header out.</summary>
    public static HttpClient AsReleasedProgram(this HttpClient client)
    {
        client.DefaultRequestHeaders.Remove(Strictness.Header);
        return client;
    }

    /// <summary>It leaves the header out for these calls only.</summary>
    public static async Task<T> AsReleasedProgram<T>(this HttpClient client, Func<Task<T>> calls)
    {
        client.AsReleasedProgram();
        try
        {
            return await calls();
        }
        finally
        {
            client.DefaultRequestHeaders.Add(Strictness.Header, "1");
        }
    }

    /// <inheritdoc cref="AsReleasedProgram{T}"/>
    public static Task AsReleasedProgram(this HttpClient client, Func<Task> calls) =>
        client.AsReleasedProgram(async () =>
        {
            await calls();
            return 0;
        });

    /// <summary>Sends a request that must be refused, with the header and without it, and expects the same refusal.</summary>
    public static async Task<HttpResponseMessage> EitherWay(this HttpClient client, Func<Task<HttpResponseMessage>> call)
    {
        var (status, problem) = await client.AsReleasedProgram(call).Refused();
        var answer = await call();
        using var other = JsonDocument.Parse(await answer.Content.ReadAsStringAsync());
        ((int)answer.StatusCode, other.RootElement.Text("code")).ShouldBe((status, problem.Text("code")));
        return answer;
    }
}
