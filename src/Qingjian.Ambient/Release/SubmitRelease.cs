namespace Qingjian.Ambient.Release;

/// <summary>报批, once every difference is explained.</summary>
internal sealed class SubmitRelease(ComparePlaces compare) : EntityAction<DataRelease, EmptyRequest>
{
    public override async Task<Refusal?> Guard(DataRelease entity, UnitOfWork work) =>
        CheckExplained(entity, await compare.ListShared(entity.Division, entity.Days(), work.Cancellation));

    public override Task<Refusal?> Execute(DataRelease entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.SubmitterId, entity.SubmittedAt) = (work.Caller.PersonId, work.Now);
        return Task.FromResult<Refusal?>(null);
    }

    public static Refusal? CheckExplained(DataRelease release, List<PlaceFigures> places) =>
        places.FindAll(place => ReleaseLine.Of(place, release.Explanations).Holds is null) is [var first, ..] open
            ? Refusal.Of(
                "release-unexplained",
                $"还有{open.Count}项部门间差异未说明，或说明之后数据又有变化，如{first.Place}的{first.Factor}；请在核对中逐项说明。"
            )
            : null;
}
