namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>建立污染源档案: the officers have found out whose place it is, and the clue lies in that file from now on.</summary>
internal sealed class NameSource : EntityAction<Clue, NameSource.As>
{
    /// <param name="Move">Opens or finds the file, and puts the clue and what came of it there; or says why not.</param>
    internal sealed record As(Func<UnitOfWork, Task<Refusal?>> Move);

    public override Task<Refusal?> Execute(Clue entity, As request, UnitOfWork work) => request.Move(work);
}
