using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Cases.Transfers.Demands;
using Qingjian.Cases.Transfers.Hints;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>提请移送行政拘留: on a ground of the law of the act's day, where it is no crime, as a rule after the decision (拘留办法 art 2).</summary>
internal sealed class ProposeDetention(CaseOffice office, TransferLaw law, CaseLaw causes, HintsOfCase hints) : ActOnCase<ProposeDetention.Request>(office)
{
    /// <param name="Ground">Code of one of the case's grounds.</param>
    internal sealed record Request(
        long Version,
        [Asks("移送依据")] string Ground,
        [Asks("直接负责的主管人员和其他直接责任人员", Most = 1000)] string Persons,
        [Asks("经核查尚不构成犯罪", Optional = true)] bool NoCrime,
        [Asks("处罚决定前移送的理由", Optional = true, Most = 500)] string? Early
    ) : IAsk;

    /// <param name="Fits">The catalogue puts the cause of the case under it.</param>
    internal sealed record Choice(string Code, string Name, string Basis, string? Term, bool Fits);

    public static void Map(RouteGroupBuilder cases) => cases.MapGet("/{id}/detention-grounds", Choices).Requires(Duty.ReadCases);

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        if (await work.Uncertified() is { } unfit)
            return unfit;
        var tracks = await work.Tracks();
        if (tracks.Any(track => track is DetentionTransfer earlier && earlier.Stands()))
            return Refusal.Of("transfer-open", "本案已有行政拘留移送，请在该移送中继续办理。");
        if (tracks.Any(track => track is CrimeTransfer crime && crime.Stands()))
            return Refusal.Of("is-crime", $"本案已作为涉嫌犯罪移送；尚不构成犯罪的才移送行政拘留（{TransferLaw.Detention}第二条）。");
        if (await TransferDemand.OpenOn(work) is { } demand)
            return demand.Forbids("以行政拘留代替");
        return (await hints.Of(work.Case, work.Stop)).Open.Count > 0
            ? Refusal.Of("crime-hint-open", $"本案有涉嫌犯罪的提示，请先移送涉嫌犯罪，或者写明理由认定不涉嫌犯罪（{TransferLaw.Detention}第二条）。")
            : null;
    }

    protected override Task<Refusal?> Do(CaseWork work, Request request) => Task.FromResult(Propose(work, request));

    private Refusal? Propose(CaseWork work, Request request)
    {
        var file = work.Case;
        if (Open(law, causes, file).FirstOrDefault(each => each.Code == request.Ground) is not { } ground)
            return Refusal.OfField("no-ground", "ground", $"本案的案由在行为发生时不属于这一情形；依法应当拘留的才移送（{TransferLaw.Penalties}第十七条）。");
        var basis = CaseText.Article(ground.Source);
        if (ground.AfterOrder && !file.Defied())
            return Refusal.OfField("no-order-refused", "ground", $"须先送达责令文书，并经复查发现拒不执行（{basis}）。");
        if (!request.NoCrime)
            return Refusal.OfField("is-crime", "noCrime", $"尚不构成犯罪的才移送行政拘留（{TransferLaw.Detention}第二条）。涉嫌犯罪的，请移送涉嫌犯罪。");
        var early = file.Decision is not { NoPenalty: false };
        if (early && string.IsNullOrWhiteSpace(request.Early))
            return Refusal.OfField("before-decision", "early", $"通常应在作出处罚决定后移送（{TransferLaw.Detention}第二条）。确需先行移送的，请写明理由。");
        List<Violation> carrying = [.. file.Punished(file.Decision?.Penalty).Where(one => law.Grounds(one, causes).Any(each => each.Code == ground.Code))];
        var track = new DetentionTransfer
        {
            Sender = file.Agency.Name,
            Facts = CaseViolations.FactsOf(carrying),
            Ground = ground.Name,
            Basis = basis,
            Term = ground.Detention,
            Persons = request.Persons.Trim(),
            Enclosures = early ? [new(TransferMaterial.Decision, EnclosureKind.Excuse, "", $"在处罚决定前移送：{request.Early!.Trim()}", null)] : [],
        };
        work.Say("提请移送行政拘留", early ? request.Early : null);
        work.Begins(track, "propose", $"提请移送行政拘留，依据{basis}");
        return null;
    }

    private static IEnumerable<DetentionGround> Open(TransferLaw law, CaseLaw causes, Case file) =>
        file.Punished(file.Decision?.Penalty)
            .SelectMany(one => law.Grounds(one, causes))
            .DistinctBy(ground => ground.Code)
            .OrderBy(ground => ground.Causes is [])
            .ThenBy(ground => ground.AfterOrder && !file.Defied());

    private static async Task<Results<Ok<List<Choice>>, ProblemHttpResult>> Choices(
        string id,
        MattersDb db,
        TransferLaw law,
        CaseLaw causes,
        CancellationToken stop
    ) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, stop) is { } file
            ? TypedResults.Ok(
                Open(law, causes, file).Select(g => new Choice(g.Code, g.Name, CaseText.Article(g.Source), g.Detention, g.Causes is not [])).ToList()
            )
            : Problems.NotFound();
}
