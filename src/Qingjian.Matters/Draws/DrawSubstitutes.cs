using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Draws;

/// <summary>递补 for all visits of one cause. The registry gives the cause and the seed gives the substitute, so whoever takes the action chooses neither. The
/// tasks then wait to be sent out again.</summary>
internal sealed class DrawSubstitutes(MattersDb db, DrawSchedules schedules, ISources sources, MakeDrawnTask maker, SecretBox secrets)
    : EntityAction<Draw, DrawSubstitutes.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Cause">Key of a cause, as the draw's progress lists it.</param>
    internal sealed record Request(long Version, string Cause) : IRequest;

    public override async Task<Refusal?> Execute(Draw entity, Request request, UnitOfWork work)
    {
        var schedule = await schedules.Load(entity, days: null, work.Cancellation);
        var causes = schedule.ListCauses();
        if (causes.Find(each => each.Key == request.Cause) is not { Remedy: DrawRemedy.Inspector or DrawRemedy.Firm or DrawRemedy.Replan } cause)
            return Refusal.Of("draw-cause-gone", "该原因已经不存在，或无需递补，请刷新后查看。");
        var lists = await db.Set<DrawLists>().AsNoTracking().SingleAsync(each => each.Id == entity.Id, work.Cancellation);
        var round = new Round(
            entity,
            lists,
            new(lists.Pool, Convert.FromHexString(secrets.Open(lists.SealedSecret)), entity.Value!),
            schedule,
            await db.Set<DrawnSource>().AsNoTracking().Where(each => each.DrawId == entity.Id).ToListAsync(work.Cancellation),
            await db.Set<DrawSubstitution>().CountAsync(each => each.DrawId == entity.Id, work.Cancellation)
        );
        var (ids, doneCount) = (cause.Tasks.Select(task => task.Id).ToList(), 0);
        foreach (var task in await db.Tasks.Where(row => ids.Contains(row.Id)).OrderBy(row => row.Id).ToListAsync(work.Cancellation))
        {
            var source = round.Drawn.Single(each => each.TaskId == task.Id);
            if (cause.Remedy == DrawRemedy.Firm)
            {
                if (await work.RunAction<FieldTask, CallOffDrawnTask, ReasonRequest>(task, new(task.Version, cause.Words)) is { } refused)
                    return refused;
                doneCount += await DrawNextObject(round, source, task.Partners, cause.Code, work) ? 1 : 0;
                continue;
            }
            var crew =
                cause.Remedy == DrawRemedy.Replan
                    ? [.. task.DrawnCrew]
                    : round.CompleteCrew(source.ListedAs, source.EnterpriseId, task.Division, task.DrawnCrew, cause);
            if (crew is null)
                continue;
            var line = crew.Except(task.DrawnCrew).Select(round.NameOf).ToList() is [_, ..] names ? $"递补{string.Join("、", names)}" : "重新排期";
            if (await work.RunAction<FieldTask, RecallDrawnTask, RecallDrawnTask.Request>(task, new(crew, $"{cause.Words}，{line}")) is { } why)
                return why;
            doneCount++;
        }
        db.AddRange(round.Lines);
        if (!causes.Where(each => each.Key != cause.Key).SelectMany(each => each.Tasks).Any(DrawSchedule.IsSent))
            entity.BlockedSince = null;
        work.AddHistory(
            $"{cause.Words}：{cause.Remedy.InChinese()}{doneCount}家{(doneCount < ids.Count ? $"，另有{ids.Count - doneCount}家没有可递补的" : "")}"
        );
        return null;
    }

    // Draws the next object of the same class. An object that has closed meanwhile is drawn too, and then replaced in its turn.
    private async Task<bool> DrawNextObject(Round round, DrawnSource droppedSource, string? partners, string cause, UnitOfWork work)
    {
        var partnerInspectors = droppedSource
            .Crew.Where(person => round.Lists.Inspectors.Any(each => each.PersonId == person && each.Department is not null))
            .ToList();
        var leaving = droppedSource.ListedAs;
        while (round.Reserve.ObjectAfter(droppedSource.Class, round.Drawn.Count(each => each.Class == droppedSource.Class)) is { } next)
        {
            round.Note(leaving, cause, next.Id, leaving: null, []);
            var firm = await sources.FindEnterprise(next.Id, work.Cancellation);
            var firmCause = DrawSchedule.CheckFirm(firm);
            var crew = (firmCause is null ? round.CompleteCrew(next.Id, next.Id, firm!.Division, [], new(DrawRemedy.Inspector, "vacant", "")) : null) ?? [];
            var task = await maker.Make(round.Draw, next, firm, crew, work.Cancellation);
            task.Partners = partners;
            if (firmCause is not null)
                (task.State, task.ClosedAt) = (TaskState.Dismissed, work.Now);
            work.Create(task, "initiate", $"{round.Draw.Number}递补抽中{(firmCause is null ? "" : $"；{firmCause.Words}，不再检查")}");
            var drawn = new DrawnSource
            {
                Id = NewId.Make(),
                DrawId = round.Draw.Id,
                Place = round.Drawn.Count + 1,
                Class = droppedSource.Class,
                EnterpriseId = next.Id,
                ListedAs = next.Id,
                Name = task.Target,
                Crew = [.. crew, .. partnerInspectors],
                TaskId = task.Id,
            };
            db.Add(drawn);
            round.Drawn.Add(drawn);
            if (firmCause is null)
                return true;
            (leaving, cause) = (next.Id, firmCause.Code);
        }
        return false;
    }

    /// <summary>The working data of one action, and the lines that it adds to the published file.</summary>
    private sealed record Round(Draw Draw, DrawLists Lists, DrawReserve Reserve, DrawSchedule Schedule, List<DrawnSource> Drawn, int LinesBefore)
    {
        public List<DrawSubstitution> Lines { get; } = [];

        public string NameOf(string person) => Lists.Inspectors.First(each => each.PersonId == person).Name;

        /// <summary>Fills the crew from the reserve, replacing whoever drops out or filling its vacant places; null where too few can go.</summary>
        public List<string>? CompleteCrew(string objectId, string firm, string division, IReadOnlyList<string> crew, DrawCause cause)
        {
            var people = Lists.Inspectors.ToDictionary(each => each.Number, each => each.PersonId);
            var numbers = people.ToDictionary(each => each.Value, each => each.Key);
            var reserve = Reserve.InspectorsFor(objectId).Select(number => people[number]).Except(crew).ToList();
            var staying = crew.Where(person => person != cause.PersonId).ToList();
            if (Schedule.FindSubstitutes(reserve, staying, firm, division) is not { } coming)
                return null;
            var leaving = cause.PersonId is { } leavingPersonId ? numbers[leavingPersonId] : "";
            foreach (var person in coming)
            {
                var passed = reserve.TakeWhile(each => each != person).Except(coming);
                Note(objectId, cause.Code, numbers[person], leaving, passed.Select(each => $"{numbers[each]}:{Schedule.PassedOverCode(each, firm, division)}"));
            }
            return [.. staying, .. coming];
        }

        public void Note(string objectId, string cause, string coming, string? leaving, IEnumerable<string> passed) =>
            Lines.Add(
                new()
                {
                    Id = NewId.Make(),
                    DrawId = Draw.Id,
                    Place = LinesBefore + Lines.Count + 1,
                    ObjectId = objectId,
                    Cause = cause,
                    Coming = coming,
                    Leaving = leaving,
                    Passed = string.Join(',', passed),
                }
            );
    }
}
