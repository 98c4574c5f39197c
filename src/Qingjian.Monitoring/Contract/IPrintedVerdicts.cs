namespace Qingjian.Monitoring.Contract;

/// <summary>Verdicts for the file of a case.</summary>
public interface IPrintedVerdicts
{
    /// <summary>Values, rules and working of each verdict that is found, as they were when it was reached; the earliest first.</summary>
    Task<IReadOnlyList<IReadOnlyList<Block>>> BuildBlocks(IReadOnlyList<string> ids, CancellationToken ct);
}
