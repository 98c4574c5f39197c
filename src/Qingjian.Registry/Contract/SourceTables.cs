namespace Qingjian.Registry.Contract;

/// <summary>Tables of a module whose rows belong to the area of their source, and move with the source to another area. None is tamper-evident.</summary>
/// <param name="Plain">Each has <c>enterprise_id</c> and <c>division</c>.</param>
/// <param name="Living">Such tables of entities with a state machine, whose inbox entries move too.</param>
public sealed record SourceTables(IReadOnlyList<string> Plain, IReadOnlyList<string> Living);
