using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Workflows;

// The choice among the posts of a person who works in several at once.
public sealed partial class Workflow<T>
{
    /// <summary>Whether an action that the state allows has anything to work on, and what blocks the caller from taking it.</summary>
    internal async Task<(bool Useful, Refusal? Why)> CheckGuard(ActionDefinition<T> row, T entity, CancellationToken ct)
    {
        var looking = db.Caller;
        db.StandFor(entity);
        try
        {
            if (OnlyWatches(row, entity))
                return (true, Watches(row));
            var (_, useful, why) = await BestPost(row, entity, null, ct);
            return (useful, why);
        }
        finally
        {
            db.Caller = looking;
        }
    }

    // Runs the guard in each of the caller's posts that has the permission, until one allows the action. A refusal that concerns the person applies in every
    // post.
    private async Task<Prospect> BestPost(ActionDefinition<T> row, T entity, object? part, CancellationToken ct)
    {
        var (looking, best) = (db.Caller, (Prospect?)null);
        try
        {
            foreach (var post in looking.InEachPost().Where(row.Suits).DefaultIfEmpty(looking))
            {
                db.Caller = post;
                var work = WorkOn(entity, row.Name, row.Label, ct, part);
                Prospect tried = await row.Useful(services, entity, work) ? new(post, true, await row.Guard(services, entity, work)) : new(post, false, null);
                if (best is null || tried.Distance < best.Distance)
                    best = tried;
                if (best.Distance == 0)
                    break;
            }
            return best!;
        }
        finally
        {
            db.Caller = looking;
        }
    }

    private sealed record Prospect(Caller Post, bool Useful, Refusal? Why)
    {
        public int Distance =>
            !Useful ? 3
            : Why is null ? 0
            : Why.OfPerson ? 2
            : 1;
    }

    private async Task TakePost(ActionDefinition<T> row, T entity, object? part, CancellationToken ct)
    {
        if (db.Caller.Posts.Count > 0 && row.IsAllowedFor(entity))
            db.Caller = (await BestPost(row, entity, part, ct)).Post;
    }
}
