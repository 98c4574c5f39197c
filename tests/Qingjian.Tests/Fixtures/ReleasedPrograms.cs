using Qingjian.Platform.Rules;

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
}
