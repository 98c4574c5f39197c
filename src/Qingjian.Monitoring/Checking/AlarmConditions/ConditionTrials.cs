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

/// <summary>What a trial came to.</summary>
/// <param name="From">Data from here on.</param>
/// <param name="Until">Up to here.</param>
/// <param name="Outlets">Outlets in the scope.</param>
/// <param name="WithData">Of them those with values the condition looks at.</param>
/// <param name="Raised">Of them those for which it would have been raised.</param>
/// <param name="Times">Raisings, steps up and repeats in all.</param>
/// <param name="Steps">Newest first, at most 500.</param>
internal sealed record TrialResult(DateTimeOffset From, DateTimeOffset Until, int Outlets, int WithData, int Raised, int Times, IReadOnlyList<TrialStep> Steps);

/// <summary>A trial that was asked for.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Caller">Who asked; it looks at his outlets.</param>
/// <param name="Scope">Which outlets.</param>
/// <param name="Rule">The condition as it stands in the form.</param>
/// <param name="From">Data from here on, Beijing clock.</param>
/// <param name="Until">Up to here.</param>
internal sealed record ConditionTrial(string Id, Caller Caller, AlarmScope Scope, AlarmRule Rule, DateTime From, DateTime Until);

/// <summary>The trials that wait, the one that runs, and the results of the last day. They lie in the database only so that any program can ask, run and show
/// them: plain SQL, without a line in the trail.</summary>
internal sealed class ConditionTrials(MonitoringDb db)
{
    private static readonly TimeSpan Remembered = TimeSpan.FromDays(1);

    private sealed record Row(int Done, int Total, string? Result, string? Fault);

    /// <summary>Takes a trial in; an earlier one of the same person that is not over is given up.</summary>
    public Task Ask(ConditionTrial trial, CancellationToken ct)
    {
        var (person, now, oldest) = (trial.Caller.PersonId, db.Now.ToUnixTimeMilliseconds(), (db.Now - Remembered).ToUnixTimeMilliseconds());
        return db.Database.ExecuteSqlAsync(
            $"""
            DELETE FROM monitoring_condition_trial WHERE asked_at < {oldest} OR person_id = {person} AND result IS NULL AND fault IS NULL;
            INSERT INTO monitoring_condition_trial (id, person_id, asked_at, ask, done, total) VALUES ({trial.Id}, {person}, {now}, {Text(trial)}, 0, 0)
            """,
            ct
        );
    }

    /// <summary>How the one of an id stands, if the person asked for it; else null.</summary>
    public async Task<TryCondition.View?> Find(string id, string person, CancellationToken ct) =>
        await db
            .Database.SqlQuery<Row>($"SELECT done, total, result, fault FROM monitoring_condition_trial WHERE id = {id} AND person_id = {person}")
            .ToListAsync(ct)
            is [var row]
            ? new(row.Done, row.Total, row.Result is null ? null : JsonSerializer.Deserialize<TrialResult>(row.Result, StoredJson.Options), row.Fault)
            : null;

    /// <summary>The next one that waits.</summary>
    public async Task<ConditionTrial?> Next(CancellationToken ct) =>
        await db
            .Database.SqlQuery<string>(
                $"""SELECT ask AS "Value" FROM monitoring_condition_trial WHERE result IS NULL AND fault IS NULL ORDER BY asked_at LIMIT 1"""
            )
            .ToListAsync(ct)
            is [var request]
            ? JsonSerializer.Deserialize<ConditionTrial>(request, StoredJson.Options)
            : null;

    /// <summary>Notes how it stands; false when it was given up.</summary>
    public async Task<bool> Note(string id, TryCondition.View view, CancellationToken ct)
    {
        var result = view.Result is null ? null : Text(view.Result);
        return await db.Database.ExecuteSqlAsync(
                $"UPDATE monitoring_condition_trial SET done = {view.Done}, total = {view.Total}, result = {result}, fault = {view.Fault} WHERE id = {id}",
                ct
            ) > 0;
    }

    private static string Text<T>(T value) => JsonSerializer.Serialize(value, StoredJson.Options);
}
