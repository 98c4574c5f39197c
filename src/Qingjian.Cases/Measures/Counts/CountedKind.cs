using System.Linq.Expressions;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Counts;

/// <summary>One entity that is counted.</summary>
internal sealed class CountedRow
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string CaseId { get; init; }
    public required string CaseNumber { get; init; }

    /// <summary>The party, or the title of the case.</summary>
    public required string Title { get; init; }

    /// <summary>The time that decides in which period the entity is counted.</summary>
    public DateTimeOffset? At { get; init; }
}

/// <summary>A column of the counts of measures. A feature that registers a column as a singleton defines what counts; otherwise its sub-procedure counts from
/// its beginning.</summary>
/// <param name="Key">The name used in URLs.</param>
/// <param name="Title">Chinese word.</param>
/// <param name="Definition">What is counted, and by which date.</param>
/// <param name="Row">Class of the counted entities.</param>
/// <param name="All">The entities that the caller may see.</param>
internal sealed record CountedKind(string Key, string Title, string Definition, Type Row, Func<MattersDb, IQueryable<CountedRow>> All)
{
    public static readonly CountedKind DailyFines = new(
        "daily-fine",
        "按日连续处罚",
        "已立案的按日连续处罚案件，按提请日期；撤销立案的不计",
        typeof(Case),
        db =>
            db.Set<Case>()
                .Where(caseFile => caseFile.OriginalId != null && caseFile.FiledOn != null && caseFile.State != CaseState.FilingRevoked)
                .Select(caseFile => new CountedRow
                {
                    Id = caseFile.Id,
                    Division = caseFile.Division,
                    CaseId = caseFile.Id,
                    CaseNumber = caseFile.Number,
                    Title = caseFile.Title,
                    At = caseFile.CreatedAt,
                })
    );

    /// <param name="key">The name used in URLs.</param>
    /// <param name="title">Chinese word.</param>
    /// <param name="definition">What is counted.</param>
    /// <param name="at">Name of the track's time property that decides the period. A track in which it is null is not counted.</param>
    /// <param name="only">Which tracks count; null for all.</param>
    public static CountedKind Of<T>(string key, string title, string definition, string at, Expression<Func<T, bool>>? only = null)
        where T : SubProcedure => new(key, title, definition, typeof(T), db => db.Set<T>()
                .Where(only ?? (_ => true))
                .Select(procedure => new CountedRow
                {
                    Id = procedure.Id,
                    Division = procedure.Division,
                    CaseId = procedure.CaseId,
                    CaseNumber = procedure.CaseNumber,
                    Title = procedure.PartyName,
                    At = EF.Property<DateTimeOffset?>(procedure, at),
                }));

    /// <summary>Queries the rows counted in an area and period, both for the figure and for its drill-down list.</summary>
    public IQueryable<CountedRow> QueryRows(MattersDb db, ListQuery query) =>
        All(db).Where(row => row.At != null).InDivision(query.Division, row => row.Division).Between(query, row => row.At);
}

/// <summary>All columns: those that features registered, then every other kind of sub-procedure.</summary>
internal sealed class CountedKinds(IEnumerable<CountedKind> registeredKinds, IEnumerable<TrackKind> tracks, IEnumerable<IStateMachine> stateMachines)
{
    public IReadOnlyList<CountedKind> All { get; } =
    [
        .. registeredKinds,
        .. tracks
            .Where(track => registeredKinds.All(kind => kind.Row != track.Row))
            .Select(track => CreateDefaultKind(track, stateMachines.Single(stateMachine => stateMachine.Type == track.Type).Label)),
    ];

    private static CountedKind CreateDefaultKind(TrackKind track, string word) =>
        (CountedKind)
            typeof(CountedKind)
                .GetMethod(nameof(CountedKind.Of))!
                .MakeGenericMethod(track.Row)
                .Invoke(null, [track.Type, word, "按登记日期计数，不论后来的结果", nameof(SubProcedure.BegunAt), null])!;
}
