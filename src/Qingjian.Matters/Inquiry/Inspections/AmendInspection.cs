namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>补正: a correction beside a sealed record, numbered, with its own digest. The record itself stays as it was signed.</summary>
[Issues(PaperCode.InternalCorrection)]
internal sealed class AmendInspection(MattersDb db, Rulebook book) : EntityAction<Inspection, AmendInspection.Request>
{
    internal sealed record Request(
        [FormField("补正内容", MaxLength = FormFieldAttribute.Paragraphs, Example = "需补正的原文位置和补正后的内容", Code = "amendment-empty")] string Text,
        [FormField("理由", MaxLength = FormFieldAttribute.Paragraphs)] string Reason
    ) : IHasReason;

    internal sealed record Answer(string Id, int Ordinal, string Sha256);

    public static void Map(RouteGroupBuilder records) =>
        records.MapPost("/{id}/amendments", Handle).Requires(Permission.Inspect).WithSummary("补正已封存的笔录");

    private static async Task<Outcome<Answer>> Handle(string id, Request request, MattersDb db, Workflow<Inspection> workflow, CancellationToken ct)
    {
        if (!(await workflow.RunForUser<AmendInspection, Request>(id, request, ct)).Try(out _, out var problem))
            return problem;
        var made = db.Set<InspectionAmendment>().Local.Single();
        return new Answer(made.Id, made.Ordinal, made.Sha256);
    }

    public override Refusal? StateRefusal(Inspection entity) =>
        Refusal.Of(
            "record-not-sealed",
            entity.State == InspectionState.Draft ? "笔录尚未封存，直接修改即可，无需补正。" : $"笔录 {entity.Number} 已作废，无需补正。"
        );

    public override Task<Refusal?> Guard(Inspection entity, UnitOfWork work) => Task.FromResult(entity.CheckCrewMember(work.Caller));

    public override async Task<Refusal?> Execute(Inspection entity, Request request, UnitOfWork work)
    {
        var (reason, amendedText) = (request.Reason.Trim(), request.Text.Trim());
        var ordinal = await db.Set<InspectionAmendment>().CountAsync(a => a.InspectionId == entity.Id, work.Cancellation) + 1;
        var digestInput = JsonSerializer.Serialize(
            new
            {
                entity.Number,
                entity.Sha256,
                ordinal,
                reason,
                text = amendedText,
                at = work.Now.ToUniversalTime(),
                by = work.Caller.PersonId,
            },
            StoredJson.Options
        );
        var day = BeijingTime.DayOf(entity.SealedAt!.Value);
        var paper = await work.Issue(
            PaperCode.InternalCorrection,
            head =>
                CorrectionPaper.BuildBlocks(
                    entity.Target,
                    book.PaperOn(PaperCode.InspectionRecord, day).Name,
                    entity.Number,
                    day,
                    entity.Sha256!,
                    wrong: null,
                    amendedText,
                    reason,
                    work.Caller.Name,
                    head.Agency.Name,
                    head.Day
                ),
            correctsId: entity.Id
        );
        var amendment = new InspectionAmendment
        {
            Id = NewId.Make(),
            PaperId = paper.Id,
            InspectionId = entity.Id,
            Division = entity.Division,
            Ordinal = ordinal,
            Reason = reason,
            Text = amendedText,
            By = work.Caller.PersonId,
            ByName = work.Caller.Name,
            At = work.Now,
            Sha256 = RecordText.Digest(digestInput),
        };
        db.Add(amendment);
        work.AddHistory($"补正笔录（第 {ordinal} 次）")
            .AttachDigest(amendment.Sha256)
            .Audit.AddEvidence("evidence.add", amendment.Sha256, Encoding.UTF8.GetByteCount(digestInput));
        return null;
    }
}
