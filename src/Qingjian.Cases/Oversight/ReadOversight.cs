using Qingjian.Cases.Quality.Scoring;
using Qingjian.Evidence.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Oversight;

/// <summary>The data that the page of an oversight reads in addition to its row.</summary>
internal static class ReadOversight
{
    /// <param name="Examines">The caller may examine now.</param>
    internal sealed record Papers(long Version, bool Examines, IReadOnlyList<Sample> Samples, IReadOnlyList<ListFindings.Row> Findings);

    /// <param name="Own">The caller worked on this file.</param>
    internal sealed record Sample(
        string Id,
        OversightSampleKind Kind,
        string Path,
        string Number,
        string Title,
        bool Drawn,
        bool Own,
        string? ExaminedBy,
        string? Note
    );

    /// <param name="Agencies">Those that the caller may inspect.</param>
    /// <param name="People">The people in the caller's area.</param>
    internal sealed record Choices(IReadOnlyList<Unit> Agencies, IReadOnlyList<Colleague> People);

    internal sealed record Unit(string Id, string Name);

    /// <param name="Above">His organisation covers the caller's whole area: he may serve on a team.</param>
    internal sealed record Colleague(string Id, string Name, string OrganisationId, bool Above);

    public static void Map(RouteGroupBuilder oversights)
    {
        oversights.MapGet("/choices", ListChoices).Requires(Permission.ReadPeople).WithSummary("执法稽查的可选项");
        oversights.MapGet("/{id}/samples", Read).Requires(Permission.ReadCases).WithSummary("稽查的样本和发现的问题");
        oversights.MapGet("/{id}/file", Download).Requires(Permission.ReadCases).WithSummary("下载稽查抽样的核验文件");
    }

    private static async Task<Ok<Choices>> ListChoices(IPersonnel personnel, IPostHolders holders, CallerContext context, CancellationToken ct)
    {
        var (caller, all) = (context.Current, (await personnel.ListEmployers(ct)).Select(each => each.Card).ToList());
        var readers = await holders.ListHolders(Permission.ReadCases, ct);
        return TypedResults.Ok(
            new Choices(
                [
                    .. from card in all
                    where card.Kind != OrganisationKind.Station && !PlanOversight.UnitsOf(card, all).Contains(caller.OrganisationId!)
                    select new Unit(card.Id, card.ShortName),
                ],
                [
                    .. from person in await personnel.ListPresent(ct)
                    let above = person.Division == caller.DivisionCode && !caller.Is(person.Id) && readers.ContainsKey(person.Id)
                    select new Colleague(person.Id, $"{person.Name}（{person.Organisation}）", person.OrganisationId, above),
                ]
            )
        );
    }

    private static async Task<Outcome<Papers>> Read([ById<MattersDb>] OversightRound round, MattersDb db, CancellationToken ct)
    {
        var samples = await db.Set<OversightSample>().AsNoTracking().Where(each => each.RoundId == round.Id).OrderBy(each => each.Place).ToListAsync(ct);
        var findings = await db.Set<OversightFinding>().AsNoTracking().Where(each => each.RoundId == round.Id).OrderBy(each => each.Place).ToListAsync(ct);
        var examines = round.State == OversightState.Examining && round.CheckIsMember(db.Caller) is null;
        return new Papers(round.Version, examines, samples.ConvertAll(ToSample), findings.ConvertAll(ListFindings.Definition.ApplyView));

        Sample ToSample(OversightSample s) =>
            new(s.Id, s.Kind, $"/{AgencyWork.ClassOf(s.Kind)}s/{s.ObjectId}", s.Number, s.Title, s.Drawn, db.Caller.IsAmong(s.Involved), s.ExaminedBy, s.Note);
    }

    // The file lists the samples that the team really received, not recalculated ones, so that a reader can compare them with the method's result.
    private static async Task<Outcome<FileContentHttpResult>> Download(string id, MattersDb db, SecretBox secrets, CancellationToken ct)
    {
        if (await db.Set<OversightRound>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { Draw: { Value: { } value } draw } round)
            return Refusal.NotFound;
        var pool = await db.Set<ReviewPool>().AsNoTracking().SingleAsync(each => each.Id == id, ct);
        var drawn = db.Set<OversightSample>().IgnoreQueryFilters().AsNoTracking().Where(each => each.RoundId == id && each.Drawn).OrderBy(each => each.Place);
        var picks = (await drawn.ToListAsync(ct)).ConvertAll(each => new DrawPick(AgencyWork.ClassOf(each.Kind), each.ObjectId, []));
        var file = new DrawFile(pool.Text, draw.PoolDigest, draw.SecretDigest, secrets.Open(pool.SealedSecret), value, picks);
        return TypedResults.File(Encoding.UTF8.GetBytes(file.Write()), "text/plain; charset=utf-8", $"{round.Number}.txt");
    }
}
