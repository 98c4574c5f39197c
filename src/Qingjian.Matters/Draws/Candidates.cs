using Microsoft.EntityFrameworkCore;
using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Access;
using Qingjian.Registry.Contract;

namespace Qingjian.Matters.Draws;

/// <summary>Who can be drawn today: objects and inspectors of the caller's area as the registry has them, and why the others cannot.</summary>
internal sealed class Candidates(MattersDb db, ISources sources, IListings listings, IOfficers officers, IThirdParties bodies, DrawLaw law)
{
    /// <summary>Class of the bodies that monitor and maintain for others. No ratio binds it.</summary>
    public const string Bodies = "body";

    /// <param name="Quotas">Each class with its objects and the least number to draw this quarter.</param>
    /// <param name="Objects">By class.</param>
    /// <param name="Areas">Inspectors with the divisions where each may enforce.</param>
    /// <param name="Avoidances">Person ids that must keep away from an enterprise.</param>
    /// <param name="LeftOut">Who was left out.</param>
    internal sealed record Lists(
        IReadOnlyList<Quota> Quotas,
        IReadOnlyList<DrawObject> Objects,
        ILookup<Officer, string> Areas,
        IReadOnlyList<(string EnterpriseId, string PersonId)> Avoidances,
        IReadOnlyList<LeftOut> LeftOut
    );

    public async Task<Lists> Today(CancellationToken stop)
    {
        var today = db.Today;
        var (year, quarter) = QuarterOf(today);
        var drawn = await (
            from source in db.Set<DrawnSource>()
            join draw in db.Set<Draw>() on source.DrawId equals draw.Id
            where draw.State != DrawState.Voided && draw.Division == db.Caller.DivisionCode
            select new
            {
                source.EnterpriseId,
                source.Class,
                source.Crew,
                draw.Year,
                draw.Quarter,
                draw.PreparedAt,
                CalledOff = db.Tasks.Any(task => task.Id == source.TaskId && task.State == TaskState.Dismissed && task.MergedInto == null),
            }
        ).ToListAsync(stop);

        var (objects, leftOut) = (new List<DrawObject>(), new List<LeftOut>());
        var (keyUnits, listed) = (await sources.KeyUnits(stop), await listings.Today(stop));
        var ratios = law.On(today);
        var hasListed = ratios.Classes.Any(each => each.Code == "listed");
        foreach (var firm in await sources.AllEnterprises(stop))
        {
            var why =
                firm.State == EnterpriseState.Stopped ? "停产"
                : firm.State == EnterpriseState.Closed ? "已关闭"
                : listed[firm.Id].FirstOrDefault(entry => entry.ExemptsFromVisit) is { } list && !hasListed ? $"在{list.Name}内，没有线索的不安排现场检查"
                : null;
            if (why is not null)
                leftOut.Add(new(firm.Name, why));
            else
                objects.Add(
                    new(
                            // Whoever stands on the positive list is drawn less often, and checked off-site.
                            listed[firm.Id].Any(entry => entry.ExemptsFromVisit)
                                ? "listed"
                            : listed[firm.Id].Any(entry => entry.List == "special") ? "special"
                            : keyUnits.Contains(firm.Id) ? "key"
                            : "general",
                        firm.Id,
                        firm.Division,
                        firm.Name
                    )
                );
        }

        objects.AddRange((await bodies.NamesById(stop)).Select(body => new DrawObject(Bodies, body.Key, db.Caller.DivisionCode, body.Value)));
        var areas = await AreasOf([.. objects.Select(each => each.Area).Distinct()], leftOut, stop);
        var isCounty = DivisionScope.Prefix(db.Caller.DivisionCode).Length > 4;
        var quotas = new List<Quota>();
        foreach (var ratio in ratios.Classes)
        {
            var all = objects.FindAll(each => each.Class == ratio.Code);
            var done = drawn.Count(each => !each.CalledOff && each.Class == ratio.Code && (each.Year, each.Quarter) == (year, quarter));
            var least = Math.Max(0, (isCounty ? ratio.County : ratio.City).Least(all.Count, areas.Count) - done);
            // Nobody comes twice in a year while enough others are left.
            var again = drawn.Where(each => each.Year == year).Select(each => each.EnterpriseId).ToHashSet();
            var fresh = all.FindAll(each => !again.Contains(each.Id));
            if (fresh.Count >= least)
            {
                leftOut.AddRange(all.Except(fresh).Select(each => new LeftOut(each.Name, "本年度已抽中")));
                objects.RemoveAll(each => each.Class == ratio.Code && again.Contains(each.Id));
                all = fresh;
            }
            quotas.Add(new(ratio.Code, ratio.Name, all.Count, Math.Min(least, all.Count), Math.Min(least, all.Count)));
        }

        if (objects.Count(each => each.Class == Bodies) is > 0 and var serving)
            quotas.Add(new(Bodies, "第三方监测、运维机构", serving, 0, 0));
        var interests = await db.Recusals.IgnoreQueryFilters().Where(r => r.EndedAt == null).Select(r => new { r.EnterpriseId, r.PersonId }).ToListAsync(stop);
        var lastCrews = drawn.GroupBy(each => each.EnterpriseId).Select(same => same.MaxBy(each => each.PreparedAt)!);
        return new(
            quotas,
            objects,
            areas,
            [
                .. interests
                    .Select(each => (each.EnterpriseId, each.PersonId))
                    .Union(lastCrews.SelectMany(last => last.Crew.Select(person => (last.EnterpriseId, person)))),
            ],
            leftOut
        );
    }

    // Inspectors of the caller's own area; those of the bureau above have draws of their own.
    private async Task<ILookup<Officer, string>> AreasOf(List<string> areas, List<LeftOut> leftOut, CancellationToken stop)
    {
        var fit = new List<(Officer Officer, string Area)>();
        var mine = new Dictionary<string, bool>();
        foreach (var area in areas.Order(StringComparer.Ordinal))
        foreach (var officer in await officers.Qualified(area, db.Now, stop))
        {
            if (!mine.TryGetValue(officer.OrganisationId, out var own))
                mine[officer.OrganisationId] = own =
                    (await officers.Organisation(officer.OrganisationId, stop))?.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) == true;
            if (own)
                fit.Add((officer, area));
        }
        var may = fit.Select(each => each.Officer.PersonId).ToHashSet();
        leftOut.AddRange(
            (await officers.Unfit(db.Caller.DivisionCode, db.Now, stop))
                .Where(one => !may.Contains(one.PersonId))
                .Select(one => new LeftOut(one.Name, one.Reason))
        );
        return fit.ToLookup(each => each.Officer, each => each.Area);
    }

    /// <summary>The quarter of a day, from 1.</summary>
    public static (int Year, int Quarter) QuarterOf(DateOnly day) => (day.Year, (day.Month + 2) / 3);
}
