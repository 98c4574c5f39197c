namespace Qingjian.Staff.Training.Sessions;

/// <summary>另请讲师: those who enrolled keep their seats.</summary>
internal sealed class InviteTrainer(Trainers trainers) : EntityAction<TrainingSession, InviteTrainer.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("讲师", Optional = true)] string? TrainerId = null,
        [FormField("外请讲师", Optional = true, MaxLength = 60, Hint = Trainers.OutsideHint)] string? Outsider = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(TrainingSession entity, Request request, UnitOfWork work)
    {
        var why = await trainers.Invite(entity, request.TrainerId, request.Outsider, work.Cancellation);
        work.AddHistory($"改请{entity.TrainerName}授课");
        return why;
    }
}
