using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Draws;

/// <summary>复核并抽取: a second person types the public value too. The objects drawn from it become tasks, each with the two inspectors drawn.</summary>
internal sealed class RunDraw(MattersDb db, ISources sources, MakeDrawnTask maker, SecretBox secrets) : EntityAction<Draw, EnterValue.Request>
{
    public override Task<Refusal?> Guard(Draw entity, UnitOfWork work) =>
        Task.FromResult(work.Caller.Is(entity.EnteredBy) ? Refusal.OfCaller("draw-same-person", "公开随机数由您录入，请由另一人复核。") : null);

    public override async Task<Refusal?> Execute(Draw entity, EnterValue.Request request, UnitOfWork work)
    {
        if (EnterValue.Normalise(request.Value) != entity.EnteredValue)
            return Refusal.OfField("draw-value-differs", "value", "与第一人录入的不一致，请对照公告核对；如第一人录错，请退回重录。");
        entity.Value = entity.EnteredValue;
        var lists = await db.Set<DrawLists>().AsNoTracking().SingleAsync(each => each.Id == entity.Id, work.Cancellation);
        var people = lists.Inspectors.ToDictionary(each => each.Number);
        var picks = Drawing.Run(lists.Pool, Convert.FromHexString(secrets.Open(lists.SealedSecret)), entity.Value);
        var objects = DrawPool.Read(lists.Pool).Objects.ToDictionary(each => each.Id);
        var firms = await sources.LoadEnterprises([.. picks.Select(pick => pick.Id)], work.Cancellation);
        foreach (var (place, pick) in picks.Index())
        {
            var team = pick.Inspectors.Select(number => people[number]).ToList();
            var firm = firms.GetValueOrDefault(pick.Id);
            var ownInspectorIds = team.Where(each => each.Department is null).Select(each => each.PersonId).ToList();
            var task = await maker.Make(entity, objects[pick.Id], firm, ownInspectorIds, work.Cancellation);
            if (team.FindAll(each => each.Department is not null) is [_, ..] partners)
                task.Partners = string.Join("，", partners.Select(each => $"{each.Department} {each.Name}"));
            // An enterprise that has moved away stays drawn, because the lists are sealed, but nobody of this area may visit it any more.
            var moved = firm is null && pick.Class != Candidates.ThirdPartyClass;
            if (moved)
                (task.State, task.ClosedAt) = (TaskState.Dismissed, work.Now);
            work.Create(task, "initiate", moved ? $"{entity.Number}抽中；封存名单后已迁出本辖区，不再检查" : $"{entity.Number}抽中");
            db.Add(
                new DrawnSource
                {
                    Id = NewId.Make(),
                    DrawId = entity.Id,
                    Place = place + 1,
                    Class = pick.Class,
                    EnterpriseId = pick.Id,
                    ListedAs = pick.Id,
                    Name = task.Target,
                    Crew = team.ConvertAll(each => each.PersonId),
                    TaskId = task.Id,
                }
            );
        }
        entity.DrawnAt = work.Now;
        work.AddHistory($"{entity.ValueName}为{entity.Value}，抽中{picks.Count}家");
        return null;
    }
}
