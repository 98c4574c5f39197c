using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The inbox of a post other than the current one.</summary>
public static class InboxOfPost
{
    /// <summary>Counts the post's 待办 as its badge does.</summary>
    public static Task<int> CountTodo(this IServiceScopeFactory scopes, Caller post, CancellationToken ct) => scopes.ReadInboxOf(post, async inbox =>
        {
            var (boxes, ofOthers) = await inbox.CountByBox(ct);
            return boxes[InboxBox.Todo] - ofOthers;
        });

    internal static async Task<T> ReadInboxOf<T>(this IServiceScopeFactory scopes, Caller post, Func<WholeInbox, Task<T>> read)
    {
        await using var scope = scopes.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = post;
        return await AnswerSharing.RunAs(post, scope.ServiceProvider, () => read(scope.ServiceProvider.GetRequiredService<WholeInbox>()));
    }
}
