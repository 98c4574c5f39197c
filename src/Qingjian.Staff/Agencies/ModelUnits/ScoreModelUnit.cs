namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>评审, item by item. The day's figures are stored with the points, because they change later.</summary>
internal sealed class ScoreModelUnit(UnitGauges gauges) : EntityAction<ModelUnitReview, ScoreModelUnit.Request>
{
    internal sealed record Request(long Version, IReadOnlyList<ModelUnitMark> Marks) : IRequest;

    public override Task<Refusal?> Guard(ModelUnitReview entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller));

    public override async Task<Refusal?> Execute(ModelUnitReview entity, Request request, UnitOfWork work)
    {
        if (!ModelUnitMark.ValidateMarks([.. entity.Lines.Select(line => line.Item)], request.Marks, needsReasons: true).Try(out var marks, out var why))
            return why;
        var readGauge = await gauges.LoadReader(entity.OrganisationId, work.Cancellation);
        // The form prefills the figure as the reason for deducted points; it cannot justify more points than it suggests.
        foreach (var (line, mark) in entity.Lines.Zip(marks))
            if (readGauge(line.Item) is { } reading && mark.Points > reading.Suggested && (mark.Note is "" || mark.Note == reading.Words))
                return Refusal.OfField("model-unit-note", mark.Code, $"“{line.Item.Name}”的得分高于按数据算出的建议分，请填写理由。");
        entity.Lines = [.. entity.Lines.Zip(marks, (line, mark) => line with { Points = mark.Points, Note = mark.Note, Seen = readGauge(line.Item)?.Words })];
        (entity.Points, entity.ReviewerName, entity.ActedAt) = (marks.Sum(mark => mark.Points), work.Caller.Name, work.Now);
        work.AddHistory($"评审得分{entity.Points}分").AddEvidenceDetail(new { marks });
        return null;
    }
}
