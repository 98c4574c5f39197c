using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Host.Abuse;

/// <summary>A response, with the exception that the program logged for it.</summary>
internal sealed record Answer(int Status, string Text, Exception? Fault)
{
    public bool Done => Status is >= 200 and < 300;

    public override string ToString() =>
        Fault?.GetBaseException() is { } cause
            ? $"{Status} {cause.GetType().Name} {cause.Message} {cause.StackTrace?.Split('\n').FirstOrDefault(line => line.Contains("Qingjian.", StringComparison.Ordinal))}"
            : $"{Status} {Text[..Math.Min(200, Text.Length)]}";
}

/// <summary>Users who hold a permission in an area, one user for each, sending requests one after the other.</summary>
internal sealed class Callers : ILoggerProvider, ILogger
{
    private static int asked;
    private readonly HostFixture host;
    private readonly Dictionary<(Role?, string, string?), HttpClient> people = [];
    private Exception? fault;

    public Callers(HostFixture host)
    {
        this.host = host;
        host.Services.GetRequiredService<ILoggerFactory>().AddProvider(this);
    }

    /// <summary>A role with the permission: an official's, where there is one.</summary>
    public static Role RoleOf(Permission permission) =>
        Enum.GetValues<Role>().Where(role => Permissions.Of(role).Contains(permission)).MinBy(role => role >= Role.Enterprise);

    /// <param name="permission">Null for somebody who is not signed in.</param>
    /// <param name="division">Area of the post.</param>
    /// <param name="firm">The enterprise that the user works for, where only enterprises have the permission.</param>
    public async Task<HttpClient> Holding(Permission? permission, string division, string? firm = null)
    {
        Role? role = permission is { } held ? RoleOf(held) : null;
        firm = role == Role.Enterprise ? firm ?? "another-firm" : null;
        if (!people.TryGetValue((role, division, firm), out var client))
            people[(role, division, firm)] = client = role is null ? host.Anonymous() : await host.As(role.Value, division, firm);
        return client;
    }

    public Task<Answer> Ask(HttpClient who, string method, string path, JsonNode? body = null) =>
        Send(who, method, path, body is null ? null : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json"));

    public async Task<Answer> Send(HttpClient who, string method, string path, HttpContent? content)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path) { Content = content };
        // Public endpoints count their calls by address, and all hosts of a run share that count.
        request.Headers.Add("X-Forwarded-For", $"2001:db8:{Interlocked.Increment(ref asked) & 0xFFFF:x}::1");
        fault = null;
        using var answer = await who.SendAsync(request);
        return new((int)answer.StatusCode, Encoding.UTF8.GetString(await answer.Content.ReadAsByteArrayAsync()), fault);
    }

    public ILogger CreateLogger(string categoryName) =>
        categoryName == typeof(UnhandledErrors).FullName ? this : Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance;

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        fault = exception;

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose()
    {
        foreach (var client in people.Values)
            client.Dispose();
    }
}
