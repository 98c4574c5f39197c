namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>建立污染源档案: the officers have found out whose place it is, and the clue is stored in that source's file from now on.</summary>
internal sealed class NameSource : EntityAction<Clue, NameSource.As>
{
    /// <param name="Move">Creates or finds the source's file and moves the clue and its resulting records there, or returns a refusal.</param>
    internal sealed record As(Func<UnitOfWork, Task<Refusal?>> Move);

    public override Task<Refusal?> Execute(Clue entity, As request, UnitOfWork work) => request.Move(work);
}
