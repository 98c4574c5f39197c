namespace Qingjian.Monitoring.Contract;

/// <summary>Sends commands to a connected logger on behalf of other modules.</summary>
public interface IStationCommands
{
    /// <summary>Sends a command and returns the id of the conversation at once; it goes on by itself and is kept.</summary>
    /// <param name="mn">The logger.</param>
    /// <param name="command">CN of the command table, downwards, e.g. 2061 or 3012.</param>
    /// <param name="fields">Field names on the wire to values, e.g. <c>BeginTime</c>.</param>
    /// <param name="askedBy">Who wants it: the audit record is his.</param>
    /// <param name="ct">Cancels the sending, not the conversation.</param>
    /// <returns>Refused with <c>logger-not-connected</c>, <c>command-under-way</c>, <c>command-unknown</c> or <c>command-fields</c>.</returns>
    Task<Outcome<string>> Send(string mn, int command, IReadOnlyDictionary<string, string> fields, Caller askedBy, CancellationToken ct);

    /// <summary>The overload for a command that the program sends by itself, in somebody's name.</summary>
    Task<Outcome<string>> Send(string mn, int command, IReadOnlyDictionary<string, string> fields, string askedBy, CancellationToken ct) =>
        Send(mn, command, fields, Caller.System with { Name = askedBy }, ct);
}
