namespace Qingjian.Platform.Core.Workflows;

/// <summary>What holds for every act on a kind of thing. It runs when the act has changed the thing, before its line is written.</summary>
/// <typeparam name="T">The thing.</typeparam>
public interface IAfterEachAction<in T>
{
    /// <summary>May change the thing and the words of the line.</summary>
    Task Run(T entity, UnitOfWork work);
}
