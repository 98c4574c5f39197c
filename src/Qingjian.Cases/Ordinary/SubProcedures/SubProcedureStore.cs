namespace Qingjian.Cases.Ordinary.SubProcedures;

/// <summary>A kind of sub-procedure, as the case knows it.</summary>
/// <param name="Type">Entity type in the audit log and the evidence log.</param>
/// <param name="Row">Its class.</param>
/// <param name="Served">Runs when one of the sub-procedure's papers is served; null if service has no effect.</param>
internal sealed record TrackKind(string Type, Type Row, Func<CaseWork, SubProcedure, PaperServed, Task<Refusal?>>? Served);

/// <summary>One sub-procedure on the page of its case.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Kind">Chinese word for its kind.</param>
/// <param name="Title">Number and party.</param>
/// <param name="State">Chinese word for its state.</param>
/// <param name="Path">Its page.</param>
/// <param name="Step">What is to be done; null once it is over.</param>
/// <param name="DueAt">Last instant of its clock that ends first.</param>
/// <param name="BegunAt">When it began.</param>
internal sealed record TrackLine(string Id, string Kind, string Title, string State, string Path, string? Step, DateTimeOffset? DueAt, DateTimeOffset BegunAt)
{
    /// <summary>The step is for the reader to take.</summary>
    public bool Mine { get; init; }

    /// <summary>The line as one reader sees it: his own step takes precedence over those of others.</summary>
    public static TrackLine ForReader(SubProcedure procedure, Caller reader, DateTimeOffset now) =>
        procedure.DescribeForInbox().Entries.FirstOrDefault(entry => entry.Box == InboxBox.Todo && entry.IsFor(reader, now)) is { } ownEntry
            ? Of(procedure) with
            {
                Step = ownEntry.Step,
                Mine = true,
            }
            : Of(procedure);

    public static TrackLine Of(SubProcedure procedure)
    {
        var summary = procedure.DescribeForInbox();
        var step = summary.Entries.FirstOrDefault(entry => entry.Box == InboxBox.Todo)?.Step;
        return new(procedure.Id, summary.Kind, summary.Title, summary.State, summary.Path, step, procedure.DueAt, procedure.BegunAt);
    }
}

/// <summary>Finds the sub-procedures of cases.</summary>
internal sealed class SubProcedureStore(MattersDb db, IEnumerable<TrackKind> kinds)
{
    /// <summary>Entity type of a sub-procedure in the audit log and the evidence log.</summary>
    public string TypeOf(SubProcedure procedure) => kinds.Single(kind => kind.Row == procedure.GetType()).Type;

    /// <summary>The tracks of a case in the order in which they began.</summary>
    public async Task<IReadOnlyList<SubProcedure>> ListForCase(Case caseFile, CancellationToken ct)
    {
        var procedures = new List<SubProcedure>();
        foreach (var name in caseFile.Tracks)
            if (await Find(name, ct) is { } procedure)
                procedures.Add(procedure);
        return procedures;
    }

    /// <summary>Finds one track; null if the caller may not see it or the type is not a track type.</summary>
    public async Task<SubProcedure?> Find(TrackName name, CancellationToken ct) =>
        kinds.SingleOrDefault(kind => kind.Type == name.Type) is { } known ? (SubProcedure?)await db.FindAsync(known.Row, [name.Id], ct) : null;

    /// <summary>The track of this id, whatever its kind; null where the caller sees none.</summary>
    public async Task<SubProcedure?> FindById(string id, CancellationToken ct)
    {
        foreach (var kind in kinds)
            if (await db.FindAsync(kind.Row, [id], ct) is SubProcedure procedure)
                return procedure;
        return null;
    }

    /// <summary>The case ids of the tracks with the given ids, whatever their kind and area.</summary>
    public Task<List<string>> ListCaseIds(string[] ids, CancellationToken ct) =>
        QueryAllTracks().Where(track => ids.Contains(track.Id)).Select(track => track.CaseId).ToListAsync(ct);

    /// <summary>Ids of the tracks of an officer's cases, whatever their kind and area.</summary>
    public Task<List<string>> ListIdsHandledBy(string personId, CancellationToken ct) =>
        QueryAllTracks().Where(track => track.Handlers.Contains(personId)).Select(track => track.Id).ToListAsync(ct);

    private IQueryable<OfCase> QueryAllTracks()
    {
        var all = string.Join(
            " UNION ALL ",
            kinds.Select(kind =>
                $"SELECT id AS \"Id\", case_id AS \"CaseId\", handlers AS \"Handlers\" FROM {db.Model.FindEntityType(kind.Row)!.GetTableName()}"
            )
        );
        return db.Database.SqlQueryRaw<OfCase>(all);
    }

    /// <summary>Notifies the track that owns a paper that the paper was served.</summary>
    public async Task<Refusal?> NotifyServed(CaseWork work, Paper paper, DateOnly on)
    {
        var name = new TrackName(paper.OwnerType, paper.OwnerId);
        return KindOf(name).Served is { } onServed ? await onServed(work, (await Find(name, work.Cancellation))!, new(paper, on)) : null;
    }

    private sealed record OfCase(string Id, string CaseId, string Handlers);

    private TrackKind KindOf(TrackName name) => kinds.Single(kind => kind.Type == name.Type);
}
