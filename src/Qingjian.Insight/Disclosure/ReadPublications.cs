using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>The page for publishing decisions: what waits, what is published, and each text before and after masking.</summary>
internal static class ReadPublications
{
    internal sealed record PublicationRow(
        string Id,
        string CaseId,
        string Number,
        string Title,
        PublicationState State,
        string StateWord,
        DateOnly DecidedOn,
        DateOnly? DueOn,
        DateOnly? NotBefore,
        bool Provisional,
        DateTimeOffset? PublishedAt,
        string? ConfirmedByName
    )
    {
        public DateOnly? ShownUntil { get; init; }

        /// <summary>Last day to withdraw, once the decision has been undone.</summary>
        public DateOnly? WithdrawBy { get; init; }
    }

    internal sealed record PublicationFile(
        PublicationRow Head,
        long Version,
        IReadOnlyList<PublicField> Fields,
        IReadOnlyList<string> Working,
        string? Sha256,
        DateTimeOffset? WithdrawnAt,
        string? WithdrawnByName,
        string? WithdrawnReason,
        IReadOnlyList<StepView> Steps,
        IReadOnlyList<NextAction> Next,
        EntityProgress Progress
    )
    {
        public bool NoPenalty { get; init; }

        /// <summary>Whether its <c>CaseId</c> identifies an on-the-spot penalty.</summary>
        public bool OnTheSpot { get; init; }
        public bool Serious { get; init; }
        public WithholdingGround? WithheldFor { get; init; }
        public string? WithheldReason { get; init; }
        public string? FallReason { get; init; }

        /// <summary>Why the decision may not be published or reported now.</summary>
        public string? Hold { get; init; }
    }

    private static readonly ListDefinition<Publication, PublicationRow> Definition = new("决定公开", Permission.ReadPublicity, p => p.PreparedAt, p => Row(p))
    {
        SearchNumbers = [each => each.Number],
        SortKeys =
        {
            ["prepared"] = p => p.PreparedAt,
            ["decided"] = p => p.DecidedOn,
            ["due"] = p => p.DueOn,
        },
        ["number"] = new("决定书文号", 26),
        ["title"] = new("案由", 34),
        ["state"] = new("状态"),
        ["decidedOn"] = new("决定日期") { SortsBy = "decided" },
        ["dueOn"] = new("公开期限") { IsRunning = row => row.State is PublicationState.Prepared or PublicationState.Withholding, SortsBy = "due" },
        ["publishedAt"] = new("公开时间") { EmptyText = "未公开" },
        ["shownUntil"] = new("公示至") { EmptyText = "未公开" },
        ["confirmedByName"] = new("确认人", 13) { EmptyText = "未确认" },
    };

    public static void Map(RouteGroupBuilder publications)
    {
        publications.MapList(PublicationStateMachine.Table, Definition);
        publications.MapGet("/{id}", Read).Requires(Permission.ReadPublicity).WithSummary("决定公开的详情");
    }

    private static async Task<Outcome<PublicationFile>> Read(
        string id,
        InsightDb db,
        Workflow<Publication> workflow,
        IDecisions decisions,
        CancellationToken ct
    )
    {
        if (await db.Publications.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, ct) is not { } p)
            return Refusal.NotFound;
        var mayBePublished = p.FellOn is null && (p.PublishedAt is null || p.WithdrawnAt is not null);
        return new PublicationFile(
            Row(p),
            p.Version,
            mayBePublished && await decisions.Find(p.CaseId, ct) is { } decision ? PublicText.RefreshParty(p.Fields, decision) : p.Fields,
            p.Working,
            p.Sha256,
            p.WithdrawnAt,
            p.WithdrawnByName,
            p.WithdrawnReason,
            await db.Steps.AsNoTracking().ToHistory([id]).ToListAsync(ct),
            await workflow.NextActions(p, ct),
            await workflow.ReadProgress(p, ct)
        )
        {
            NoPenalty = p.NoPenalty,
            OnTheSpot = p.OnTheSpot,
            Serious = p.Serious,
            WithheldFor = p.WithheldFor,
            WithheldReason = p.WithheldReason,
            FallReason = p.FallReason,
            Hold = p.Hold,
        };
    }

    private static PublicationRow Row(Publication p) =>
        new(p.Id, p.CaseId, p.Number, p.Title, p.State, p.State.InChinese(), p.DecidedOn, p.DueOn, p.NotBefore, p.Provisional, p.PublishedAt, p.ConfirmedByName)
        {
            ShownUntil = p.PublishedAt is null ? null : p.ShownUntil,
            WithdrawBy = p.WithdrawBy,
        };
}
