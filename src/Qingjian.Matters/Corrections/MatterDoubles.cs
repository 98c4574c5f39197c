using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Corrections;

/// <summary>Finds the complaints, clues, tasks and problems that a new entry may duplicate: those that are open or were entered recently.</summary>
internal static class MatterDoubles
{
    private const int RecentDays = 30,
        MaxCandidates = 500;

    public static IServiceCollection AddDoubles(this IServiceCollection services) =>
        services
            .AddSingleton(new DoubleSource("complaint", Permission.ReadCases, (all, entered, ct) => ListComplaintCandidates(Db(all), entered, ct)))
            .AddSingleton(new DoubleSource("clue", Permission.ReadOwnReports, (all, entered, ct) => ListClueCandidates(Db(all), entered, ct)))
            .AddSingleton(
                new DoubleSource("task", Permission.ReadClues, (all, entered, ct) => ListTaskCandidates(Db(all), entered, ct)) { FirmSuffices = true }
            )
            .AddSingleton(new DoubleSource("problem", Permission.CheckOrders, (all, entered, ct) => ListProblemCandidates(Db(all), entered, ct)));

    private static MattersDb Db(IServiceProvider services) => services.GetRequiredService<MattersDb>();

    private static async Task<List<LikelyDouble>> ListComplaintCandidates(MattersDb db, EnteredMatter entered, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var candidates = db.Set<Complaint>()
            .AsNoTracking()
            .Where(each => each.Division == entered.Division || (entered.EnterpriseId != null && each.EnterpriseId == entered.EnterpriseId))
            .Where(each => each.ReceivedAt >= since || each.State == ComplaintState.Received || each.State == ComplaintState.Accepted);
        // Each order of a hotline is entered and answered, also where it repeats another.
        if (UserInput.Text(entered.OuterNumber) is { Length: > 0 } number)
            candidates = candidates.Where(each => each.OuterNumber == null || each.OuterNumber == number);
        return (await candidates.OrderByDescending(each => each.ReceivedAt).Take(MaxCandidates).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/complaints/{each.Id}",
            each.ReceivedAt,
            new(each.EnterpriseId, each.Division, each.Place, each.Text)
        ));
    }

    private static async Task<List<LikelyDouble>> ListClueCandidates(MattersDb db, EnteredMatter entered, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var candidates = db
            .Clues.AsNoTracking()
            .Where(each => each.Division == entered.Division || (entered.EnterpriseId != null && each.EnterpriseId == entered.EnterpriseId))
            .Where(each => each.RegisteredAt >= since || each.FilingDone == null);
        return (await candidates.OrderByDescending(each => each.RegisteredAt).Take(MaxCandidates).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/clues/{each.Id}",
            each.RegisteredAt,
            new(each.EnterpriseId, each.Division, each.Place, AddToClue.GetOriginalContent(each.Content))
        ));
    }

    // Any other pending visit to the enterprise is pointed out, whatever its purpose, because both can be done at once.
    private static async Task<List<LikelyDouble>> ListTaskCandidates(MattersDb db, EnteredMatter entered, CancellationToken ct)
    {
        var candidates = db
            .Tasks.AsNoTracking()
            .Where(each => each.EnterpriseId != null && each.EnterpriseId == entered.EnterpriseId)
            .Where(each => each.FeedbackAt == null && each.ArrivedAt == null && each.State != TaskState.Dismissed && each.State != TaskState.Closed);
        return (await candidates.OrderByDescending(each => each.InitiatedAt).Take(MaxCandidates).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/tasks/{each.Id}",
            each.InitiatedAt,
            new(each.EnterpriseId, each.Division, each.Place, each.Title)
        ));
    }

    private static async Task<List<LikelyDouble>> ListProblemCandidates(MattersDb db, EnteredMatter entered, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var candidates = db.Set<Problem>()
            .AsNoTracking()
            .Where(each => each.Division == entered.Division || (entered.EnterpriseId != null && each.EnterpriseId == entered.EnterpriseId))
            .Where(each => each.State != ProblemState.Withdrawn && (each.ListedAt >= since || each.State != ProblemState.Closed));
        return (await candidates.OrderByDescending(each => each.ListedAt).Take(MaxCandidates).ToListAsync(ct)).ConvertAll(each => new LikelyDouble(
            each.Number,
            each.State.InChinese(),
            $"/problems/{each.Id}",
            each.ListedAt,
            new(each.EnterpriseId, each.Division, each.Target, each.Matter)
        ));
    }
}
