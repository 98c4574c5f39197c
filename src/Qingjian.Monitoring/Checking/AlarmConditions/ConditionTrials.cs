using Qingjian.Judgement.AlarmConditions;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>When a condition would have been raised for an outlet.</summary>
internal sealed record TrialStep(
    string OutletId,
    string OutletName,
    string EnterpriseName,
    AlarmEventKind Kind,
    string LevelName,
    string Colour,
    DateTimeOffset At,
    string Say
);

/// <summary>The result of a trial.</summary>
/// <param name="From">Start of the data period.</param>
/// <param name="Until">End of the data period.</param>
/// <param name="Outlets">Outlets in the scope.</param>
/// <param name="WithData">The number of those outlets that have values the condition evaluates.</param>
/// <param name="Raised">The number of those outlets for which the alarm would have been raised.</param>
/// <param name="Times">Raisings, steps up and repeats in all.</param>
/// <param name="Steps">Newest first, at most 500.</param>
internal sealed record TrialResult(DateTimeOffset From, DateTimeOffset Until, int Outlets, int WithData, int Raised, int Times, IReadOnlyList<TrialStep> Steps);

/// <summary>A trial that was asked for.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Caller">The person who requested the trial, which covers his outlets.</param>
/// <param name="Scope">Which outlets.</param>
/// <param name="Rule">The condition as it stands in the form.</param>
/// <param name="From">Start of the data period, Beijing clock.</param>
/// <param name="Until">End of the data period.</param>
internal sealed record ConditionTrial(string Id, Caller Caller, AlarmScope Scope, AlarmRule Rule, DateTime From, DateTime Until);

/// <summary>The trials that wait, the one that runs, and the results of the last day. They are stored in the database only so that any program can request, run
/// and show them: plain SQL, without an entry in the audit log.</summary>
internal sealed class ConditionTrials(MonitoringDb db)
{
    private static readonly TimeSpan Retention = TimeSpan.FromDays(1);

    private sealed record Row(int Done, int Total, string? Result, string? Fault);

    /// <summary>Queues a trial and cancels any unfinished earlier trial of the same person.</summary>
    public Task Enqueue(ConditionTrial trial, CancellationToken ct)
    {
        var (person, now, oldest) = (trial.Caller.PersonId, db.Now.ToUnixTimeMilliseconds(), (db.Now - Retention).ToUnixTimeMilliseconds());
        return db.Database.ExecuteSqlAsync(
            $"""
            DELETE FROM monitoring_condition_trial WHERE asked_at < {oldest} OR person_id = {person} AND result IS NULL AND fault IS NULL;
            INSERT INTO monitoring_condition_trial (id, person_id, asked_at, ask, done, total) VALUES ({trial.Id}, {person}, {now}, {ToJson(trial)}, 0, 0)
            """,
            ct
        );
    }

    /// <summary>The progress of the trial with this id; null unless this person requested it.</summary>
    public async Task<TryCondition.View?> Find(string id, string person, CancellationToken ct) =>
        await db
            .Database.SqlQuery<Row>($"SELECT done, total, result, fault FROM monitoring_condition_trial WHERE id = {id} AND person_id = {person}")
            .ToListAsync(ct)
            is [var row]
            ? new(row.Done, row.Total, row.Result is null ? null : JsonSerializer.Deserialize<TrialResult>(row.Result, StoredJson.Options), row.Fault)
            : null;

    /// <summary>The oldest waiting trial.</summary>
    public async Task<ConditionTrial?> FindNextWaiting(CancellationToken ct) =>
        await db
            .Database.SqlQuery<string>(
                $"""SELECT ask AS "Value" FROM monitoring_condition_trial WHERE result IS NULL AND fault IS NULL ORDER BY asked_at LIMIT 1"""
            )
            .ToListAsync(ct)
            is [var request]
            ? JsonSerializer.Deserialize<ConditionTrial>(request, StoredJson.Options)
            : null;

    /// <summary>Stores the progress of a trial. Returns false when the trial has been cancelled.</summary>
    public async Task<bool> Note(string id, TryCondition.View view, CancellationToken ct)
    {
        var result = view.Result is null ? null : ToJson(view.Result);
        return await db.Database.ExecuteSqlAsync(
                $"UPDATE monitoring_condition_trial SET done = {view.Done}, total = {view.Total}, result = {result}, fault = {view.Fault} WHERE id = {id}",
                ct
            ) > 0;
    }

    private static string ToJson<T>(T value) => JsonSerializer.Serialize(value, StoredJson.Options);
}
