using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Matters.Complaints;

namespace Qingjian.Cases.Ordinary;

/// <summary>Supplies the progress of a case to the page of a complaint.</summary>
internal sealed class CourseOfCase(MattersDb db) : ICaseCourse
{
    public async Task<CaseCourse?> FindCourse(string caseId, CancellationToken ct) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseId, ct) is { } caseFile
            ? new(
                caseFile.Id,
                caseFile.State.InChinese(),
                caseFile.FiledOn,
                caseFile.Rectification is { ServedOn: { } served } order
                    ? new(
                        order.PaperId,
                        order.Content,
                        served,
                        order.Due,
                        order.ReinspectedOn,
                        order.Finding is { } found ? found == ReinspectionFinding.Corrected : null
                    )
                    : null,
                caseFile.PublishedOn is null ? null : caseFile.Decision?.Number
            )
            : null;

    public async Task<ServedOrder?> FindOrderOnSite(string notebookId, CancellationToken ct)
    {
        var orders = db.Set<SiteOrder>().AsNoTracking().Where(each => each.NotebookId == notebookId && each.State != SiteOrderState.Revoked);
        if (await orders.OrderByDescending(each => each.MadeAt).ThenBy(each => each.Id).FirstOrDefaultAsync(ct) is not { } order)
            return null;
        bool? corrected = order.Finding is { } found ? found == ReinspectionFinding.Corrected : null;
        return new(order.PaperId, order.Demand, order.ServedOn, order.MendBy, order.ReinspectedOn, corrected);
    }
}
