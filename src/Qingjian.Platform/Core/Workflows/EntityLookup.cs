namespace Qingjian.Platform.Core.Workflows;

/// <summary>An entity that people cite by its number.</summary>
public interface INumbered
{
    /// <summary>The number; empty until the entity has one.</summary>
    string Number { get; }
}

/// <summary>An entity with what its type-independent readers cannot ask of it.</summary>
/// <param name="Entity">The row.</param>
/// <param name="State">The name of its state, as the history stores it.</param>
/// <param name="History">The entries of its history that the caller may see.</param>
public sealed record FoundEntity(IStateful Entity, string State, IReadOnlyList<StepView> History);

/// <summary>Finds an entity of one type by its id, for code that does not know its class. The caller's access filters apply, but no permission is
/// checked.</summary>
/// <param name="Type">The type name of its state machine, such as <c>order</c>.</param>
/// <param name="Find">Takes the services of the request and the id.</param>
public sealed record EntityLookup(string Type, Func<IServiceProvider, string, CancellationToken, Task<FoundEntity?>> Find)
{
    internal static EntityLookup CreateFor<T>(StateMachine<T> stateMachine)
        where T : class, IStateful => new(stateMachine.Type, async (services, id, ct) =>
        {
            var workflow = services.GetRequiredService<Workflow<T>>();
            return await workflow.All.FirstOrDefaultAsync(entity => entity.Id == id, ct) is { } found
                ? new(found, $"{stateMachine.StateOf(found)}", await workflow.ReadHistory(found, ct))
                : null;
        });
}
