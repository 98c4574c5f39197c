using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>The task for an object that was drawn, with the matters of the draw that concern it. The caller commits.</summary>
internal sealed class MakeDrawnTask(MattersDb db, MakeTask maker, InquiryLaw law)
{
    /// <param name="draw">The draw.</param>
    /// <param name="listed">The object as the sealed lists have it.</param>
    /// <param name="firm">Its file; null for a service body, or a source that has moved away.</param>
    /// <param name="crew">Ids of the bureau's inspectors.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<FieldTask> Make(Draw draw, DrawObject listed, SourceEnterprise? firm, IReadOnlyList<string> crew, CancellationToken ct)
    {
        var drawn = new MakeTask.DrawDetails(draw.Id, crew, draw.PublishBy);
        if (firm is null)
            return await maker.ForUnfiledTarget(listed.Name, listed.Area, $"{draw.Number}抽中，检查资质、人员、原始记录和出具的数据。", drawn, ct);
        if (draw.Matters.Count == 0)
            return await maker.ForSource(firm, "other", $"{draw.Number}抽中，按检查表全面检查。", ct, drawn);
        var chosen = law.Matters(db.Today).Body.ListByCodes([.. draw.Matters.Select(matter => matter.Code)]).ToList();
        var matters = chosen.FindAll(matter => matter.Kinds.Count == 0 || matter.Concerns(firm)) is [_, ..] applicable ? applicable : chosen;
        var task = await maker.ForSource(
            firm,
            "other",
            $"{draw.Number}抽中。抽查事项：{string.Join("、", matters.Select(matter => matter.Name))}。",
            ct,
            drawn
        );
        task.Matters = matters.ConvertAll(matter => matter.Code);
        return task;
    }
}
