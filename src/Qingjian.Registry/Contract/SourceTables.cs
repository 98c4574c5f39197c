namespace Qingjian.Registry.Contract;

/// <summary>Tables of a room whose rows lie where their source lies, and go along when it comes to another area. None is vouched for.</summary>
/// <param name="Plain">Each has <c>enterprise_id</c> and <c>division</c>.</param>
/// <param name="Living">The same for things with a life, whose lines in the inbox go along too.</param>
public sealed record SourceTables(IReadOnlyList<string> Plain, IReadOnlyList<string> Living);
