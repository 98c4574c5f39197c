using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Corrections;

/// <summary>Finds the complaints, clues, tasks and problems that a new entry may duplicate: those that are open or were entered recently.</summary>
internal static class MatterDoubles
{
    private const int RecentDays = 30,
        Max = 500;

    public static IServiceCollection AddDoubles(this IServiceCollection services) =>
        services
            .AddSingleton(new DoubleSource("complaint", Permission.ReadCases, (all, what, ct) => Complaints(Db(all), what, ct)))
            .AddSingleton(new DoubleSource("clue", Permission.ReadOwnReports, (all, what, ct) => Clues(Db(all), what, ct)))
            .AddSingleton(new DoubleSource("task", Permission.ReadClues, (all, what, ct) => Tasks(Db(all), what, ct)) { FirmSuffices = true })
            .AddSingleton(new DoubleSource("problem", Permission.CheckOrders, (all, what, ct) => Problems(Db(all), what, ct)));

    private static MattersDb Db(IServiceProvider services) => services.GetRequiredService<MattersDb>();

    private static async Task<List<LikelyDouble>> Complaints(MattersDb db, EnteredMatter what, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var near = db.Set<Complaint>()
            .AsNoTracking()
            .Where(each => each.Division == what.Division || (what.EnterpriseId != null && each.EnterpriseId == what.EnterpriseId))
            .Where(each => each.ReceivedAt >= since || each.State == ComplaintState.Received || each.State == ComplaintState.Accepted);
        // Each order of a hotline is entered and answered, also where it repeats another.
        if (UserInput.Text(what.OuterNumber) is { Length: > 0 } number)
            near = near.Where(each => each.OuterNumber == null || each.OuterNumber == number);
        return (await near.OrderByDescending(each => each.ReceivedAt).Take(Max).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/complaints/{each.Id}",
            each.ReceivedAt,
            new(each.EnterpriseId, each.Division, each.Place, each.Text)
        ));
    }

    private static async Task<List<LikelyDouble>> Clues(MattersDb db, EnteredMatter what, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var near = db
            .Clues.AsNoTracking()
            .Where(each => each.Division == what.Division || (what.EnterpriseId != null && each.EnterpriseId == what.EnterpriseId))
            .Where(each => each.RegisteredAt >= since || each.FilingDone == null);
        return (await near.OrderByDescending(each => each.RegisteredAt).Take(Max).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/clues/{each.Id}",
            each.RegisteredAt,
            new(each.EnterpriseId, each.Division, each.Place, AddToClue.Reported(each.Content))
        ));
    }

    // Any other pending visit to the enterprise is pointed out, whatever its purpose, because both can be done at once.
    private static async Task<List<LikelyDouble>> Tasks(MattersDb db, EnteredMatter what, CancellationToken ct)
    {
        var near = db
            .Tasks.AsNoTracking()
            .Where(each => each.EnterpriseId != null && each.EnterpriseId == what.EnterpriseId)
            .Where(each => each.FeedbackAt == null && each.ArrivedAt == null && each.State != TaskState.Dismissed && each.State != TaskState.Closed);
        return (await near.OrderByDescending(each => each.InitiatedAt).Take(Max).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/tasks/{each.Id}",
            each.InitiatedAt,
            new(each.EnterpriseId, each.Division, each.Place, each.Title)
        ));
    }

    private static async Task<List<LikelyDouble>> Problems(MattersDb db, EnteredMatter what, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var near = db.Set<Problem>()
            .AsNoTracking()
            .Where(each => each.Division == what.Division || (what.EnterpriseId != null && each.EnterpriseId == what.EnterpriseId))
            .Where(each => each.State != ProblemState.Withdrawn && (each.ListedAt >= since || each.State != ProblemState.Closed));
        return (await near.OrderByDescending(each => each.ListedAt).Take(Max).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/problems/{each.Id}",
            each.ListedAt,
            new(each.EnterpriseId, each.Division, each.Target, each.Matter)
        ));
    }
}
