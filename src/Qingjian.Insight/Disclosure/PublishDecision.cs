using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>公开: a person has compared the original with the masked text and releases the latter; its digest enters the evidence log. After a withdrawal the new
/// text replaces the withdrawal note.</summary>
internal sealed class PublishDecision(InsightDb db, IDecisions decisions) : EntityAction<Publication, PublishDecision.Request>
{
    /// <param name="Compared">The person has compared the text before and after, field by field.</param>
    /// <param name="Version">Version the page was shown.</param>
    internal sealed record Request(bool Compared, long Version) : IRequest;

    internal sealed record Done(string Id, DateTimeOffset PublishedAt, string Sha256);

    public static readonly Refusal CaseOutOfScope = Refusal.Of("no-decision", "该决定所属的案件不在您的管辖范围内，不能由您公开。");

    public static readonly Refusal DecisionReplaced = Refusal.Of("decision-replaced", "本案已经另行作出决定，请使用新的决定（《行政处罚法》第四十八条）。");

    public override Task<bool> IsOffered(Publication entity, UnitOfWork work) => Task.FromResult(entity.FellOn is null);

    public override async Task<Refusal?> Guard(Publication entity, UnitOfWork work) =>
        entity.CheckStillInForce()
        ?? (
            await decisions.Find(entity.CaseId, work.Cancellation) is not { } decision ? CaseOutOfScope
            : decision.PaperId != entity.PaperId ? DecisionReplaced
            : Publication.CheckNotHeld(decision.Hold)
        );

    public override Refusal? StateRefusal(Publication entity) =>
        entity.WithheldFor is { } ground
            ? Refusal.Of("publication-state", $"该决定因“{ground.InChinese()}”{entity.State.InChinese()}，不能公开（《生态环境行政处罚办法》第六十三条）。")
            : null;

    public override async Task<Refusal?> Execute(Publication entity, Request request, UnitOfWork work)
    {
        if (!request.Compared)
            return Refusal.OfField("not-compared", "compared", "请逐项核对脱敏前后的文本，确认后再公开。");
        if (await WithdrawEarlier(entity, work) is { } why)
            return why;
        var decision = (await decisions.Find(entity.CaseId, work.Cancellation))!;
        entity.Fields = PublicText.MaskFields(entity.Fields, decision, entity.Decided);
        entity.Sha256 = work.RecordPublicDigest(entity.Fields);
        (entity.PublishedAt, entity.ConfirmedBy, entity.ConfirmedByName) = (work.Now, work.Caller.PersonId, work.Caller.Name);
        (entity.WithdrawnAt, entity.WithdrawnByName, entity.WithdrawnReason) = (null, null, null);
        var publicCopy = Project(entity, decision);
        if (await db.Decisions.SingleOrDefaultAsync(each => each.Id == entity.Id, work.Cancellation) is { } withdrawn)
            db.Entry(withdrawn).CurrentValues.SetValues(publicCopy);
        else
            db.Add(publicCopy);
        work.Publish(new PublicationMoved(entity.Id));
        return null;
    }

    public static Task<Done> Answer(Publication entity, UnitOfWork work) => Task.FromResult(new Done(entity.Id, entity.PublishedAt!.Value, entity.Sha256!));

    // The public must never see two penalties for one act, so the decision that this one replaces is withdrawn in the same commit.
    private async Task<Refusal?> WithdrawEarlier(Publication entity, UnitOfWork work)
    {
        var stillPublic = db.Publications.Where(p =>
            p.CaseId == entity.CaseId && p.Id != entity.Id && (p.State == PublicationState.Published || p.State == PublicationState.Fallen)
        );
        foreach (var earlier in await stillPublic.ToListAsync(work.Cancellation))
        {
            if (earlier.FallReason is not { } reason)
                return Refusal.Of("earlier-shown", $"{earlier.Number}仍在公开，请先撤回，再公开新的决定（《行政处罚法》第四十八条）。");
            if (await work.RunAction<Publication, WithdrawDecision, ReasonRequest>(earlier, new(earlier.Version, reason)) is { } why)
                return why;
        }
        return null;
    }

    private static PublicDecision Project(Publication publication, DecisionText decision)
    {
        string FieldText(string key) => publication.Fields.GetPublicText(key);
        return new PublicDecision
        {
            Id = publication.Id,
            Number = publication.Number,
            Party = FieldText("party"),
            CreditCode = decision.IsOrganisation ? FieldText("creditCode") : null,
            LegalRepresentative = decision.IsOrganisation ? FieldText("legalRepresentative") : null,
            Cause = FieldText("cause"),
            Facts = FieldText("facts"),
            Place = FieldText("place"),
            Basis = FieldText("basis"),
            Result = FieldText("result"),
            Fine = decision.Fine,
            Agency = FieldText("agency"),
            AreaCode = publication.Division,
            DecidedOn = publication.DecidedOn,
            PublishedAt = publication.PublishedAt!.Value,
            Sha256 = publication.Sha256!,
            ShownUntil = publication.ShownUntil,
        };
    }
}
