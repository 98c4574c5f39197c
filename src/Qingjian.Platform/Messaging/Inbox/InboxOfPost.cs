using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The inbox of another post than the one in force.</summary>
public static class InboxOfPost
{
    /// <summary>How many lines its 待办 has.</summary>
    public static async Task<int> CountTodo(this IServiceScopeFactory scopes, Caller post, CancellationToken ct)
    {
        await using var scope = scopes.CreateAsyncScope();
        var services = scope.ServiceProvider;
        services.GetRequiredService<CallerContext>().Current = post;
        return (await services.GetRequiredService<WholeInbox>().Read(InboxBox.Todo, null, 0, ct)).Total;
    }
}
